package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.restart.MissedRestarts;
import dev.holdfast.operations.restart.RestartPlan;
import dev.holdfast.operations.restart.RestartedPods;
import dev.holdfast.operations.restart.RestartsInTurn;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.status.DataDistance;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.Copy;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code move --to-copies} with three members, each in the zone of its copies. No guard is
 * installed.
 */
final class RestartsInTurnTest {
    private final SmallCluster state =
            new SmallCluster()
                    .nodes("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3")
                    .db("db-1@a3", "db-0@b3", "db-2@c1")
                    .policy(
                            "p",
                            "{selector: {}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}")
                    .replicated("db-1", Amount.Word.One, "a1", "a2")
                    .replicated("db-0", Amount.Word.One, "b1", "b2")
                    .replicated("db-2", Amount.Word.One, "c1", "c2");
    private final FakeCluster cluster = new FakeCluster(state);
    private final RestartPlan plan;
    private final Store store = new Store();
    private Optional<String> absence = Optional.empty();

    private final StringWriter log = new StringWriter();
    private final List<String> announced = new ArrayList<>();
    private Optional<String> eventFailure = Optional.empty();

    private final class Pods implements RestartedPods {
        @Override
        public Optional<String> announce(PodState evicted) {
            announced.add(evicted.name());
            return eventFailure;
        }

        @Override
        public Optional<String> whyWaiting(PodState pod) {
            return Optional.of("container app waits with ErrImageNeverPull");
        }
    }

    private static final class Store implements MissedRestarts.Store {
        Map<String, String> stored = Map.of();

        @Override
        public Map<String, String> read() {
            return stored;
        }

        @Override
        public void write(Map<String, String> copies) {
            stored = Map.copyOf(copies);
        }
    }

    RestartsInTurnTest() throws Unanswerable {
        cluster.scores = true;
        plan =
                RestartPlan.of(
                        cluster.look(_ -> true),
                        new RestartPlan.Choice("", Optional.empty(), false),
                        Optional.empty(),
                        MissedRestarts.NONE);
    }

    private RestartsInTurn restarts() {
        return new RestartsInTurn(
                cluster,
                new Pods(),
                cluster.look(_ -> true),
                new DrainProgress(new PrintWriter(log), false, cluster::now),
                Duration.ofMinutes(5),
                () -> absence);
    }

    private int run() throws CommandFailed {
        return restarts().run(plan);
    }

    /** One run of the CronJob. Returns its exit code. */
    private int runUnattended() throws CommandFailed, Unanswerable {
        MissedRestarts missed = new MissedRestarts(store, state.view());
        RestartPlan planned =
                RestartPlan.unattended(
                        cluster.look(_ -> true),
                        new RestartPlan.Choice("", Optional.empty(), false),
                        Optional.empty(),
                        missed);
        log.write(planned.text());
        restarts().runUnattended(planned, missed);
        return planned.exitCode();
    }

    private void assertStops(String because, String... evicted) {
        assertThatThrownBy(this::run)
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining(because);
        assertThat(cluster.evictions).containsExactly(evicted);
    }

    @Test
    void oneGoesAfterTheOtherIsBack() throws CommandFailed {
        assertThat(run()).isEqualTo(2);

        assertThat(cluster.zonesDown).isOne();
        assertThat(DataDistance.byNamespace(state.view()).get("ns"))
                .isEqualTo(Map.of(DataDistance.BESIDE, 3));
    }

    @Test
    void itStopsAtAPodThatComesBackRemote() {
        cluster.stubborn = true;
        assertStops("ns/db-1 has come back on c3", "db-1");
    }

    @Test
    void itStopsAtAPodThatDoesNotComeBack() {
        cluster.tolerant.add("db-1");
        assertStops(
                "after 5m, ns/db-1 is not Ready: container app waits with ErrImageNeverPull",
                "db-1");
    }

    @Test
    void aMemberThatHasFailedSinceThePlanHoldsAllUp() {
        state.change("db-2", pod -> pod.ready = false);
        assertStops("HF4001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c1", "a1"})
    void soDoesASilentNodeWithAMemberOrWithTheCopy(String node) {
        cluster.silent.add(node);
        assertStops("no Lease was renewed");
    }

    @Test
    void aPodThatNoLongerGainsIsLeftAlone() throws CommandFailed {
        List.of("a1", "a2").forEach(cluster::cordon);

        assertThat(run()).isOne();
        assertThat(cluster.evictions).containsExactly("db-0");
    }

