package dev.holdfast.dryrun.advice;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Until when changes are tried for one answer. For one thread. */
public final class SearchDeadline {
    private final LongSupplier clock;
    private final long end;

    private SearchDeadline(LongSupplier clock, long end) {
        this.clock = clock;
        this.end = end;
    }

    /**
     * From now on.
     *
     * @param clock nanoseconds from any origin, as {@link System#nanoTime}
     */
    public static SearchDeadline of(Duration time, LongSupplier clock) {
        return new SearchDeadline(clock, clock.getAsLong() + time.toNanos());
    }

    /** Half of what is left, so that one hard role leaves time for the others. */
    SearchDeadline half() {
        long now = clock.getAsLong();
        return new SearchDeadline(clock, now + Math.max(0, end - now) / 2);
    }

    boolean isUsedUp() {
        return clock.getAsLong() - end > 0;
    }
}
