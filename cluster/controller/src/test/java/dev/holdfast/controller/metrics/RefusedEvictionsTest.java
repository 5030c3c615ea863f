package dev.holdfast.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RefusedEvictionsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private Instant now = Instant.EPOCH;
    private final RefusedEvictions refused = new RefusedEvictions(registry, () -> now);

    private Map<String, Double> series() {
        return registry.getMeters().stream()
                .collect(
                        Collectors.toMap(
                                meter -> meter.getId().getTag("policy"),
                                meter -> ((Gauge) meter).value()));
    }

    @Test
    void aSeriesIsOneWhileRefusalsGoOnAndIsRemovedLater() {
        refused.note("shop/pg");
        now = now.plus(RefusedEvictions.LASTS).minusSeconds(1);
        assertThat(series()).isEqualTo(Map.of("shop/pg", 1.0));

        now = now.plusSeconds(1);
        assertThat(series()).isEqualTo(Map.of("shop/pg", 0.0));

        refused.note("bus/kafka");
        assertThat(series()).isEqualTo(Map.of("bus/kafka", 1.0));
    }
}