    @Test
    void unattendedAPodThatCameBackRemoteIsLeftAloneUntilItsCopiesChange()
            throws CommandFailed, Unanswerable {
        cluster.stubborn = true;
        assertThatThrownBy(this::runUnattended).hasMessageContaining("ns/db-1 has come back on c3");
        assertThat(cluster.evictions).containsExactly("db-1");

        cluster.stubborn = false;
        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-1", "db-0");

        state.copy("db-1", "a3", Copy.State.Current);
        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-1", "db-0", "db-1");
        assertThat(store.stored).isEmpty();
    }

    @Test
    void unattendedARunThatIsKilledDuringARestartHasRememberedThePod() {
        cluster.onSecond =
                () -> {
                    throw new FakeCluster.Crash();
                };

        assertThatThrownBy(this::runUnattended).isInstanceOf(FakeCluster.Crash.class);
        assertThat(store.stored).containsOnlyKeys("ns/data-db-1");
    }

    @Test
    void unattendedARefusedPodFailsNothingAndGoesInTheNextRun() throws CommandFailed, Unanswerable {
        cluster.guard = pod -> Optional.of("no").filter(_ -> pod.name().equals("db-1"));
        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-0");

        cluster.guard = _ -> Optional.empty();
        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-0", "db-1");
    }

    @Test
    void anEvictionThatAPolicyDeniesStopsAPersonAndNotTheCronJob()
            throws CommandFailed, Unanswerable {
        cluster.forbidden.add("db-1");
        assertStops("cannot be evicted");

        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-0");
        assertThat(store.stored).isEmpty();
    }

    @Test
    void unattendedAnOptOutDuringTheRunCounts() throws CommandFailed, Unanswerable {
        cluster.after(
                1,
                () ->
                        state.change(
                                "db-0",
                                pod ->
                                        pod.annotations =
                                                Map.of(WellKnown.MOVE_TO_COPIES, "false")));

        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-1");
    }

    @Test
    void unattendedARunEndsAtOnceWhenHoldfastFails() throws CommandFailed, Unanswerable {
        cluster.after(1, () -> absence = Optional.of("Holdfast is down"));

        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-1");
        assertThat(cluster.elapsed()).isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void aPodThatHasOptedOutIsRestartedOnlyByAPerson() throws CommandFailed, Unanswerable {
        state.change("db-1", pod -> pod.annotations = Map.of(WellKnown.MOVE_TO_COPIES, "false"));

        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).containsExactly("db-0");
        assertThat(
                        RestartPlan.of(
                                        cluster.look(_ -> true),
                                        new RestartPlan.Choice("", Optional.empty(), false),
                                        Optional.empty(),
                                        MissedRestarts.NONE)
                                .steps())
                .hasSize(1);
    }

    private String logged() {
        return log.toString().replaceAll("\\s+", " ");
    }

    private void assertSkippedButOnlyWarnsAPerson(String pod, String why)
            throws CommandFailed, Unanswerable {
        RestartPlan attended =
                RestartPlan.of(
                        cluster.look(_ -> true),
                        new RestartPlan.Choice("", Optional.empty(), false),
                        Optional.empty(),
                        new MissedRestarts(store, state.view()));
        assertThat(attended.skipped()).isEmpty();
        assertThat(attended.text().replaceAll("\\s+", " "))
                .contains("would skip them: ns/" + pod + ": " + why);

        assertThat(runUnattended()).isZero();
        assertThat(cluster.evictions).doesNotContain(pod);
        assertThat(logged()).contains("Skipped: ns/" + pod + ": " + why);
    }

    @ParameterizedTest
    @CsvSource({
        "holdfast.dev/move-to-copies,False",
        "holdfast.dev/move-to-copies,''",
        "karpenter.sh/do-not-disrupt,true",
        "karpenter.sh/do-not-disrupt,30m",
        "cluster-autoscaler.kubernetes.io/safe-to-evict,false"
    })
    void unattendedAPodThatAsksToStayIsLeftAlone(String key, String value)
            throws CommandFailed, Unanswerable {
        state.change("db-1", pod -> pod.annotations = Map.of(key, value));
        assertSkippedButOnlyWarnsAPerson("db-1", "it has the annotation " + key + "=" + value);
    }

    @Test
    void unattendedAnOptOutAsALabelCounts() throws CommandFailed, Unanswerable {
        label("db-1", WellKnown.MOVE_TO_COPIES, "Off");
        assertSkippedButOnlyWarnsAPerson(
                "db-1",
                "it has the label holdfast.dev/move-to-copies=Off, and every value but true opts out");
    }

