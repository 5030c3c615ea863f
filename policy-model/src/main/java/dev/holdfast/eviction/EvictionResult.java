package dev.holdfast.eviction;

/** Whether pods may go. */
public enum EvictionResult {
    /** All replica groups keep what their policies ask for. */
    ALLOWED,
    /** Some group does not. */
    REFUSED,
    /** That is unknown, which allows nothing. */
    UNKNOWN,
    /** No policy covers the pods, so nothing is said about them. */
    NO_POLICY
}
