package dev.holdfast.extender;

import dev.holdfast.serving.Endpoint;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Slows kube-scheduler down to the pace of the guard. It schedules one pod at a time, but binds any
 * number at once. Without this, the bindings of a burst outlast their timeout, and their retries
 * keep the guard overloaded.
 *
 * @param crowded whether the guard has too many placements to decide
 */
record Backpressure(BooleanSupplier crowded) {
    /** A guard that hangs delays each member by this much. */
    static final Duration LONGEST = Duration.ofMillis(250);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);

    /** The same endpoint, whose calls wait on a virtual thread while the guard is crowded. */
    Endpoint before(Endpoint filter) {
        return new Endpoint(
                filter.service(),
                filter.name(),
                filter.path(),
                Endpoint.Runs.ON_VIRTUAL_THREAD,
                request -> {
                    await();
                    return filter.function().apply(request);
                },
                filter.tooLarge(),
                filter.quickAttempt()
                        .map(quick ->
                                body ->
                                        crowded.getAsBoolean()
                                                ? Optional.empty()
                                                : quick.apply(body)));
    }

    private void await() {
        long end = System.nanoTime() + LONGEST.toNanos();
        while (crowded.getAsBoolean() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
    }
}
