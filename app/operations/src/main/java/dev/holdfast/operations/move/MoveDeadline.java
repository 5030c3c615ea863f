package dev.holdfast.operations.move;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The {@code --timeout} of {@code move}, {@code park} and {@code unpark}, shared by all their
 * waits. Only the time spent waiting for the cluster counts, not the time that the user takes to
 * confirm.
 */
public final class MoveDeadline {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Something that is read from the cluster. */
    @FunctionalInterface
    interface Condition {
        boolean holds() throws CommandFailed;
    }

    /** Lets time pass. */
    @FunctionalInterface
    public interface Sleep {
        void sleep(Duration time) throws InterruptedException;
    }

    private final LongSupplier nanos;
    private final Sleep sleep;
    private Duration left;

    public MoveDeadline(Duration timeout, LongSupplier nanos, Sleep sleep) {
        this.left = timeout;
        this.nanos = nanos;
        this.sleep = sleep;
    }

    /** Polls a condition, and returns whether it held before the command's time was over. */
    boolean until(Condition condition) throws CommandFailed {
        return until(left, condition);
    }

    /**
     * Polls a condition for at most the given time, or what is left of the command's time if that
     * is less.
     */
    boolean until(Duration most, Condition condition) throws CommandFailed {
        return until(most, POLL, condition);
    }

    /** Waits for a condition that is costly to test. */
    boolean every(Duration pause, Condition condition) throws CommandFailed {
        return until(left, pause, condition);
    }

    private boolean until(Duration most, Duration pause, Condition condition) throws CommandFailed {
        Duration limit = most.compareTo(left) < 0 ? most : left;
        long start = nanos.getAsLong();
        try {
            while (!condition.holds()) {
                if (Duration.ofNanos(nanos.getAsLong() - start).compareTo(limit) >= 0) {
                    return false;
                }
                sleep.sleep(pause);
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.UNAVAILABLE, "interrupted");
        } finally {
            left = left.minusNanos(nanos.getAsLong() - start);
        }
    }
}
