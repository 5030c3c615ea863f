package dev.holdfast.placement;

/** What gives one allowed node a higher score than another. */
public enum Preference {
    /** More of the pod's volumes have a current copy there. */
    BESIDE_DATA,
    /** Fewer members of its replica group are in the domains of a preferred spread. */
    APART,
    /** The goals have a greater margin. */
    MARGIN
}
