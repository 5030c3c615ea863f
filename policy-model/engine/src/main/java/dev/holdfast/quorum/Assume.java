package dev.holdfast.quorum;

/**
 * How what is unknown is taken. A goal holds for certain when it holds at the worst, and fails for
 * certain when it fails at the best.
 */
public enum Assume {
    WORST,
    BEST
}
