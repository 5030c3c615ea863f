package dev.holdfast.placement;

/** What gives one allowed node a higher score than another. */
public enum Preference {
    /** Another pod uses a volume of the pod there. */
    VOLUME_IN_USE,
    /** More of the pod's volumes have a current copy there. */
    BESIDE_DATA,
    /** A copy of unknown state is there, which may be current. */
    BESIDE_UNKNOWN_COPY,
    /** More of the pod's volumes have a current copy in the node's rack. */
    DATA_IN_RACK,
    /** More of the pod's volumes have a current copy in the node's zone. */
    DATA_IN_ZONE,
    /** More of the pods that follow can then be beside their own copies, and apart. */
    LEAVES_ROOM,
    /** The storage system serves there. */
    STORAGE,
    /** Fewer pods of the same controller or replica group are near the node. */
    APART,
    /** The database survives the failures that its policy names with more members to spare. */
    MARGIN
}
