package dev.holdfast.view;

/** What a storage system does only if a setting says so. */
public enum StorageHabit {
    /** It lifts the budget of its pod whichever copies are on the node. */
    LIFTS_ALWAYS,
    /** The last copy of a detached volume does not keep that budget. */
    LIFTS_DETACHED,
    /** It moves the last copies from a cordoned node. */
    MOVES_LAST,
    /** It moves all copies from a cordoned node, and keeps the budget until then. */
    MOVES_ALL,
    /** It rebuilds the copies of a volume that is not attached. */
    REBUILDS_DETACHED,
    /** It puts several copies of a volume on one node. */
    SHARES_NODES
}
