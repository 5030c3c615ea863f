package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until something holds; the one place where this module waits. */
final class Await {
    /**
     * How long a test waits for what has to happen. Long, since the machine may have other work; a
     * test that passes never waits so long.
     */
    static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final long PAGE = 1000;
    private static final int SHORTEST_MILLIS = 50;
    private static final int LONGEST_MILLIS = 500;

    private Await() {}

    /**
     * Returns as soon as {@code condition} holds.
     *
     * @throws ControlPlaneException after {@code limit}, with {@code waitedFor} (computed then) in
     *     its message
     */
    static void until(BooleanSupplier condition, Duration limit, Supplier<String> waitedFor) {
        long deadline = System.nanoTime() + limit.toNanos();
        long asked = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new ControlPlaneException(
                        "not within " + limit.toMillis() + " ms: " + waitedFor.get());
            }
            pause(Duration.ofNanos(System.nanoTime() - asked));
            asked = System.nanoTime();
        }
    }

    /**
     * Returns the objects as soon as {@code condition} holds for them. It follows a watch, also
     * across a restart of the API server.
     */
    static <T extends HasMetadata> List<T> until(
            Informable<T> objects,
            Predicate<List<T>> condition,
            Duration limit,
            Function<List<T>, String> waitedFor) {
        long deadline = System.nanoTime() + limit.toNanos();
        var changes = new Changes<T>();
        // Without a limit the first list may be older than what the test has just written.
        try (var informer = objects.withLimit(PAGE).runnableInformer(0)) {
            informer.exceptionHandler((_, _) -> true).addEventHandler(changes).run();
            while (true) {
                List<T> now = informer.getStore().list();
                if (condition.test(now)) {
                    return now;
                }
                if (!changes.await(deadline)) {
                    throw new ControlPlaneException(
                            "not within " + limit.toMillis() + " ms: " + waitedFor.apply(now));
                }
            }
        }
    }

    private static final class Changes<T> implements ResourceEventHandler<T> {
        private final Semaphore unseen = new Semaphore(0);

        @Override
        public void onAdd(T object) {
            unseen.release();
        }

        @Override
        public void onUpdate(T before, T object) {
            unseen.release();
        }

        @Override
        public void onDelete(T object, boolean unknown) {
            unseen.release();
        }

        /** Whether something changed before the deadline. */
        boolean await(long deadline) {
            long left = deadline - System.nanoTime();
            try {
                return left > 0
                        && unseen.tryAcquire(
                                Math.max(1, unseen.availablePermits()), left, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ControlPlaneException("interrupted while waiting", e);
            }
        }
    }

    /** A question that takes long must not crowd out what it waits for. */
    private static void pause(Duration asked) {
        sleep(Duration.ofMillis(Math.clamp(asked.toMillis(), SHORTEST_MILLIS, LONGEST_MILLIS)));
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ControlPlaneException("interrupted while waiting", e);
        }
    }
}
