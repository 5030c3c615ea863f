package dev.holdfast.controller.generated;

import dev.holdfast.controller.generated.GeneratedPolicies.Write;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of generated policies. One thread changes them. */
final class GenerationMeters {
    private static final String NAMESPACE = "database_namespace";

    private final MeterRegistry registry;
    private final Map<Write, Counter> writes = new EnumMap<>(Write.class);
    private final Map<String, OfNamespace> namespaces = new HashMap<>();

    private final class OfNamespace {
        final AtomicInteger leftOut = new AtomicInteger();
        final AtomicInteger failing = new AtomicInteger();
        final AtomicInteger notEnforced = new AtomicInteger();
        final List<Gauge> gauges;

        OfNamespace(String namespace) {
            gauges =
                    List.of(
                            Gauge.builder(
                                            "holdfast.generated.left.out",
                                            leftOut,
                                            AtomicInteger::get)
                                    .description("Workloads with data that get no generated policy")
                                    .tag(NAMESPACE, namespace)
                                    .register(registry),
                            Gauge.builder("holdfast.generated.failing", failing, AtomicInteger::get)
                                    .description("Generated policies that could not be written")
                                    .tag(NAMESPACE, namespace)
                                    .register(registry),
                            Gauge.builder(
                                            "holdfast.generated.not.enforced",
                                            notEnforced,
                                            AtomicInteger::get)
                                    .description(
                                            "Generated policies that only warn under Enforce, because they rest on a guess")
                                    .tag(NAMESPACE, namespace)
                                    .register(registry));
        }
    }

    GenerationMeters(MeterRegistry registry) {
        this.registry = registry;
        for (Write write : Write.values()) {
            writes.put(
                    write,
                    Counter.builder("holdfast.generated.writes")
                            .description(
                                    "Generated policies that were made, changed or deleted, and failures")
                            .tag("result", write.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
    }

    void count(Write write) {
        Objects.requireNonNull(writes.get(write)).increment();
    }

    void show(String namespace, int leftOut, int failing, int notEnforced) {
        OfNamespace its = namespaces.computeIfAbsent(namespace, OfNamespace::new);
        its.leftOut.set(leftOut);
        its.failing.set(failing);
        its.notEnforced.set(notEnforced);
    }

    /** Nobody knows how many policies the namespace needs. */
    void showFailure(String namespace) {
        namespaces
                .computeIfAbsent(namespace, OfNamespace::new)
                .failing
                .accumulateAndGet(1, Math::max);
    }

    void forget(String namespace) {
        Optional.ofNullable(namespaces.remove(namespace))
                .ifPresent(its -> its.gauges.forEach(registry::remove));
    }
}
