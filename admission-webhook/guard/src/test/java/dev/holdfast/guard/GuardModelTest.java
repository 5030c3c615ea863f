package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.guard.Story.Actor;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Instances decide at once, with views from before all of it, lost replies and crashes: every order
 * of their steps is tried, with the code that the service runs.
 */
class GuardModelTest {
    /** Two members wait, the third runs. */
    static final ClusterView TWO_WAIT = members("db-0", "db-1", "db-2@c1");

    static final ClusterView ALL_RUN = members("db-0@a1", "db-1@b1", "db-2@c1");

    private static ClusterView members(String... pods) {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                .db(pods)
                .view();
    }

    private static Actor bind(String pod, String node) {
        return (state, old) ->
                state.bind(pod, node, Guard.await(state.guard(0).bind(old, "ns", pod, pod, node)));
    }

    /** Bindings that wait in one instance together, each as {@code pod@node}. */
    private static Actor bindTogether(String... bindings) {
        return (state, old) -> {
            List<Runnable> turns = new ArrayList<>();
            Guard guard = state.guard(0, turns::add);
            Map<String[], CompletableFuture<Verdict>> verdicts = new LinkedHashMap<>();
            for (String binding : bindings) {
                String[] parts = binding.split("@", -1);
                verdicts.put(parts, guard.bind(old, "ns", parts[0], parts[0], parts[1]));
            }
            turns.forEach(Runnable::run);
            for (var each : verdicts.entrySet()) {
                state.bind(each.getKey()[0], each.getKey()[1], Guard.await(each.getValue()));
            }
        };
    }

    /** Evictions that wait in one instance together. */
    private static Actor evict(String... pods) {
        return (state, old) -> {
            List<Runnable> turns = new ArrayList<>();
            Guard guard = state.guard(0, turns::add);
            Map<String, CompletableFuture<Verdict>> verdicts = new LinkedHashMap<>();
            for (String pod : pods) {
                verdicts.put(pod, guard.evict(old, "ns", pod, "", false));
            }
            turns.forEach(Runnable::run);
            for (var each : verdicts.entrySet()) {
                if (Guard.await(each.getValue()) instanceof Verdict.Allowed) {
                    state.remake(each.getKey(), each.getKey());
                }
            }
        };
    }

    /** Nobody asks before somebody deletes a pod. */
    private static Actor delete(String pod) {
        return (state, _) -> state.remake(pod, pod);
    }

    /** No zone has two members, and of three that ran two still do. */
    private static void check(SharedState state, ClusterView old) {
        List<String> zones = zones(state.view());
        assertThat(zones).doesNotHaveDuplicates();
        assertThat(zones).hasSizeGreaterThanOrEqualTo(zones(old).size() - 1);
    }

    private static List<String> zones(ClusterView view) {
        List<String> zones = new ArrayList<>();
        view.forEachPod(pod -> pod.node().ifPresent(node -> zones.add(node.substring(0, 1))));
        return zones;
    }

    private static void explore(Story.States states, ClusterView old, Actor... actors) {
        Story.explore(states, old, GuardModelTest::check, actors);
    }

    private static void assertFound(Story.States wrong, ClusterView old, Actor... actors) {
        Story.assertFound(() -> explore(wrong, old, actors));
    }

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
                        assertThat(state.evict(old, "db-1", 0)).isInstanceOf(Verdict.Refused.class);
        explore(
                SharedState::new,
                members("db-0", "db-1@b1", "db-2@c1"),
                bind("db-0", "a1"),
                refused);
    }

    @Test
    void bindingsThatShareAWriteCountForEachOtherAndForOtherInstances() {
        ClusterView allWait = members("db-0", "db-1", "db-2");
        explore(SharedState::new, allWait, bindTogether("db-0@a1", "db-1@a1"), bind("db-2", "a1"));
        explore(SharedState::new, allWait, bindTogether("db-0@a1", "db-1@b1"), bind("db-2", "a1"));
        explore(SharedState::new, TWO_WAIT, bindTogether("db-0@a1", "db-0@b1"), bind("db-1", "a1"));
    }

    @Test
    void evictionsThatShareAWriteCountForEachOtherAndForOtherInstances() {
        explore(SharedState::new, ALL_RUN, evict("db-0", "db-1"), evict("db-2"));
    }

    @Test
    void aLateBindingOfAPodThatWasReplacedDoesNotHideItsSuccessor() {
        Actor successor =
                (state, old) -> {
                    state.remake("db-0", "db-0");
                    state.bind(
                            "db-0",
                            "b1",
                            Guard.await(state.guard(0).bind(old, "ns", "db-0", "db-0'", "b1")));
                };
        explore(SharedState::new, TWO_WAIT, bind("db-0", "a1"), successor, bind("db-1", "b1"));
    }

    @Test
    void theModelFailsIfWritesIgnoreTheLedgersVersion() {
        Story.States wrong =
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

    @Test
    void theModelFailsIfASharedWriteOmitsACall() {
        Story.States wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            void store(Ledger ledger) {
                                Map<String, Ledger.Entry> members = new HashMap<>(ledger.members());
                                if (members.size() - stored("p").members().size() > 1) {
                                    members.remove("db-0");
                                }
                                super.store(new Ledger("ns", "p", "", members, Map.of()));
                            }
                        };
        assertFound(
                wrong,
                members("db-0", "db-1", "db-2"),
                bindTogether("db-0@a1", "db-1@b1"),
                bind("db-2", "a1"));
    }

    @Test
    void aViewThatLacksAMemberLearnsOfItFromTheLedger() {
        explore(SharedState::new, TWO_WAIT, bind("db-0", "a1"), unaware());
    }

    /** Binds db-1 in zone a, and has not seen db-0. */
    private static Actor unaware() {
        return (state, old) ->
                bind("db-1", "a1").act(state, old.apply(new Change.PodGone("ns", "db-0")));
    }

    @Test
    void theModelFailsIfUnseenPodsCountAsDeleted() {
        Story.States wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            public Optional<CurrentPod> pod(String namespace, String name)
                                    throws IOException {
                                return stored("p").members().containsKey(name)
                                        ? Optional.empty()
                                        : super.pod(namespace, name);
                            }
                        };
        assertFound(wrong, TWO_WAIT, bind("db-0", "a1"), unaware());
    }

    @Test
    void theModelFailsIfAnEarlierBindingIsNotCancelled() {
        assertFound(
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            public Optional<CurrentPod> touch(
                                    CurrentPod pod, String key, String value) {
                                return Optional.of(pod);
                            }
                        },
                TWO_WAIT,
                bind("db-0", "a1"),
                bind("db-0", "b1"),
                bind("db-1", "a1"));
    }
}
