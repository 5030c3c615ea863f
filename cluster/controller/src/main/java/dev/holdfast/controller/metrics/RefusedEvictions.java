package dev.holdfast.controller.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A series for each policy whose members this instance has not let go. A drain asks again and
 * again, so it stays 1 while the drain is stuck. Safe for concurrent use.
 */
public final class RefusedEvictions {
    /** Autoscalers and providers may try only once in some minutes. */
    static final Duration LASTS = Duration.ofMinutes(5);

    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<String, Gauge> gauges = new HashMap<>();
    private final Map<String, Instant> last = new ConcurrentHashMap<>();

    public RefusedEvictions(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /** Notes a refusal by the key of its policy, and removes the series of those that are over. */
    public synchronized void note(String key) {
        last.put(key, clock.instant());
        gauges.computeIfAbsent(
                key,
                _ ->
                        Gauge.builder(
                                        "holdfast.database.eviction.refused",
                                        () -> isRecent(key) ? 1 : 0)
                                .description(
                                        "1 for five minutes after the guard has refused the eviction of a member")
                                .tags(DatabaseGauges.names(key))
                                .register(registry));
        for (String over : last.keySet().stream().filter(each -> !isRecent(each)).toList()) {
            last.remove(over);
            registry.remove(Objects.requireNonNull(gauges.remove(over)));
        }
    }

    private boolean isRecent(String key) {
        return last.getOrDefault(key, Instant.MIN).plus(LASTS).isAfter(clock.instant());
    }
}
