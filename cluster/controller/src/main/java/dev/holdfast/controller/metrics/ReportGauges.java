package dev.holdfast.controller.metrics;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.report.PolicyReports;
import dev.holdfast.view.ClusterView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether the reports of each policy are fresh, and their age. Only the leader has these gauges.
 * They read the clock when they are scraped, so they go on while a reporter is dead.
 */
public final class ReportGauges extends Reconciler {
    private static final Duration GAP = Duration.ofSeconds(3);

    private final MeterRegistry registry;
    private final InstantSource clock;

    private final Map<String, OfPolicy> gauges = new HashMap<>();

    /**
     * @param nanos a clock that only goes forward
     */
    public ReportGauges(MeterRegistry registry, LongSupplier nanos, InstantSource clock) {
        // It writes nothing to the cluster.
        super("measure the reports", GAP, () -> true, nanos);
        this.registry = registry;
        this.clock = clock;
    }

    private final class OfPolicy {
        private final List<Gauge> registered;
        private volatile PolicyReports reports;

        OfPolicy(String policy, PolicyReports first) {
            reports = first;
            Gauge fresh =
                    Gauge.builder(
                                    "holdfast.reports.fresh",
                                    () -> reports.areFresh(clock.instant()) ? 1 : 0)
                            .description(
                                    "1 while no report of a policy is stale, failed or missing")
                            .tag("policy", policy)
                            .tag("needed", String.valueOf(first.needed()))
                            .register(registry);
            Gauge age =
                    Gauge.builder("holdfast.reports.age.seconds", this::age)
                            .description("Since the oldest report of a policy was observed")
                            .tag("policy", policy)
                            .register(registry);
            registered = List.of(fresh, age);
        }

        private double age() {
            return reports.oldest()
                    .map(time -> (double) Duration.between(time, clock.instant()).toSeconds())
                    .orElse(Double.NaN);
        }

        void remove() {
            registered.forEach(registry::remove);
        }
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return policies(view);
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        return change.policies();
    }

    @Override
    protected void reset() {
        gauges.values().forEach(OfPolicy::remove);
        gauges.clear();
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) {
        show(
                key,
                view.policy(key)
                        .map(policy -> PolicyReports.of(view, policy))
                        .filter(reports -> !reports.isEmpty()));
        return Optional.empty();
    }

    private void show(String policy, Optional<PolicyReports> reports) {
        @Nullable OfPolicy shown = gauges.get(policy);
        if (shown != null
                && reports.isPresent()
                && shown.reports.needed() == reports.get().needed()) {
            shown.reports = reports.get();
            return;
        }
        if (shown != null) {
            shown.remove();
            gauges.remove(policy);
        }
        reports.ifPresent(first -> gauges.put(policy, new OfPolicy(policy, first)));
    }
}
