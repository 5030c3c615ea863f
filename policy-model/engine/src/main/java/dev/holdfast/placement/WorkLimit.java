package dev.holdfast.placement;

/**
 * How much work the placement of one pod may take. Work is counted and not timed, so a busy machine
 * gives the same answers. One unit is about what it costs to look at one member of a database.
 */
public enum WorkLimit {
    /**
     * About two milliseconds, for policies and locality together, on an event loop. A caller that
     * needs more tries again with {@link #FULL}.
     */
    QUICK(200_000),
    /**
     * Some tenths of a second for each policy. There is always an answer, but it may not cover all
     * nodes.
     */
    FULL(20_000_000);

    final long units;

    WorkLimit(long units) {
        this.units = units;
    }

    /** Whether a caller with this limit may go on with so much work. */
    public boolean allows(long work) {
        return this == FULL || work <= units;
    }
}
