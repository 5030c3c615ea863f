package dev.holdfast.admission.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Instances decide at once, with views from before all of it, lost replies and crashes: every order
 * of their steps is tried, with the code that the service runs.
 */
class GuardTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    /** What one instance, and the API server that asks it, does. */
    private interface Actor {
        void act(SharedState state, ClusterView old) throws IOException;
    }

    private static ClusterView members(String... pods) {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                .db(pods)
                .view();
    }

    private static Actor bind(String pod, String node) {
        return (state, old) -> {
            Verdict verdict = new Guard(state.seenBy(pod)).bind(old, "ns", pod, pod, node, NOW);
            if (verdict instanceof Verdict.Allowed(PodState _, String version, List<String> _)) {
                state.bind(pod, pod, node, version);
            }
        };
    }

    private static Actor evict(String pod) {
        return (state, old) -> {
            Verdict verdict = new Guard(state).evict(old, "ns", pod, false, NOW);
            if (verdict instanceof Verdict.Allowed) {
                state.remake(pod, pod);
            }
        };
    }

    /** Nobody asks before somebody deletes a pod. */
    private static Actor delete(String pod) {
        return (state, _) -> state.remake(pod, pod);
    }

    private record Story(SharedState state, ClusterView old, List<Actor> all)
            implements Interleavings.Story {
        @Override
        public List<Runnable> actors() {
            return all.stream().<Runnable>map(actor -> () -> act(actor)).toList();
        }

        private void act(Actor actor) {
            try {
                actor.act(state, old);
            } catch (IOException _) {
                // The API server refuses what its hook does not answer.
            }
        }

        /** No zone has two members, and of three that ran two still do. */
        @Override
        public void check() {
            List<String> zones = zones(state.view());
            assertThat(zones).doesNotHaveDuplicates();
            assertThat(zones).hasSizeGreaterThanOrEqualTo(zones(old).size() - 1);
        }

        private static List<String> zones(ClusterView view) {
            List<String> zones = new ArrayList<>();
            view.forEachPod(pod -> pod.node().ifPresent(node -> zones.add(node.substring(0, 1))));
            return zones;
        }
    }

    private static void explore(
            BiFunction<Interleavings, ClusterView, SharedState> states,
            ClusterView old,
            Actor... actors) {
        long orders =
                Interleavings.explore(
                        actors.length > 2 ? Integer.getInteger("holdfast.switches", 2) : 20,
                        steps -> new Story(states.apply(steps, old), old, List.of(actors)));
        assertThat(orders).isGreaterThan(100);
    }

    /** Two members wait, the third runs. */
    private static final ClusterView TWO_WAIT = members("db-0", "db-1", "db-2@c1");

    private static final ClusterView ALL_RUN = members("db-0@a1", "db-1@b1", "db-2@c1");

    @Test
    void twoMembersAreNeverBoundInOneZone() {
        explore(SharedState::new, TWO_WAIT, bind("db-0", "a1"), bind("db-1", "a1"));
    }

    @Test
    void aBindingThatComesLateFindsThatItsMemberWasLetElsewhere() {
        explore(
                SharedState::new,
                TWO_WAIT,
                bind("db-0", "a1"),
                bind("db-0", "b1"),
                bind("db-1", "a1"));
    }

    @Test
    void aMemberThatIsMadeAnewHoldsNoZoneAndTakesNone() {
        explore(SharedState::new, TWO_WAIT, bind("db-0", "a1"), delete("db-0"), bind("db-1", "a1"));
    }

    @Test
    void twoMembersOfThreeAreNeverEvictedTogether() {
        explore(SharedState::new, ALL_RUN, evict("db-0"), evict("db-1"));
        explore(SharedState::new, ALL_RUN, evict("db-0"), evict("db-1"), evict("db-2"));
    }

    @Test
    void anEvictionDoesNotFreeThePlaceOfABindingThatMayStillCome() {
        explore(SharedState::new, TWO_WAIT, bind("db-0", "a1"), evict("db-0"), bind("db-1", "a1"));
    }

    @Test
    void aMemberThatWasJustLetOntoANodeDoesNotServeYet() {
        Actor refused =
                (state, old) ->
                        assertThat(new Guard(state).evict(old, "ns", "db-1", false, NOW))
                                .isInstanceOf(Verdict.Refused.class);
        explore(
                SharedState::new,
                members("db-0", "db-1@b1", "db-2@c1"),
                bind("db-0", "a1"),
                refused);
    }

    @Test
    void anEvictionThatADisruptionBudgetRefusesHoldsUpNobody() {
        tell(
                ALL_RUN,
                (state, old) -> {
                    state.budgets.put("db-0", "tight");
                    Guard guard = new Guard(state);
                    assertThat(guard.evict(old, "ns", "db-0", false, NOW))
                            .isInstanceOfSatisfying(
                                    Verdict.Refused.class,
                                    refused ->
                                            assertThat(refused.reasons())
                                                    .singleElement()
                                                    .asString()
                                                    .contains("PodDisruptionBudget tight"));
                    assertThat(guard.evict(old, "ns", "db-1", false, NOW))
                            .isInstanceOf(Verdict.Allowed.class);
                });
    }

    private static Verdict bind(SharedState state, ClusterView view, String pod, int second)
            throws IOException {
        return new Guard(state).bind(view, "ns", pod, pod, "b1", NOW.plusSeconds(second));
    }

    private static void tell(ClusterView view, Actor story) {
        Interleavings.explore(
                0, steps -> new Story(new SharedState(steps, view), view, List.of(story)));
    }

    @Test
    void aBindingThatNeverCameHoldsItsPlaceForTwoMinutesOnly() {
        tell(
                TWO_WAIT,
                (state, old) -> {
                    assertThat(bind(state, old, "db-1", 0)).isInstanceOf(Verdict.Allowed.class);
                    assertThat(bind(state, old, "db-0", 60)).isInstanceOf(Verdict.Refused.class);
                    assertThat(bind(state, old, "db-0", 121)).isInstanceOf(Verdict.Allowed.class);
                });
    }

    @Test
    void aMemberThatWentIsNotTakenForRunningLaterBecauseAViewIsOld() {
        tell(
                ALL_RUN,
                (state, old) -> {
                    evict("db-0").act(state, old);
                    assertThat(
                                    new Guard(state)
                                            .evict(old, "ns", "db-1", false, NOW.plusSeconds(121)))
                            .isInstanceOf(Verdict.Refused.class);
                });
    }

    @Test
    void aMemberIsNotRestartedWhereItsNodeTakesNoPods() {
        SmallCluster one =
                new SmallCluster()
                        .nodes("a1", "b1")
                        .enforce("replication: {factor: 1}")
                        .db("db-0@a1")
                        .local("db-0", "a1");
        for (boolean cordoned : new boolean[] {false, true}) {
            ClusterView view = (cordoned ? one.change(NodeState::cordoned, "a1") : one).view();
            tell(
                    view,
                    (state, old) ->
                            assertThat(new Guard(state).restart(old, "ns", "db-0", false, NOW))
                                    .isInstanceOf(
                                            cordoned
                                                    ? Verdict.Refused.class
                                                    : Verdict.Allowed.class));
        }
    }

    @Test
    void aMemberThatIsDownCountsAsDownThoughNoWatchSaysSo() {
        tell(
                ALL_RUN,
                (state, old) -> {
                    delete("db-1").act(state, old);
                    assertThat(new Guard(state).evict(old, "ns", "db-0", false, NOW))
                            .isInstanceOf(Verdict.Refused.class);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"factor: 6}, survive: [{lose: {zone: 1}}]", "by: Any, factor: 3}"})
    void twoScaleDownsAreJudgedTogetherThoughTheFirstTakesLong(String replication) {
        assertThat(scaleDownBeside(3, replication)).isInstanceOf(Verdict.Allowed.class);
        assertThat(scaleDownBeside(2, replication)).isInstanceOf(Verdict.Refused.class);
    }

    /** One replica less for {@code db}, beside a StatefulSet with three members that run. */
    private static Verdict scaleDownBeside(int replicas, String replication) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1", "d1", "e1", "f1")
                        .enforce("replication: {" + replication)
                        .owner("db", 3, SmallCluster.DB)
                        .owner("more", replicas, SmallCluster.DB)
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "more-0@d1", "more-1@e1", "more-2@f1");
        PodState.Owner more = new PodState.Owner("StatefulSet", "more");
        for (int i = 0; i < 3; i++) {
            cluster.change("more-" + i, fields -> fields.owner = Optional.of(more));
        }
        Verdict[] verdict = new Verdict[1];
        tell(
                cluster.view(),
                (state, old) -> verdict[0] = new Guard(state).scaleDown(old, "ns", "db", 2, NOW));
        return verdict[0];
    }

    @Test
    void afterMaxWaitTheBestOfTheOfferedNodesIsEnoughOnceAllKnowWhoIsThere() {
        ClusterView view =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .db("db-0", "db-1@b1", "db-2@a1")
                        .change("db-0", pod -> pod.created = NOW.getEpochSecond() - 3600)
                        .view();
        Ledger ledger =
                new Ledger(
                        "ns",
                        "p",
                        "",
                        Map.of("db-1", new Ledger.Entry("db-1", "b1", NOW.getEpochSecond(), 0)));
        Interleavings.explore(
                0,
                steps -> {
                    SharedState shared = new SharedState(steps, view);
                    shared.store(ledger);
                    Actor story =
                            (state, old) -> {
                                assertThat(bind(state, old, "db-0", 1))
                                        .isInstanceOf(Verdict.Refused.class);
                                assertThat(bind(state, old, "db-0", 6))
                                        .isInstanceOf(Verdict.Allowed.class);
                            };
                    return new Story(shared, view, List.of(story));
                });
    }

    private static void assertFound(
            BiFunction<Interleavings, ClusterView, SharedState> wrong,
            ClusterView old,
            Actor... actors) {
        assertThatThrownBy(() -> explore(wrong, old, actors))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("at path");
    }

    @Test
    void theOrdersShowWhatTheLedgersVersionIsFor() {
        BiFunction<Interleavings, ClusterView, SharedState> wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            public boolean write(Ledger ledger) {
                                steps.step();
                                store(ledger);
                                return true;
                            }
                        };
        assertFound(wrong, TWO_WAIT, bind("db-0", "a1"), bind("db-1", "a1"));
        assertFound(wrong, ALL_RUN, evict("db-0"), evict("db-1"));
    }

    /** Reads one pod only, and takes all others for gone. */
    private record Forgetful(CurrentState all, String member) implements CurrentState {
        @Override
        public Ledger ledger(String namespace, String policy) throws IOException {
            return all.ledger(namespace, policy);
        }

        @Override
        public boolean write(Ledger ledger) throws IOException {
            return all.write(ledger);
        }

        @Override
        public Optional<CurrentPod> pod(String namespace, String name) throws IOException {
            return name.equals(member) ? all.pod(namespace, name) : Optional.empty();
        }

        @Override
        public List<PodState> selected(DataPlacementPolicy policy) throws IOException {
            return all.selected(policy);
        }

        @Override
        public Optional<String> budgetAgainst(PodState pod) throws IOException {
            return all.budgetAgainst(pod);
        }

        @Override
        public Optional<CurrentPod> touch(CurrentPod pod, String node) throws IOException {
            return all.touch(pod, node);
        }
    }

    @Test
    void theOrdersShowWhyPodsOfTheLedgerAreReadAndNotTakenForGone() {
        assertFound(
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            CurrentState seenBy(String member) {
                                return new Forgetful(this, member);
                            }
                        },
                TWO_WAIT,
                bind("db-0", "a1"),
                bind("db-1", "a1"));
    }

    @Test
    void theOrdersShowWhyAMemberIsTouchedBeforeItIsLetElsewhere() {
        assertFound(
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            public Optional<CurrentPod> touch(CurrentPod pod, String node) {
                                return Optional.of(pod);
                            }
                        },
                TWO_WAIT,
                bind("db-0", "a1"),
                bind("db-0", "b1"),
                bind("db-1", "a1"));
    }
}
