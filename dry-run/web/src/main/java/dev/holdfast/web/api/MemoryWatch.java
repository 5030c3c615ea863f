package dev.holdfast.web.api;

import java.util.function.BooleanSupplier;

/**
 * Ends one dry run when the heap runs low, so that the extender, which shares that heap, goes on.
 * For one thread.
 */
final class MemoryWatch {
    /** A dry run asks at each step, and the JVM's answer costs more than one. */
    private static final int EVERY = 64;

    private final BooleanSupplier low;
    private int asked;

    MemoryWatch(BooleanSupplier low) {
        this.low = low;
    }

    /** Throws {@link RefusedReview} if memory is low. The first call always looks. */
    void check() {
        if (asked++ % EVERY == 0 && low.getAsBoolean()) {
            throw new RefusedReview(
                    FailureStatus.UNAVAILABLE,
                    "Holdfast is short of memory, so it has ended this dry run. Ask again later, run holdfast plan without --server, or raise its memory limit");
        }
    }
}
