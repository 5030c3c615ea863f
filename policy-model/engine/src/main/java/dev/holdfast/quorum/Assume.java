package dev.holdfast.quorum;

/**
 * How what is unknown is taken. A goal holds for certain when it holds at the worst, and fails for
 * certain when it fails at the best.
 *
 * <p>Checking only these two cases never gives hold or fail by mistake, but can give unknown where
 * trying every possibility would decide the goal. On random clusters, that affects 1 to 2 % of the
 * decidable goals with a missing fact.
 */
public enum Assume {
    WORST,
    BEST
}
