package dev.holdfast.cluster.rest;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Tells how long to wait before asking a failing server again. The wait doubles with each failure
 * in a row, up to a limit. A random part of up to half is taken off, so that clients that failed
 * together do not retry together.
 */
record Backoff(Duration first, Duration most, RandomGenerator random) {
    private static final int DOUBLINGS = 20;

    /** Returns the wait after a number of failures in a row, which must be at least one. */
    Duration after(int failures) {
        long doubled = first.toMillis() << Math.min(failures - 1, DOUBLINGS);
        long millis = Math.max(1, Math.min(most.toMillis(), doubled));
        return Duration.ofMillis(millis / 2 + random.nextLong(millis - millis / 2 + 1));
    }
}
