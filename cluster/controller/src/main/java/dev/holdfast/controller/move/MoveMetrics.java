package dev.holdfast.controller.move;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts moves, and the policies that need one and get none. */
final class MoveMetrics {
    private final Set<String> blocked = ConcurrentHashMap.newKeySet();
    private final Counter evicted;
    private final Counter gained;
    private final Counter missed;
    private final Counter errors;

    MoveMetrics(MeterRegistry registry) {
        this.evicted = moves("evicted", registry);
        this.gained = moves("gained", registry);
        this.missed = moves("missed", registry);
        this.errors =
                Counter.builder("holdfast.moves.errors")
                        .description("Requests for a move that the API server failed")
                        .register(registry);
        Gauge.builder("holdfast.moves.blocked", blocked, Set::size)
                .description("Policies whose members cannot be moved back; the leader counts them")
                .register(registry);
    }

    private static Counter moves(String result, MeterRegistry registry) {
        return Counter.builder("holdfast.moves")
                .description("Members evicted to move them back, and what came of it")
                .tag("result", result)
                .register(registry);
    }

    void evicted() {
        evicted.increment();
    }

    void ended(boolean hasGained) {
        (hasGained ? gained : missed).increment();
    }

    void failed() {
        errors.increment();
    }

    void note(String policy, MoveState state) {
        if (state.kind == MoveState.Kind.BLOCKED) {
            blocked.add(policy);
        } else {
            forget(policy);
        }
    }

    void forget(String policy) {
        blocked.remove(policy);
    }

    void clear() {
        blocked.clear();
    }
}
