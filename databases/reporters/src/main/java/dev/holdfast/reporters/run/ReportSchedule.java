package dev.holdfast.reporters.run;

import dev.holdfast.report.DataReport;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When one database is asked, and when its report is written or deleted. One step runs at a time;
 * {@link #busy} hands the fields from thread to thread.
 */
final class ReportSchedule {
    /** The longest time between the starts of two rounds. Jitter takes up to a second off. */
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Longer than all pods are away in a restart. Until then the report still refuses. */
    private static final Duration GONE = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(ReportSchedule.class);

    /** What all databases share. */
    record Tools(
            Round round,
            Function<Target, Reporter> reporters,
            ReportStore store,
            InstantSource clock,
            LoopMetrics metrics) {}

    /** A time to wait. It is over, too, when the clock was set back. */
    private record Pause(Instant from, Duration length) {
        static final Pause NONE = new Pause(Instant.EPOCH, Duration.ZERO);

        boolean isOver(Instant now) {
            return now.isBefore(from) || !now.isBefore(from.plus(length));
        }
    }

    private final Tools tools;
    private final String namespace;
    private final String name;
    private Optional<DataReport> latest;
    private Optional<StoredReport> written;
    private Optional<Target> asked = Optional.empty();
    private Pause step;
    private Pause backOff = Pause.NONE;
    private Optional<Instant> awaySince = Optional.empty();
    private int refusals;
    private boolean storeFails;
    private volatile Optional<Kind> failure = Optional.empty();
    private volatile boolean busy;
    private volatile boolean deleted;

    /**
     * @param place among the databases that are new at this time
     */
    ReportSchedule(
            Tools tools, String namespace, String name, Optional<DataReport> stored, int place) {
        this.tools = tools;
        this.namespace = namespace;
        this.name = name;
        this.latest = stored;
        this.written =
                stored.map(report -> new StoredReport(report.spec(), List.of(), Instant.EPOCH));
        // At a start, hundreds of first rounds at once would make each other late.
        this.step = new Pause(tools.clock().instant(), Duration.ofMillis(100L * place));
    }

    boolean isDeleted() {
        return deleted;
    }

    boolean fails() {
        return failure.isPresent();
    }

    /**
     * Starts a step, if one is due.
     *
     * @param target empty while the database has no pods
     */
    void tick(Optional<Target> target, Executor executor) {
        if (busy || deleted) {
            return;
        }
        Instant now = tools.clock().instant();
        awaySince = target.isPresent() ? Optional.empty() : Optional.of(awaySince.orElse(now));
        if (target.isPresent()) {
            if (step.isOver(now) || hasNewMembers(target.get(), now)) {
                start(executor, now, () -> keep(target.get(), now));
            }
        } else if (step.isOver(now) && mayBeDeleted(now)) {
            start(executor, now, this::delete);
        }
    }

    /** A report without groups has no noes to keep. A typo in an annotation leaves such a one. */
    private boolean mayBeDeleted(Instant now) {
        return latest.map(report -> report.spec().groups().isEmpty()).orElse(true)
                || now.isAfter(awaySince.orElse(now).plus(GONE));
    }

    /** A drain waits for the report about a member that is back. */
    private boolean hasNewMembers(Target target, Instant now) {
        return now.isAfter(step.from().plusSeconds(1))
                && backOff.isOver(now)
                && asked.filter(last -> !StoredReport.samePods(last.pods(), target.pods()))
                        .isPresent();
    }

    private void start(Executor executor, Instant now, Runnable work) {
        step = new Pause(now, INTERVAL.minus(jitter()));
        busy = true;
        executor.execute(() -> {
            try {
                work.run();
            } finally {
                busy = false;
            }
        });
    }

    private static Duration jitter() {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(250, 1000));
    }

    private void keep(Target target, Instant now) {
        boolean newSettings = asked.filter(last -> !sameSettings(last, target)).isPresent();
        if (newSettings && fails()) {
            // Whoever changed them waits for the result, and would take the old failure for it.
            written = Optional.empty();
        }
        if (backOff.isOver(now) || newSettings) {
            long began = System.nanoTime();
            Round.Outcome outcome =
                    tools.round().run(target, tools.reporters().apply(target), latest);
            if (Thread.currentThread().isInterrupted()) {
                // That the process ends is no failure of the database.
                return;
            }
            tools.metrics().round(target.reporter(), outcome.failure(), System.nanoTime() - began);
            take(target, outcome, now);
        }
        DataReport report = latest.orElseThrow();
        StoredReport next = new StoredReport(report.spec(), asked.orElseThrow().pods(), now);
        if (written.map(old -> old.isOutdatedBy(next)).orElse(true)) {
            // A write that fails may have happened, so the next one is never left out.
            boolean stored = change("write", () -> tools.store().write(report));
            written = stored ? Optional.of(next) : Optional.empty();
        }
    }

    private static boolean sameSettings(Target before, Target after) {
        return before.reporter().equals(after.reporter())
                && before.access().equals(after.access())
                && before.mistake().equals(after.mistake());
    }

    private void take(Target target, Round.Outcome outcome, Instant now) {
        if (asked.isEmpty() || !failure.equals(outcome.failure())) {
            outcome.report()
                    .spec()
                    .failure()
                    .ifPresentOrElse(
                            why -> LOG.warn("{} cannot be asked: {}", target.key(), why),
                            () -> LOG.info("{} answers", target.key()));
        }
        failure = outcome.failure();
        latest = Optional.of(outcome.report());
        asked = Optional.of(target);
        boolean failing = outcome.report().spec().databaseFailedAt().isPresent();
        Duration longest = failure.map(kind -> longestPause(kind, failing)).orElse(Duration.ZERO);
        // A timeout between two refused logins does not start the count again.
        refusals = failure.isEmpty() ? 0 : refusals + (longest.isZero() ? 0 : 1);
        Duration doubled = INTERVAL.multipliedBy(1L << Math.min(refusals, 10));
        backOff = new Pause(now, doubled.compareTo(longest) < 0 ? doubled : longest);
    }

    /**
     * Wrong logins lock accounts. The others cost the API server or the reporter much.
     *
     * @param failing whether the database is the cause, which the report must say again before it
     *     lapses
     */
    private static Duration longestPause(Kind kind, boolean failing) {
        return switch (kind) {
            case LOGIN -> failing ? Duration.ofSeconds(20) : Duration.ofMinutes(5);
            case SETTINGS, TOO_LARGE -> Duration.ofSeconds(30);
            case UNREACHABLE, TIMEOUT, TLS, NONSENSE -> Duration.ZERO;
        };
    }

    private void delete() {
        written = Optional.empty();
        deleted = change("delete", () -> tools.store().delete(namespace, name));
        if (deleted) {
            LOG.info("{}/{} is gone, and its report was deleted", namespace, name);
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    private boolean change(String verb, Change change) {
        boolean failedBefore = storeFails;
        try {
            change.make();
            storeFails = false;
            if (failedBefore) {
                LOG.info("the report {}/{} can be changed again", namespace, name);
            }
        } catch (IOException | RuntimeException e) {
            storeFails = true;
            if (!failedBefore) {
                LOG.warn("cannot {} the report {}/{}: {}", verb, namespace, name, e.getMessage());
            }
        }
        tools.metrics().write(verb, !storeFails);
        return !storeFails;
    }
}
