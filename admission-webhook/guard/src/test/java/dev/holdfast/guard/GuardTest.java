package dev.holdfast.guard;

import static dev.holdfast.guard.GuardModelTest.ALL_RUN;
import static dev.holdfast.guard.GuardModelTest.TWO_WAIT;
import static dev.holdfast.guard.SharedState.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single decisions, with a view from before what the ledger says. */
class GuardTest {
    private static Verdict bind(SharedState state, ClusterView view, String pod, int second)
            throws IOException {
        return Guard.await(state.guard(second).bind(view, "ns", pod, pod, "b1"));
    }

    @Test
    void anEvictionThatADisruptionBudgetRefusesHoldsUpNobody() throws IOException {
        SharedState state = new SharedState(ALL_RUN);
        state.budgets.add(
                new DisruptionBudget(
                        "ns",
                        "tight",
                        LabelSelector.EVERYTHING,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.of(new DisruptionBudget.Count(3, 3, 3, 0)),
                        false));

        assertThat(state.evict(ALL_RUN, "db-0", 0))
                .asString()
                .startsWith("Refused")
                .contains("PodDisruptionBudget tight");
        state.budgets.clear();
        assertThat(state.evict(ALL_RUN, "db-1", 0)).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aFirstPodIsNotBoundByAnInstanceThatLacksItsPolicy() throws IOException {
        String until = SharedState.NOW.plusSeconds(60).toString();
        ClusterView view =
                new SmallCluster()
                        .nodes("b1")
                        .db("db-0")
                        .change(
                                "db-0",
                                pod ->
                                        pod.annotations =
                                                Map.of(
                                                        WellKnown.AWAITS_POLICY,
                                                        until,
                                                        WellKnown.PLACED_BY,
                                                        "p"))
                        .view();
        SharedState state = new SharedState(view);

        assertThat(bind(state, view, "db-0", 59))
                .asString()
                .startsWith("Refused")
                .contains("HF2005");
        assertThat(bind(state, view, "db-0", 60)).isInstanceOf(Verdict.NotAsked.class);
    }

    @Test
    void anAllowedBindingThatIsNeverStoredExpiresAfterTwoMinutes() throws IOException {
        SharedState state = new SharedState(TWO_WAIT);

        assertThat(bind(state, TWO_WAIT, "db-1", 0)).isInstanceOf(Verdict.Allowed.class);
        assertThat(bind(state, TWO_WAIT, "db-0", 60)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, TWO_WAIT, "db-0", 121)).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aStoredBindingCountsHoweverOldTheViewIs() throws IOException {
        SharedState state = new SharedState(TWO_WAIT);
        state.bind("db-1", "b1", bind(state, TWO_WAIT, "db-1", 0));

        assertThat(bind(state, TWO_WAIT, "db-0", 3600)).isInstanceOf(Verdict.Refused.class);
        assertThat(state.stored("p").members()).containsOnlyKeys("db-1");
    }

    @Test
    void anEvictedMemberCountsAsDownHoweverOldTheViewIs() throws IOException {
        SharedState state = new SharedState(ALL_RUN);
        assertThat(state.evict(ALL_RUN, "db-0", 0)).isInstanceOf(Verdict.Allowed.class);
        state.remake("db-0", "db-0");

        assertThat(state.evict(ALL_RUN, "db-1", 121)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void aMemberThatIsDownCountsAsDownThoughNoWatchSaysSo() throws IOException {
        SharedState state = new SharedState(ALL_RUN);
        state.remake("db-1", "db-1");

        assertThat(state.evict(ALL_RUN, "db-0", 0)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void aLateEvictionOfAReplacedPodLeavesItsSuccessorAlone() throws IOException {
        SharedState state = new SharedState(ALL_RUN);

        assertThat(
                        Guard.await(
                                state.guard(0)
                                        .evict(ALL_RUN, "ns", "db-0", "an-earlier-one", false)))
                .isInstanceOf(Verdict.NotAsked.class);
        assertThat(state.evict(ALL_RUN, "db-1", 0)).isInstanceOf(Verdict.Allowed.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberIsNotRestartedWhereItsNodeTakesNoPods(boolean cordoned) throws IOException {
        SmallCluster one =
                new SmallCluster()
                        .nodes("a1", "b1")
                        .enforce("replication: {factor: 1}")
                        .db("db-0@a1")
                        .local("db-0", "a1");
        ClusterView view = (cordoned ? one.change(NodeState::cordoned, "a1") : one).view();

        assertThat(Guard.await(new SharedState(view).guard(0).restart(view, "ns", "db-0", false)))
                .isInstanceOf(cordoned ? Verdict.Refused.class : Verdict.Allowed.class);
    }

    @Test
    void afterMaxWaitAWorseNodeIsAllowedUnlessAMemberWasJustPlaced() throws IOException {
        ClusterView view =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .db("db-0", "db-1@b1", "db-2@a1")
                        .change("db-0", pod -> pod.created = NOW.getEpochSecond() - 3600)
                        .view();
        SharedState state = new SharedState(view);
        state.store(
                new Ledger(
                        "ns",
                        "p",
                        "",
                        Map.of("db-1", new Ledger.Entry("db-1", "b1", NOW.getEpochSecond(), 0)),
                        Map.of()));

        assertThat(bind(state, view, "db-0", 1)).isInstanceOf(Verdict.Refused.class);
        // The node was chosen without that knowledge, however long the call then waits.
        var now = new AtomicReference<>(NOW.plusSeconds(1));
        Guard slow =
                new Guard(
                        state,
                        UnaryOperator.identity(),
                        now::get,
                        turn -> {
                            now.set(NOW.plusSeconds(8));
                            turn.run();
                        });
        assertThat(Guard.await(slow.bind(view, "ns", "db-0", "db-0", "b1")))
                .isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, view, "db-0", 6)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, view, "db-0", 7)).isInstanceOf(Verdict.Allowed.class);
    }

    /** All members start at once, so the database is down without the second. */
    private static SharedState withFirstMemberBound(ClusterView view) throws IOException {
        SharedState state = new SharedState(view);
        state.bind("db-1", "b1", bind(state, view, "db-1", 0));
        return state;
    }

    private static ClusterView allWait(Map<String, String> annotations) {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                .db("db-0", "db-1", "db-2")
                .change("db-0", pod -> pod.annotations = annotations)
                .view();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 11, 60, 119})
    void aBindingThatWasLongOnItsWayDoesNotJoinAnotherMembersZone(int second) throws IOException {
        ClusterView view = allWait(Map.of());
        SharedState state = withFirstMemberBound(view);

        assertThat(bind(state, state.view(), "db-0", second)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void aMemberWhoseBindingsKeepFailingDoesNotKeepAnotherWaiting() throws IOException {
        ClusterView view = allWait(Map.of());
        SharedState state = new SharedState(view);
        assertThat(bind(state, view, "db-1", 0)).isInstanceOf(Verdict.Allowed.class);
        assertThat(bind(state, view, "db-0", 7)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, view, "db-1", 10)).isInstanceOf(Verdict.Allowed.class);

        assertThat(bind(state, view, "db-0", 17)).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aFailedNoteLeavesTheRefusalARefusal() throws IOException {
        ClusterView view = allWait(Map.of());
        SharedState state =
                new SharedState(view) {
                    @Override
                    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value)
                            throws IOException {
                        throw new IOException("denied by another webhook");
                    }
                };
        state.bind("db-1", "b1", bind(state, view, "db-1", 0));

        assertThat(bind(state, state.view(), "db-0", 11)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, state.view(), "db-0", 121)).isInstanceOf(Verdict.Allowed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "2999-01-01T00:00:00Z"})
    void aNoteWithAnImpossibleTimeIsWrittenAgain(String time) throws IOException {
        SharedState first = withFirstMemberBound(allWait(Map.of()));
        assertThat(bind(first, first.view(), "db-0", 11)).isInstanceOf(Verdict.Refused.class);
        String note =
                requireNonNull(first.view().pod("ns", "db-0"))
                        .annotations()
                        .getOrDefault(WellKnown.CHOOSE_AGAIN_SINCE, "");
        assertThat(note).contains(" ");
        SharedState state =
                withFirstMemberBound(
                        allWait(
                                Map.of(
                                        WellKnown.CHOOSE_AGAIN_SINCE,
                                        note.replaceFirst("\\S+", time))));

        assertThat(bind(state, state.view(), "db-0", 12)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, state.view(), "db-0", 13)).isInstanceOf(Verdict.Allowed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "2000-01-01T00:00:00Z 1f"})
    void aNeededMemberGetsTheLesserNodeThatIsChosenAgain(String oldNote) throws IOException {
        ClusterView view = allWait(Map.of(WellKnown.CHOOSE_AGAIN_SINCE, oldNote));
        SharedState state = withFirstMemberBound(view);

        assertThat(bind(state, state.view(), "db-0", 11)).isInstanceOf(Verdict.Refused.class);
        assertThat(bind(state, state.view(), "db-0", 12)).isInstanceOf(Verdict.Allowed.class);
    }
}
