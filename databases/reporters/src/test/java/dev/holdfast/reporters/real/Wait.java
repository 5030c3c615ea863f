package dev.holdfast.reporters.real;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Polls a server. A condition that throws does not hold yet. */
public final class Wait {
    /** Long, since the machine may have other work. A test that passes never waits so long. */
    public static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private Wait() {}

    /** Returns when the condition holds, and fails the test if it never does. */
    public static void until(String what, Callable<Boolean> condition) {
        @Nullable Exception failure = failure(PATIENCE, condition);
        if (failure != null) {
            throw new AssertionError("waited in vain until " + what, failure);
        }
    }

    /** Whether the condition holds within a time. It is tried at least once. */
    public static boolean within(Duration limit, Callable<Boolean> condition) {
        return failure(limit, condition) == null;
    }

    private static @Nullable Exception failure(Duration limit, Callable<Boolean> condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            Exception failure = new IllegalStateException("the condition is false");
            try {
                if (condition.call()) {
                    return null;
                }
            } catch (Exception e) {
                failure = e;
            }
            if (System.nanoTime() - deadline >= 0) {
                return failure;
            }
            pause(PAUSE);
        }
    }

    /** Lets time pass. */
    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
