package dev.holdfast.eviction;

/** The verdict on an eviction or a drain. */
public enum EvictionResult {
    /** All replica groups keep what their policies ask for. */
    ALLOWED,
    /** Some replica group would lose its quorum, its data, or a goal of its policy. */
    REFUSED,
    /** A fact is missing. This allows nothing. */
    UNKNOWN,
    /**
     * No policy covers the pods, so Holdfast cannot tell whether their data is safe. A webhook lets
     * them go, and a command answers unknown.
     */
    NO_POLICY
}