    private void label(String name, String key, String value) {
        state.change(
                name,
                pod -> {
                    pod.labels = new HashMap<>(pod.labels);
                    pod.labels.put(key, value);
                });
    }

    @Test
    void theValueTrueAndTheHintsThatHoldfastWroteKeepNoPod() throws CommandFailed, Unanswerable {
        state.change(
                "db-1",
                pod ->
                        pod.annotations =
                                Map.of(
                                        WellKnown.MOVE_TO_COPIES,
                                        "true",
                                        "karpenter.sh/do-not-disrupt",
                                        "true"));
        label("db-1", WellKnown.MARKS, "karpenter");

        runUnattended();
        assertThat(cluster.evictions).containsExactly("db-1", "db-0");
    }

    @Test
    void unattendedARestartAppliesNoUpdateThatIsHeldBack() throws CommandFailed, Unanswerable {
        label("db-1", "controller-revision-hash", "old");
        label("db-0", "controller-revision-hash", "new");
        state.put(new Change.ListedPut(List.of(new ListedFact.SetStatus("ns/db", "new", 0, 3))));

        assertSkippedButOnlyWarnsAPerson(
                "db-1", "a restart would apply an update of statefulset/db");
        assertThat(cluster.evictions).containsExactly("db-0");
    }

    @Test
    void unattendedNoPodGoesToANodeWhereARestartedPodIsNotReady()
            throws CommandFailed, Unanswerable {
        state.put(
                        new Change.ClaimPut(
                                new ClaimState(
                                        "wiki",
                                        "files",
                                        Map.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        false)))
                .put(
                        new Change.PodPut(
                                PodState.pending("wiki", "app")
                                        .with(pod -> {
                                            pod.node = Optional.of("a2");
                                            pod.claims =
                                                    List.of(new PodState.Mount("files", "files"));
                                        })));
        store.stored = Map.of("wiki/files", "a2");

        assertSkippedButOnlyWarnsAPerson(
                "db-1", "it may start on a2, where wiki/app is not Ready after an earlier restart");
        assertThat(cluster.evictions).containsExactly("db-0");

        cluster.cordon("a2");
        runUnattended();
        assertThat(cluster.evictions).containsExactly("db-0", "db-1");
    }

    @Test
    void unattendedEachRestartGetsAnEventWhoseFailureStopsNothing()
            throws CommandFailed, Unanswerable {
        eventFailure = Optional.of("forbidden");

        assertThat(runUnattended()).isZero();
        assertThat(announced).containsExactly("db-1", "db-0");
        assertThat(logged()).contains("the restart of ns/db-1 was not written: forbidden");
    }

    @Test
    void unattendedAPrimaryStaysUnlessItsWorkloadAsksForMoves() throws CommandFailed, Unanswerable {
        label("db-1", "role", "primary");
        assertSkippedButOnlyWarnsAPerson("db-1", "it is the primary");
        assertThat(cluster.evictions).containsExactly("db-0");

        state.change("db-1", pod -> pod.annotations = Map.of(WellKnown.MOVE_BACK, "true"));
        runUnattended();
        assertThat(cluster.evictions).containsExactly("db-0", "db-1");
    }

    @Test
    void aPersonsRunRestartsThePrimaryLast() throws Unanswerable {
        label("db-1", "role", "primary");

        assertThat(
                        RestartPlan.of(
                                        cluster.look(_ -> true),
                                        new RestartPlan.Choice("", Optional.empty(), false),
                                        Optional.empty(),
                                        MissedRestarts.NONE)
                                .text())
                .containsSubsequence("ns/db-0", "ns/db-1", "ns/db-1: it is the primary");
    }

    @Test
    void unattendedTheAdviceForAnEmptyDirIsACommandOfItsOwn() throws CommandFailed, Unanswerable {
        cluster.giveEmptyDir("db-1");

        runUnattended();
        assertThat(logged())
                .contains("yourself: holdfast move --to-copies --delete-emptydir-data ns/db-1");
    }

    @Test
    void unattendedThePodsOfANamespaceThatIsNotSwitchedOnAreOnlyCounted()
            throws CommandFailed, Unanswerable {
        state.put(new Change.PolicyGone("ns", "p"));

        runUnattended();
        assertThat(logged())
                .isEqualTo(
                        "No pod is restarted. Not listed: 2 pods in namespaces that are not switched on. ");
    }
}
