package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.Story.Actor;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.AccessModes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The choice of a volume's place, in every order of the steps, and in single stories. */
@Tag("slow")
class VolumeChoiceTest {
    private static final ClusterView THREE = three().view();

    /**
     * A StatefulSet's three members wait with unbound claims. Each node has a free local volume of
     * its name.
     */
    private static SmallCluster three() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "c1")
                        .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .db("db-0", "db-1", "db-2");
        PodState template =
                PodState.pending("ns", StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = SmallCluster.DB;
                            pod.claims =
                                    List.of(
                                            new PodState.Mount(
                                                    "data", "data-" + StatefulSetState.POD));
                        });
        cluster.put(new Change.StatefulSetPut(SmallCluster.statefulSet("ns", "db", 3, template)));
        Stream.of("db-0", "db-1", "db-2").forEach(pod -> claim(cluster, pod, "data-" + pod));
        Stream.of("a1", "a2", "b1", "c1")
                .forEach(node ->
                        cluster.put(
                                new Change.VolumePut(
                                        new VolumeState(
                                                node,
                                                NodeAffinity.only(node),
                                                new Copies.FromAffinity(),
                                                "local"))));
        return cluster;
    }

    private static void claim(SmallCluster cluster, String pod, String name) {
        cluster.put(new Change.ClaimPut(unbound(name, name))).mount(pod, name);
    }

    private static ClaimState unbound(String name, String uid) {
        return new ClaimState(
                "ns",
                name,
                uid,
                SmallCluster.DB,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                0,
                AccessModes.ONE_NODE,
                false,
                ClaimState.Request.UNKNOWN);
    }

    private static Verdict ask(
            SharedState state,
            ClusterView view,
            String claim,
            VolumeChoice.Target target,
            int second)
            throws IOException {
        return Guard.await(state.guard(second).choose(view, state.choice(claim, target)));
    }

    private static Verdict ask(SharedState state, ClusterView view, String claim, String node)
            throws IOException {
        return ask(state, view, claim, new VolumeChoice.OfNode(node), 0);
    }

    private static Actor choose(String pod, VolumeChoice.Target target) {
        return (state, old) -> {
            VolumeChoice choice = state.choice("data-" + pod, target);
            // kube-scheduler does not choose twice.
            if (!requireNonNull(state.view().claim("ns", choice.claim())).hasPlace()) {
                state.write(choice, Guard.await(state.guard(0).choose(old, choice)));
            }
        };
    }

    private static Actor provision(String pod, String node) {
        return choose(pod, new VolumeChoice.OfNode(node));
    }

    private static Actor reserve(String pod, String volume) {
        return choose(pod, new VolumeChoice.OfVolume(volume));
    }

    private static void noZoneHasTwo(SharedState state, ClusterView old) {
        assertThat(state.places().stream().map(place -> place.substring(0, 1)))
                .doesNotHaveDuplicates();
    }

    private static void explore(Story.States states, Actor... actors) {
        Story.explore(states, THREE, VolumeChoiceTest::noZoneHasTwo, actors);
    }

    @Test
    void twoVolumesAreNeverMadeOrReservedInOneZone() {
        explore(SharedState::new, provision("db-0", "a1"), provision("db-1", "a2"));
        explore(SharedState::new, reserve("db-0", "a1"), reserve("db-1", "a2"));
        explore(SharedState::new, reserve("db-0", "a1"), provision("db-1", "a2"));
    }

    @Test
    void aChoiceThatComesLateFindsThatItWasCancelled() {
        explore(
                SharedState::new,
                provision("db-0", "a1"),
                provision("db-0", "b1"),
                provision("db-1", "a2"));
        explore(
                SharedState::new,
                reserve("db-0", "a1"),
                reserve("db-0", "b1"),
                reserve("db-1", "a2"));
    }

    @Test
    void aClaimKeepsItsZoneAfterItsPodIsDeleted() {
        explore(
                SharedState::new,
                provision("db-0", "a1"),
                (state, _) -> state.delete("db-0"),
                (state, _) -> provision("db-1", "a2").act(state, state.view()));
        explore(
                SharedState::new,
                provision("db-0", "a1"),
                (state, _) -> state.remake("db-0", "db-0"),
                provision("db-1", "a2"));
    }

    @Test
    void aProvisionerMayGiveUpAtAnyMoment() {
        Actor again =
                (state, old) -> {
                    state.withdraw("data-db-0");
                    provision("db-0", "a1").act(state, old);
                };
        explore(SharedState::new, provision("db-0", "a1"), again, provision("db-1", "a2"));
    }

    @Test
    void aMemberWithoutAVolumeIsNotBoundWhereAnotherOnesIsMade() {
        ClusterView view = three().change("db-1", pod -> pod.claims = List.of()).view();
        Story.explore(
                SharedState::new,
                view,
                (state, _) ->
                        assertThat(
                                        state.places().size()
                                                + requireNonNull(state.view().pod("ns", "db-1"))
                                                        .node()
                                                        .stream()
                                                        .count())
                                .isLessThan(2),
                provision("db-0", "a1"),
                (state, old) ->
                        state.bind(
                                "db-1",
                                "a2",
                                Guard.await(state.guard(0).bind(old, "ns", "db-1", "db-1", "a2"))));
    }

    @Test
    void theModelFailsIfChoicesAreNotInTheLedger() {
        Story.States wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            void store(Ledger ledger) {
                                super.store(new Ledger("ns", "p", "", ledger.members(), Map.of()));
                            }
                        };
        Story.assertFound(() -> explore(wrong, provision("db-0", "a1"), provision("db-1", "a2")));
    }

    @Test
    void theModelFailsIfAnEntryLacksTheVersionOfItsClaim() {
        Story.States wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            void store(Ledger ledger) {
                                Map<String, Ledger.ClaimEntry> claims =
                                        new HashMap<>(ledger.claims());
                                claims.replaceAll((_, it) ->
                                        new Ledger.ClaimEntry(
                                                it.uid(),
                                                it.pod(),
                                                it.node(),
                                                it.volume(),
                                                "",
                                                it.letAt()));
                                super.store(new Ledger("ns", "p", "", ledger.members(), claims));
                            }
                        };
        Story.assertFound(() -> explore(wrong, provision("db-0", "a1"), provision("db-1", "a2")));
    }

    @Test
    void theModelFailsIfAReservedVolumeIsNotRead() {
        Story.States wrong =
                (steps, view) ->
                        new SharedState(steps, view) {
                            @Override
                            public Optional<CurrentVolume> volume(String name) throws IOException {
                                return super.volume(name)
                                        .map(volume -> new CurrentVolume("", volume.version()));
                            }
                        };
        Story.assertFound(() -> explore(wrong, reserve("db-0", "a1"), reserve("db-1", "a2")));
    }

    @Test
    void aWithdrawnChoiceFreesItsZoneAtOnce() throws IOException {
        SharedState state = new SharedState(THREE);
        provision("db-0", "a1").act(state, THREE);
        assertThat(ask(state, THREE, "data-db-1", "a2")).asString().contains("HF1007");

        state.withdraw("data-db-0");

        assertThat(ask(state, THREE, "data-db-1", "a2")).isInstanceOf(Verdict.Allowed.class);
        assertThat(state.stored("p").claims()).containsOnlyKeys("data-db-1");
    }

    @Test
    void aChoiceThatCameHoldsUntilItsClaimIsGone() throws IOException {
        SharedState state = new SharedState(THREE);
        provision("db-0", "a1").act(state, THREE);
        assertThat(ask(state, THREE, "data-db-1", new VolumeChoice.OfNode("a2"), 86_400))
                .isInstanceOf(Verdict.Refused.class);

        state.put(unbound("data-db-0", "made-anew"));

        assertThat(ask(state, THREE, "data-db-1", new VolumeChoice.OfNode("a2"), 86_400))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void afterMaxWaitALesserNodeMustBeChosenTwice() throws IOException {
        long waiting = SharedState.NOW.minus(Duration.ofDays(1)).getEpochSecond();
        ClusterView view = three().change("db-1", pod -> pod.created = waiting).view();
        SharedState state = new SharedState(view);
        provision("db-0", "a1").act(state, view);
        VolumeChoice.Target lesser = new VolumeChoice.OfNode("a2");

        assertThat(ask(state, state.view(), "data-db-1", lesser, 11))
                .isInstanceOf(Verdict.Refused.class);
        assertThat(ask(state, state.view(), "data-db-1", lesser, 12))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aChoiceThatNeverCameHoldsItsZoneForTwoMinutesOnly() throws IOException {
        SharedState state = new SharedState(THREE);
        assertThat(ask(state, THREE, "data-db-0", "a1")).isInstanceOf(Verdict.Allowed.class);

        assertThat(ask(state, THREE, "data-db-1", new VolumeChoice.OfNode("a2"), 119))
                .isInstanceOf(Verdict.Refused.class);
        assertThat(ask(state, THREE, "data-db-1", new VolumeChoice.OfNode("a2"), 121))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aClaimWhoseChoiceNeverCameGetsAnotherNodeAtTheSecondTry() throws IOException {
        SharedState state = new SharedState(THREE);
        assertThat(ask(state, THREE, "data-db-0", "a1")).isInstanceOf(Verdict.Allowed.class);

        assertThat(ask(state, THREE, "data-db-0", "b1")).isInstanceOf(Verdict.Busy.class);
        assertThat(ask(state, THREE, "data-db-0", "b1")).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void allClaimsOfAPodGoToTheNodeOfTheFirst() throws IOException {
        SmallCluster cluster = three();
        claim(cluster, "db-0", "wal-db-0");
        SharedState state = new SharedState(cluster.view());
        provision("db-0", "a1").act(state, cluster.view());

        assertThat(ask(state, cluster.view(), "wal-db-0", "b1")).asString().contains("HF1003");
        assertThat(ask(state, cluster.view(), "wal-db-0", "a1"))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void ofTwoMembersThatAreNominatedForOneZoneTheFirstGetsIt() throws IOException {
        ClusterView view =
                three().change("db-0", pod -> pod.reservedNode = Optional.of("a1"))
                        .change("db-1", pod -> pod.reservedNode = Optional.of("a2"))
                        .view();
        SharedState state = new SharedState(view);

        assertThat(ask(state, view, "data-db-0", "a1")).isInstanceOf(Verdict.Allowed.class);
        assertThat(ask(state, view, "data-db-1", "a2")).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void noVolumeIsMadeForAPodThatIsGone() throws IOException {
        SharedState state = new SharedState(THREE);
        state.delete("db-0");

        for (ClusterView view :
                List.of(
                        THREE,
                        state.view(),
                        state.view().apply(new Change.StatefulSetGone("ns", "db")))) {
            assertThat(ask(state, view, "data-db-0", "a1"))
                    .asString()
                    .contains("HF3002: no pod waits for PVC data-db-0");
        }
    }

    @Test
    void aPodThatNoWatchHasShownIsFoundAndJudged() throws IOException {
        SharedState state = new SharedState(THREE);
        provision("db-0", "a1").act(state, THREE);
        ClusterView behind =
                THREE.apply(new Change.StatefulSetGone("ns", "db"))
                        .apply(new Change.PodGone("ns", "db-0"))
                        .apply(new Change.PodGone("ns", "db-1"));

        assertThat(ask(state, behind, "data-db-1", "a2")).asString().contains("HF1007");
        assertThat(ask(state, behind, "data-db-1", "b1")).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aRecentChoiceWithoutAMemberDelaysOtherChoices() throws IOException {
        ClusterView view = THREE.apply(new Change.StatefulSetGone("ns", "db"));
        SharedState state = new SharedState(view);
        provision("db-0", "a1").act(state, view);
        state.delete("db-0");

        assertThat(ask(state, state.view(), "data-db-1", "b1"))
                .asString()
                .contains("HF3002: PVC data-db-0 got a node");
        assertThat(ask(state, state.view(), "data-db-1", new VolumeChoice.OfNode("b1"), 121))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void theClaimOfAnotherPodIsLeftAlone() throws IOException {
        SmallCluster cluster =
                three().pod("web", Optional.empty(), Map.of("app", "web"), List.of());
        claim(cluster, "web", "cache");
        SharedState state = new SharedState(cluster.view());

        assertThat(ask(state, cluster.view(), "cache", "a1")).isInstanceOf(Verdict.NotAsked.class);
        assertThat(state.calls).isEmpty();
    }

    @Test
    void nobodyOfAGroupIsPlacedWhileAnotherOnesNodeIsNotKnown() throws IOException {
        SharedState state = new SharedState(THREE);
        provision("db-0", "a1").act(state, THREE);

        assertThat(ask(state, THREE.apply(new Change.NodeGone("a1")), "data-db-1", "a2"))
                .asString()
                .contains("HF1012: another member was just placed on node a1");
    }

    @Test
    void aChoiceOfAnOutdatedVolumeLeavesTheEntryOfALiveOneAlone() throws IOException {
        SharedState state = new SharedState(THREE);
        assertThat(ask(state, THREE, "data-db-0", new VolumeChoice.OfVolume("a1"), 0))
                .isInstanceOf(Verdict.Allowed.class);
        VolumeChoice outdated =
                new VolumeChoice(
                        "ns", "data-db-0", "data-db-0", new VolumeChoice.OfVolume("a1"), "0");

        assertThat(Guard.await(state.guard(0).choose(THREE, outdated)))
                .isInstanceOf(Verdict.Busy.class);
        assertThat(ask(state, THREE, "data-db-1", "a2")).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void anOperatorsTerminatingMemberKeepsTheZoneOfItsDisk() throws IOException {
        ClusterView view =
                three().put(new Change.StatefulSetGone("ns", "db"))
                        .db("db-0@a1", "db-1@b1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "b")
                        .change(
                                "db-0",
                                pod -> {
                                    pod.owner = Optional.empty();
                                    pod.terminating = true;
                                })
                        .view();
        SharedState state = new SharedState(view);

        assertThat(ask(state, view, "data-db-2", "a2")).isInstanceOf(Verdict.Refused.class);
        assertThat(ask(state, view, "data-db-2", "c1")).isInstanceOf(Verdict.Allowed.class);
    }
}
