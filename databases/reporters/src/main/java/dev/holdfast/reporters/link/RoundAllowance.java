package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one round has received, and the memory that it holds for them. Large rounds share
 * a budget. A round never waits for it, so that none delays another. Safe for concurrent use.
 *
 * <p>A reply counts together with the data parsed from it, up to about ten times its size. The
 * first 512 KiB of each round do not count against the shared budget, which is half of the heap.
 */
final class RoundAllowance {
    /** A small round needs nothing of the budget, so large ones cannot starve it. */
    private static final long FREE = 512 << 10;

    /** In KiB. The other half of the heap is for what reporters make of the replies. */
    static final Semaphore HALF_THE_HEAP =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() >> 11, 0, Integer.MAX_VALUE));

    private final long most;
    private final Semaphore budget;
    private long received;
    private long held;
    private int borrowed;
    private boolean closed;
    private @Nullable Unanswered exceeded;

    RoundAllowance(long most, Semaphore budget) {
        this.most = most;
        this.budget = budget;
    }

    /** Counts bytes from a member. */
    synchronized void receive(long bytes) throws Unanswered {
        received += bytes;
        if (received > most) {
            throw exceed("the replies are larger than " + (most >> 20) + " MiB");
        }
        hold(bytes);
    }

    /** Counts memory until the round ends. */
    synchronized void hold(long bytes) throws Unanswered {
        if (closed) {
            throw FailureText.roundEnded();
        }
        held += bytes;
        int more = Math.clamp(((held - FREE) >> 10) - borrowed, 0, Integer.MAX_VALUE);
        if (!budget.tryAcquire(more)) {
            throw exceed(
                    "the replies do not fit into the reporter's memory now; if this lasts, give it"
                            + " more");
        }
        borrowed += more;
    }

    private Unanswered exceed(String message) {
        if (exceeded == null) {
            exceeded = new Unanswered(Unanswered.Kind.TOO_LARGE, message);
        }
        return exceeded;
    }

    /** Throws if a limit was ever exceeded, also where a driver has hidden that. */
    synchronized void check() throws Unanswered {
        if (exceeded != null) {
            throw exceeded;
        }
    }

    synchronized void close() {
        closed = true;
        budget.release(borrowed);
        borrowed = 0;
    }
}
