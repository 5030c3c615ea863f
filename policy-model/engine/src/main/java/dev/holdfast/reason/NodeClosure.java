package dev.holdfast.reason;

/** Why a node takes no new copies of volumes. */
public enum NodeClosure {
    /** Somebody has switched that off. */
    OFF,
    FULL,
    /** Its disks are promised to other copies, but it takes a failed one back. */
    BOOKED,
    /** None of its disks is ready, as just after a restart. */
    UNREADY
}
