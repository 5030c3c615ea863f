package dev.holdfast.reporters.run;

import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReportBuilder;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.link.FailureText;
import dev.holdfast.reporters.link.MemberContact;
import dev.holdfast.reporters.link.NetworkConnection;
import dev.holdfast.reporters.link.RoundLimits;
import dev.holdfast.reporters.link.SecretCache;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.PodRoutes;
import dev.holdfast.reporters.targets.Secrets;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks a database once. Whatever the database or its driver does, the result is a report, within
 * the {@link RoundLimits}. One object serves all databases, and keeps their Secrets for a minute.
 * Safe for concurrent use.
 */
public final class Round {
    private static final String WHO = "the database";

    private final PodRoutes routes;
    private final SecretCache keyring;
    private final InstantSource clock;
    private final RoundLimits limits;

    /** A report, and the kind of its failure if it has one. */
    record Outcome(DataReport report, Optional<Kind> failure) {}

    public Round(PodRoutes routes, Secrets secrets, InstantSource clock) {
        this(routes, secrets, clock, RoundLimits.DEFAULT);
    }

    public Round(PodRoutes routes, Secrets secrets, InstantSource clock, RoundLimits limits) {
        this.routes = routes;
        this.keyring = new SecretCache(secrets, clock);
        this.clock = clock;
        this.limits = limits;
    }

    /**
     * Asks with the reporter that the target names.
     *
     * @param earlier the last report, of which a failure keeps the members and groups
     */
    public DataReport ask(Target target, Optional<DataReport> earlier) {
        return ask(target, reporterOf(target), earlier);
    }

    /** The same with another reporter. */
    public DataReport ask(Target target, Reporter reporter, Optional<DataReport> earlier) {
        return run(target, reporter, earlier).report();
    }

    /**
     * Looks the reporter up within the round, where a driver that cannot be loaded is a failure.
     */
    static Reporter reporterOf(Target target) {
        return (database, seen) ->
                Reporters.named(target.reporter())
                        .orElseThrow(() ->
                                new Unanswered(
                                        Kind.SETTINGS,
                                        "there is no reporter %s; there are: %s"
                                                .formatted(
                                                        target.reporter(),
                                                        String.join(", ", Reporters.names()))))
                        .ask(database, seen);
    }

    Outcome run(Target target, Reporter reporter, Optional<DataReport> earlier) {
        Instant began = clock.instant();
        try (NetworkConnection link = new NetworkConnection(target, routes, keyring, limits)) {
            FutureTask<ReportSpec> asking =
                    new FutureTask<>(() -> observe(target, reporter, link, began));
            Thread.startVirtualThread(asking);
            try {
                return outcome(target, await(asking, link), Optional.empty());
            } catch (Unanswered thrown) {
                Unanswered why = link.explained(thrown);
                if (why.kind() == Kind.LOGIN || why.kind() == Kind.TLS) {
                    link.forgetSecrets();
                }
                ReportBuilder reporting = new ReportBuilder(target, link.hidden());
                Optional<ReportSpec> before = earlier.map(DataReport::spec);
                ReportSpec failed =
                        isOfDatabase(why, target, link.contact(), before)
                                ? reporting.failing(
                                        withNetwork(why, target, link.contact()),
                                        before,
                                        clock.instant(),
                                        link.contact().hanging())
                                : reporting.failed(why, before, began);
                return outcome(target, failed, Optional.of(why.kind()));
            } finally {
                asking.cancel(true);
            }
        }
    }

    /** Members seldom fall silent all at once while their kubelets still reach them. */
    private static Unanswered withNetwork(Unanswered why, Target target, MemberContact contact) {
        boolean silence =
                (why.kind() == Kind.UNREACHABLE || why.kind() == Kind.TIMEOUT)
                        && !contact.wasAnswered();
        return silence && target.pods().stream().anyMatch(Pod::ready)
                ? new Unanswered(
                        why.kind(),
                        why.getMessage()
                                + "; its pods are Ready and none answers, so check the network from the reporter to them, such as a new NetworkPolicy")
                : why;
    }

    /** A database that was never reached may only have another port, or a NetworkPolicy. */
    private static boolean isOfDatabase(
            Unanswered why, Target target, MemberContact contact, Optional<ReportSpec> earlier) {
        boolean answeredBefore =
                earlier.filter(it -> !it.groups().isEmpty() || it.databaseFailedAt().isPresent())
                        .isPresent();
        // The port may be among the settings that could not be read.
        boolean mayBeWrongPort = why.kind() == Kind.UNREACHABLE && target.hint().isPresent();
        return switch (why.kind()) {
            case UNREACHABLE, TIMEOUT, NONSENSE ->
                    why.isOwnError()
                            || contact.wasAnswered()
                            || (answeredBefore && contact.wasTried() && !mayBeWrongPort);
            case LOGIN, TLS -> answeredBefore && contact.wasRefusedBySome();
            case SETTINGS, TOO_LARGE -> false;
        };
    }

    private static ReportSpec observe(
            Target target, Reporter reporter, NetworkConnection link, Instant began)
            throws IOException {
        if (target.mistake().isPresent()) {
            throw new Unanswered(Kind.SETTINGS, target.mistake().get());
        }
        Observation seen = new Observation();
        reporter.ask(link, seen);
        link.checkSize();
        return new ReportBuilder(target, link.hidden()).of(seen, began);
    }

    private ReportSpec await(FutureTask<ReportSpec> asking, NetworkConnection link)
            throws Unanswered {
        try {
            return asking.get(limits.round().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            link.checkSize();
            throw FailureText.of(Objects.requireNonNullElse(e.getCause(), e), WHO);
        } catch (TimeoutException _) {
            throw FailureText.late(WHO, limits.round());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw FailureText.roundEnded();
        }
    }

    private static Outcome outcome(Target target, ReportSpec spec, Optional<Kind> failure) {
        return new Outcome(new DataReport(target.namespace(), target.name(), spec), failure);
    }
}
