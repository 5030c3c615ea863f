package dev.holdfast.reporters.run;

import dev.holdfast.reporters.ask.Unanswered.Kind;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of the reporters. Every label has few values, and none comes from a database. */
final class LoopMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(100), Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofSeconds(20)
    };

    private final MeterRegistry registry;
    private final AtomicInteger answering = new AtomicInteger();
    private final AtomicInteger failing = new AtomicInteger();

    LoopMetrics(MeterRegistry registry) {
        this.registry = registry;
        gauge("ok", answering);
        gauge("failed", failing);
    }

    private void gauge(String result, AtomicInteger count) {
        Gauge.builder("holdfast.reporter.databases", count::get)
                .description("Databases, by the result of their last round.")
                .tag("result", result)
                .register(registry);
    }

    void databases(int ok, int failed) {
        answering.set(ok);
        failing.set(failed);
    }

    void round(String reporter, Optional<Kind> failure, long nanoseconds) {
        String known = Reporters.names().contains(reporter) ? reporter : "other";
        Counter.builder("holdfast.reporter.rounds")
                .description("Rounds of questions to a database.")
                .tag("reporter", known)
                .tag("result", failure.map(it -> it.name().toLowerCase(Locale.ROOT)).orElse("ok"))
                .register(registry)
                .increment();
        Timer.builder("holdfast.reporter.round.duration")
                .description("How long a round takes.")
                .serviceLevelObjectives(BUCKETS)
                .tag("reporter", known)
                .register(registry)
                .record(nanoseconds, TimeUnit.NANOSECONDS);
    }

    void write(String verb, boolean ok) {
        Counter.builder("holdfast.reporter.writes")
                .description("Requests that change a DataReport.")
                .tags("verb", verb, "result", ok ? "ok" : "failed")
                .register(registry)
                .increment();
    }
}
