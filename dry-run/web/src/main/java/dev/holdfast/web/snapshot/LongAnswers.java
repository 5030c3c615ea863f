package dev.holdfast.web.snapshot;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Works on answers about many nodes, which take seconds in a large cluster: one at a time, and in
 * the order in which they were asked. It has a platform thread of its own, because a virtual thread
 * that computes keeps its carrier from the guard's calls. That thread ends when it has no work.
 */
public final class LongAnswers {
    /** How many may wait. */
    static final int WAITING = 16;

    private final Duration patience;
    private final Executor thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(WAITING),
                    Thread.ofPlatform().name("long-answers").daemon().factory());

    /** Whoever has waited for 20 seconds is taken to have given up. */
    public LongAnswers() {
        this(Duration.ofSeconds(20));
    }

    LongAnswers(Duration patience) {
        this.patience = patience;
    }

    /**
     * The answer, once it has been worked on.
     *
     * @param busy the answer instead, if too many wait or this one has waited too long
     */
    public <T> CompletableFuture<T> later(Supplier<T> work, T busy) {
        long asked = System.nanoTime();
        try {
            return CompletableFuture.supplyAsync(
                    () -> System.nanoTime() - asked > patience.toNanos() ? busy : work.get(),
                    thread);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.completedFuture(busy);
        }
    }
}
