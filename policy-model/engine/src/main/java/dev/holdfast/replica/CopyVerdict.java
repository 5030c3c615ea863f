package dev.holdfast.replica;

/** Whether a node can take a new copy of a volume: yes, unknown, or no with a cause. */
public enum CopyVerdict {
    YES,
    /** Nothing speaks against the node, but its disks or the volume's size were not read. */
    NOT_READ,
    /** Its disks are too full by the system's default settings, and the real ones were not read. */
    SEEMS_FULL,
    NOT_READY,
    /** It lacks the CSI driver, or the storage system is down there. */
    NO_STORAGE,
    NO_DISK,
    /** The storage system says that it puts no new copy there. */
    CLOSED,
    /** It has no open disk with the tags and the type that the volume selects. */
    NO_MATCHING_DISK,
    FULL,
    /** It is cordoned, or a label switches the volume's data engine off there. */
    EXCLUDED,
    /** It lacks the storage system's pod that would serve the copy. */
    NOT_SERVED;

    /** Whether the node is known to take no copy now. */
    public boolean isNo() {
        return this != YES && this != NOT_READ && this != SEEMS_FULL;
    }
}
