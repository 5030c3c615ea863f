package dev.holdfast.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.SourceState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class SourceGaugesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void everySourceHasAnAgeAndSourcesComeAndGo() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        AtomicReference<List<SourceState>> sources =
                new AtomicReference<>(
                        List.of(
                                state("linstor", "", 90, Optional.of("answered 500")),
                                state("pods", "db", 7, Optional.empty())));
        try (SourceGauges gauges = SourceGauges.start(sources::get, registry)) {
            assertThat(gauges).isNotNull();
            await(() -> value(registry, "age.seconds", "linstor") == 90);
            await(() -> value(registry, "failing", "linstor") == 1);
            await(() -> value(registry, "age.seconds", "pods") == 7);
            await(() -> value(registry, "failing", "pods") == 0);

            sources.set(List.of(state("linstor", "", 0, Optional.empty())));
            await(() -> value(registry, "age.seconds", "pods") < 0);
            await(() -> value(registry, "age.seconds", "linstor") == 0);
        }
    }

    private static SourceState state(
            String resource, String namespace, int seconds, Optional<String> problem) {
        return new SourceState(resource, namespace, true, Duration.ofSeconds(seconds), problem);
    }

    /** The gauge's value, negative when there is none. */
    private static double value(SimpleMeterRegistry registry, String name, String resource) {
        Gauge gauge =
                registry.find("holdfast.view.source." + name).tag("resource", resource).gauge();
        return gauge == null ? -1 : gauge.value();
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(end);
            LockSupport.parkNanos(10_000_000);
        }
    }
}
