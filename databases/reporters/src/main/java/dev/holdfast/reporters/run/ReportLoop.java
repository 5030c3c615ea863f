package dev.holdfast.reporters.run;

import dev.holdfast.report.DataReport;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.targets.Target;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a report of every database in a {@link ReportStore}. No database waits for another. */
public final class ReportLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReportLoop.class);
    private static final Duration TICK = Duration.ofMillis(250);

    private final Supplier<List<Target>> targets;
    private final ReportSchedule.Tools tools;
    private final Map<String, ReportSchedule> databases = new HashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean loaded;
    private boolean blind;

    /**
     * @param targets the databases as they are now. It is called four times a second, so it must be
     *     cheap. While it throws, nothing is asked or deleted
     */
    public ReportLoop(
            Supplier<List<Target>> targets,
            Round round,
            ReportStore store,
            InstantSource clock,
            MeterRegistry registry) {
        this(targets, Round::reporterOf, round, store, clock, registry);
    }

    ReportLoop(
            Supplier<List<Target>> targets,
            Function<Target, Reporter> reporters,
            Round round,
            ReportStore store,
            InstantSource clock,
            MeterRegistry registry) {
        this.targets = targets;
        this.tools =
                new ReportSchedule.Tools(round, reporters, store, clock, new LoopMetrics(registry));
    }

    /** Starts it in the background. Its threads do not keep the process alive. */
    public void start() {
        threads.execute(this::run);
    }

    /** Whether it has read the reports that were there. It asks no database before that. */
    public boolean isReady() {
        return loaded;
    }

    private void run() {
        try {
            while (true) {
                tick(threads);
                Thread.sleep(loaded ? TICK : ReportSchedule.INTERVAL);
            }
        } catch (InterruptedException | RejectedExecutionException _) {
            // It was closed.
        }
    }

    /** Starts what is due. For one thread. */
    void tick(Executor executor) {
        Map<String, Target> current = new HashMap<>();
        try {
            load();
            targets.get().forEach(target -> current.put(target.key(), target));
        } catch (IOException | RuntimeException e) {
            if (!blind) {
                LOG.warn("no database is asked until this passes: {}", e.toString());
            }
            blind = true;
            return;
        }
        if (blind) {
            LOG.info("databases are asked again");
        }
        blind = false;
        databases.values().removeIf(ReportSchedule::isDeleted);
        int place = 0;
        for (Target target : current.values()) {
            if (!databases.containsKey(target.key())) {
                databases.put(
                        target.key(),
                        new ReportSchedule(
                                tools,
                                target.namespace(),
                                target.name(),
                                Optional.empty(),
                                place++));
            }
        }
        databases.forEach(
                (key, upkeep) -> upkeep.tick(Optional.ofNullable(current.get(key)), executor));
        int failing =
                (int)
                        current.keySet().stream()
                                .map(databases::get)
                                .filter(ReportSchedule::fails)
                                .count();
        tools.metrics().databases(current.size() - failing, failing);
    }

    /** Without the stored reports, a first failure would erase their noes. */
    private void load() throws IOException {
        if (!loaded) {
            for (DataReport report : tools.store().existing()) {
                databases.put(
                        report.key(),
                        new ReportSchedule(
                                tools,
                                report.namespace(),
                                report.name(),
                                Optional.of(report),
                                databases.size()));
            }
            loaded = true;
        }
    }

    /** Stops it. The reports stay, and turn stale. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
