package dev.holdfast.reporters.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** When databases are asked and reports are written, by a clock that the test moves. */
final class ReportLoopTest implements ReportStore {
    private final Map<String, DataReport> stored = new HashMap<>();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private Instant now = Recorded.NOW;
    private List<Target> targets = List.of(target("db", "uid", 0));
    private Optional<Kind> failure = Optional.empty();
    private boolean behind;
    private boolean answersFirst;
    private boolean storeIsDown;
    private int rounds;
    private int writes;
    private Executor executor = Runnable::run;
    private ReportLoop loop = restart();

    private static Target target(String name, String uid, long readySince) {
        Pod pod =
                new Pod(
                        "db-0",
                        uid,
                        true,
                        readySince,
                        List.of("127.0.0.1"),
                        false,
                        "",
                        "",
                        Map.of(),
                        Map.of());
        return new Target(
                "ns",
                name,
                "Test",
                "test",
                List.of(pod),
                DatabaseAccess.PLAIN,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private ReportLoop restart() {
        Round round = new Round(new DirectRoutes(false), (_, _) -> Map.of(), () -> now);
        return new ReportLoop(() -> targets, _ -> this::ask, round, this, () -> now, metrics);
    }

    /** Words and counts differ in each round. */
    private void ask(DatabaseConnection database, Observation seen) throws IOException {
        rounds++;
        if (answersFirst) {
            database.any(Pod::name);
        }
        if (failure.isPresent()) {
            throw new Unanswered(failure.get(), "it fails");
        }
        Pod pod = database.pods().getFirst();
        var _ = behind ? seen.member(pod).behind("lags by " + rounds) : seen.member(pod).current();
        for (int i = 0; i <= rounds % 3; i++) {
            seen.group("topic " + rounds).member(pod);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < 4 * seconds; i++) {
            loop.tick(executor);
            now = now.plusMillis(250);
        }
    }

    private ReportSpec report() {
        return requireNonNull(stored.get("ns/db")).spec();
    }

    @Override
    public List<DataReport> existing() throws IOException {
        reach();
        return List.copyOf(stored.values());
    }

    @Override
    public void write(DataReport report) throws IOException {
        reach();
        writes++;
        stored.put(report.key(), report);
    }

    @Override
    public void delete(String namespace, String name) throws IOException {
        reach();
        stored.remove(namespace + "/" + name);
    }

    private void reach() throws IOException {
        if (storeIsDown) {
            throw new IOException("the store is down");
        }
    }

    @Test
    void aQuietDatabaseStaysFreshWithUnderTwoWritesAMinute() {
        behind = true;
        pass(5);
        for (int second = 5; second < 600; second++) {
            pass(1);
            assertThat(Duration.between(report().observed().orElseThrow(), now))
                    .isLessThanOrEqualTo(Duration.ofSeconds(40));
        }

        assertThat(rounds).isBetween(120, 150);
        assertThat(writes).isBetween(15, 18);
        assertThat(metrics.get("holdfast.reporter.rounds").tag("result", "ok").counter().count())
                .isEqualTo(rounds);
    }

    @Test
    void aChangeIsWrittenWithinFiveSeconds() {
        pass(5);
        behind = true;
        pass(5);

        assertThat(report().members().getFirst().current()).isFalse();
    }

    @Test
    void aMemberThatIsBackIsVouchedForAtOnceAlsoIfItsNodesClockIsAhead() {
        pass(5);
        targets = List.of(target("db", "new", 0));
        pass(2);
        assertThat(report().members().getFirst().uid()).isEqualTo("new");

        Instant ready = now.plusSeconds(8);
        targets = List.of(target("db", "new", ready.getEpochSecond()));
        pass(14);
        assertThat(report().observed().orElseThrow()).isAfterOrEqualTo(ready);
    }

    @Test
    void aFailureIsWrittenOnceAndKeepsTheNoesOfAnEarlierProcess() {
        behind = true;
        pass(5);
        ReportSpec before = report();
        failure = Optional.of(Kind.TIMEOUT);
        storeIsDown = true;
        loop = restart();
        pass(10);
        storeIsDown = false;
        pass(120);

        assertThat(writes).isEqualTo(2);
        assertThat(report().failure()).contains("it fails");
        assertThat(report().members()).isEqualTo(before.members());
        assertThat(report().groups()).isEqualTo(before.groups());

        failure = Optional.empty();
        pass(5);
        assertThat(report().failure()).isEmpty();
    }

    @Test
    void aFailureOfTheDatabaseIsRenewedBeforeItLapses() {
        answersFirst = true;
        failure = Optional.of(Kind.NONSENSE);
        for (int i = 0; i < 60; i++) {
            pass(5);
            assertThat(report().databaseFailed().orElseThrow()).isAfter(now.minusSeconds(70));
        }
        assertThat(writes).isLessThan(12);

        failure = Optional.of(Kind.LOGIN);
        pass(35);
        assertThat(report().databaseFailedAt()).isEmpty();
    }

    @Test
    void aRefusedLoginIsTriedLessAndLessOften() {
        failure = Optional.of(Kind.LOGIN);
        pass(900);
        assertThat(rounds).isEqualTo(7);

        failure = Optional.empty();
        pass(305);
        assertThat(report().failure()).isEmpty();
    }

    private void annotate(Optional<String> mistake) {
        List<Pod> pods = targets.getFirst().pods();
        targets =
                List.of(
                        new Target(
                                "ns",
                                "db",
                                "Test",
                                "test",
                                pods,
                                DatabaseAccess.PLAIN,
                                mistake,
                                Optional.empty(),
                                Optional.empty()));
    }

    @Test
    void theResultOfChangedSettingsIsWrittenWithinFiveSeconds() {
        annotate(Optional.of("one typo"));
        pass(100);

        annotate(Optional.of("another typo"));
        pass(5);
        assertThat(report().failure()).contains("another typo");

        annotate(Optional.empty());
        pass(5);
        assertThat(report().failure()).isEmpty();
    }

    @Test
    void aReportThatNeverHadAnAnswerGoesWithItsDatabase() {
        failure = Optional.of(Kind.SETTINGS);
        pass(5);
        assertThat(stored).hasSize(1);

        targets = List.of();
        pass(5);
        assertThat(stored).isEmpty();
    }

    @Test
    void aWriteThatFailsIsTriedAgain() {
        pass(5);
        storeIsDown = true;
        failure = Optional.of(Kind.LOGIN);
        pass(100);
        storeIsDown = false;
        pass(5);

        assertThat(report().failure()).isPresent();
    }

    @Test
    void aReportOutlivesItsPodsForTenMinutes() {
        pass(5);
        targets = List.of();
        pass(590);
        assertThat(stored).hasSize(1);

        pass(20);
        assertThat(stored).isEmpty();
    }

    @Test
    void aRoundThatHangsDelaysNoOtherDatabaseAndIsNotStartedAgain() {
        List<Runnable> hanging = new ArrayList<>();
        executor = hanging::add;
        pass(20);
        executor = Runnable::run;
        targets = List.of(targets.getFirst(), target("other", "uid", 0));
        pass(5);

        assertThat(hanging).hasSize(1);
        assertThat(stored).containsOnlyKeys("ns/other");
    }
}
