package dev.holdfast.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.move.StayReason.Cause;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodMounts;
import dev.holdfast.view.pod.PodResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MovesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String ZONE = "survive: [{lose: {zone: 1}}]";
    private static final String THREE = "replication: {factor: 3}, " + ZONE;

    private final SmallCluster cluster =
            new SmallCluster().nodes("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3");

    private void policy(String role) {
        cluster.policy(
                "p",
                "{enforcement: Enforce, moveBack: {}, selector: {matchLabels: {app: db}}, roles: [{name: db, %s}]}"
                        .formatted(role));
    }

    /** Members db-0, db-1 and so on, without volumes. */
    private void bare(String... nodes) {
        for (int i = 0; i < nodes.length; i++) {
            cluster.db("db-" + i + "@" + nodes[i]);
        }
    }

    /** The same with volumes that every node can attach. */
    private void members(String... nodes) {
        bare(nodes);
        for (int i = 0; i < nodes.length; i++) {
            cluster.volume("db-" + i, NodeAffinity.ANYWHERE, new Copies.Elsewhere("a filer"));
        }
    }

    private void each(Consumer<PodState.Fields> change) {
        cluster.view().pods("ns").forEach(pod -> cluster.change(pod.name(), change));
    }

    private void label(String pod, String key, String value) {
        cluster.change(pod, fields -> fields.labels = Map.of("app", "db", key, value));
    }

    private Moves moves() {
        return new Moves(cluster.view().at(NOW), cluster.members("p"), (_, _) -> true, NOW);
    }

    private Move move() {
        return (Move) moves().next().orElseThrow();
    }

    private Cause cause() {
        return ((StayReason) moves().next().orElseThrow()).cause();
    }

    /** Makes moves until there is none, each to the node that is liked least. */
    private List<String> moveAll() {
        List<String> moved = new ArrayList<>();
        while (moves().next().orElse(null) instanceof Move move && moved.size() < 20) {
            cluster.change(move.pod().name(), pod -> pod.node = Optional.of(move.to().getLast()));
            moved.add(move.pod().name());
        }
        return moved;
    }

    private boolean holds() {
        return Survival.goals(cluster.view(), cluster.members("p"), 0).stream()
                .allMatch(goal -> goal.result() == Result.HOLD);
    }

    @Test
    void aMemberOfTheCrowdedZoneMovesToTheEmptyOne() {
        members("c1", "b1", "b2");
        policy(THREE);

        assertThat(move().pod().name()).isEqualTo("db-2");
        assertThat(move().to()).containsExactly("a1", "a2", "a3");
        assertThat(((StayReason) moves().of(cluster.pod("db-0"))).cause()).isEqualTo(Cause.NO_GAIN);
    }

    @Test
    void nobodyMovesWhileTheGoalsHold() {
        members("a1", "b1", "b2", "c1", "c2");
        policy("replication: {factor: 5}, " + ZONE);

        assertThat(moves().next()).isEmpty();
    }

    @Test
    void nobodyMovesWhereNoPlacementComesNearer() {
        members("b1", "b2", "b3", "b1", "b2", "c1", "c2", "c3", "c1");
        policy(THREE);

        assertThat(moves().next()).isEmpty();
    }

    @Test
    void movesGoOnWhereTheFirstLeavesTheMarginAsItIs() {
        members("b1", "b2", "b3", "c1", "c2", "c3");
        policy("replication: {factor: 6}, " + ZONE);

        assertThat(moveAll()).containsExactly("db-5", "db-2");
        assertThat(holds()).isTrue();
    }

    @Test
    void withoutMoveBackSuchAMemberMayReturnAndSoStays() {
        members("b1", "b2", "b3", "c1", "c2", "c3");
        cluster.enforce("replication: {factor: 6}, " + ZONE);

        assertThat(cause()).isEqualTo(Cause.MAY_NOT_GAIN);
    }

    @Test
    void eachShardGetsItsMove() {
        members("b1", "b2", "c1", "b3", "c2", "c3");
        for (int i = 0; i < 6; i++) {
            label("db-" + i, "shard", "s" + i / 3);
        }
        policy("replication: {by: Labels, labels: [shard], factor: 3}, " + ZONE);

        assertThat(moveAll()).containsExactly("db-5", "db-1");
        assertThat(holds()).isTrue();
    }

    @Test
    void noMoveBreaksAnotherGoal() {
        cluster.change(node -> node.notReady(1), "a2", "a3");
        members("a1", "b1", "b2", "b3", "c1");
        policy("replication: {factor: 5}, survive: [{lose: {zone: 1}}, {lose: {node: 2}}]");

        assertThat(moves().better(cluster.pod("db-1"))).containsExactly("c2", "c3");
    }

    @Test
    void aZonalVolumeCannotFollow() {
        bare("b1", "b2", "c1");
        cluster.zonal("db-0", "b").zonal("db-1", "b").zonal("db-2", "c");
        policy(THREE);

        assertThat(((StayReason) moves().next().orElseThrow()).text())
                .isEqualTo("db-1 has a volume that cannot follow it to a1, a2, a3");
    }

    @Test
    void aVolumeWhoseCopiesAreAllInTheOldZoneCannotFollow() {
        bare("b1", "b2", "c1");
        cluster.replicated("db-0", Amount.Word.Any, "b1", "b3")
                .zonal("db-1", "b")
                .zonal("db-2", "c");
        policy(THREE);

        assertThat(cause()).isEqualTo(Cause.VOLUME_CANNOT_FOLLOW);
    }

    @Test
    void aClaimThatGoesWithThePodKeepsTheMember() {
        members("b1", "b2", "c1");
        cluster.ephemeral("db-0").ephemeral("db-1");
        policy(THREE);

        assertThat(cause()).isEqualTo(Cause.DELETES_DATA);
    }

    @Test
    void anEmptyDirOrAHostPathKeepsTheMember() {
        bare("b1", "b2", "c1");
        policy(THREE);
        for (boolean onNode : List.of(true, false)) {
            each(pod ->
                    pod.needs =
                            new PodNeeds(
                                    Map.of(),
                                    List.of(),
                                    List.of(),
                                    false,
                                    List.of(),
                                    onNode
                                            ? List.of(
                                                    new HostPathVolume(
                                                            "/srv/db", "data", true, List.of()))
                                            : List.of(),
                                    !onNode,
                                    PodMounts.NONE,
                                    PodNeeds.NONE.priority(),
                                    List.of(),
                                    Set.of(),
                                    PodResources.NONE));

            assertThat(cause()).isEqualTo(Cause.DELETES_DATA);
        }
    }

    @Test
    void aMemberWithoutAnyVolumeMovesOnlyIfTheOthersHaveEveryWrite() {
        bare("b1", "b2", "b3");
        policy(THREE);
        assertThat(move().pod().name()).isEqualTo("db-2");

        policy(THREE + ", quorum: {read: One, write: One}");
        assertThat(cause()).isEqualTo(Cause.DELETES_DATA);
    }

    private void report(String group) {
        cluster.report(
                "r",
                """
                {observedAt: "%s", groups: [{name: g, members: [db-0, db-1, db-2], quorum: 2, %s}], members: [
                  {pod: db-0, uid: db-0, current: true, leader: true},
                  {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}]}
                """
                        .formatted(NOW, group));
    }

    @Test
    void aFollowerGoesBeforeTheLeader() {
        members("b1", "b2", "c1");
        policy(THREE);
        report("inMemory: false");

        assertThat(move().pod().name()).isEqualTo("db-1");
    }

    @Test
    void dataInMemoryKeepsTheMember() {
        members("b1", "b2", "c1");
        policy(THREE);
        report("inMemory: true");

        assertThat(cause()).isEqualTo(Cause.DELETES_DATA);
    }

    @Test
    void aMemberWithDataStaysInTheRackOfItsNode() {
        members("b1", "b2", "c1");
        policy("replication: {factor: 3, rack: {domain: zone}}, " + ZONE);

        assertThat(cause()).isEqualTo(Cause.CHANGES_RACK);
    }

    @Test
    void aRackLabelThatCopiesTheZoneWouldChange() {
        members("b1", "b2", "c1");
        each(pod ->
                pod.labels = Map.of("app", "db", "rack", pod.node.orElseThrow().substring(0, 1)));
        policy("replication: {factor: 3, rack: {label: rack}}, " + ZONE);

        assertThat(cause()).isEqualTo(Cause.CHANGES_RACK);
    }

    @Test
    void aRackWithALabelOfItsOwnMovesAsAWhole() {
        members("b1", "b2", "b3", "b1", "c1", "c2");
        for (int i = 0; i < 6; i++) {
            label("db-" + i, "rack", "r" + i / 2);
        }
        policy("replication: {factor: 3, rack: {label: rack}}, " + ZONE);

        assertThat(moveAll()).containsExactly("db-3", "db-2");
        assertThat(holds()).isTrue();
    }

    @Test
    void noMoveCausesAnOutage() {
        members("b1", "b2");
        policy(
                "replication: {factor: 2}, quorum: {read: One, write: All}, survive: [{lose: {zone: 1}, keep: [Read]}]");

        assertThat(cause()).isEqualTo(Cause.OUTAGE);
    }

    @Test
    void noMoveLosesTheQuorum() {
        members("b1", "b2", "c1");
        policy(THREE + ", disruption: {settle: 1m}");
        each(pod -> pod.readySince = NOW.getEpochSecond() - 30);

        assertThat(cause()).isEqualTo(Cause.EVICTION_REFUSED);
    }

    @Test
    void theBetterNodesMustTakeThePod() {
        members("b1", "b2", "c1");
        policy(THREE);
        cluster.change(NodeState::cordoned, "a1")
                .taint("node.kubernetes.io/memory-pressure", "NoSchedule", "a2");
        assertThat(move().to()).containsExactly("a3");

        Moves full = new Moves(cluster.view(), cluster.members("p"), (_, _) -> false, NOW);
        assertThat(((StayReason) full.next().orElseThrow()).cause()).isEqualTo(Cause.NO_ROOM);
    }

    @Test
    void aReturnThatGainsNothingIsJudgedByItsOtherObstacles() {
        bare("a1", "b1", "c1");
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");
        policy(THREE);

        assertThat(moves().obstacle(cluster.pod("db-0"), List.of("a2"))).isEmpty();
        assertThat(moves().obstacle(cluster.pod("db-0"), List.of("b2")).map(StayReason::cause))
                .contains(Cause.VOLUME_CANNOT_FOLLOW);
    }

    @Test
    void onlyAPodThatIsMadeAnewAndPlacedByHoldfastMoves() {
        members("b1", "b2", "c1");
        cluster.policy(
                "p",
                "{moveBack: {}, selector: {matchLabels: {app: db}}, roles: [{%s}]}"
                        .formatted(THREE));
        assertThat(cause()).isEqualTo(Cause.NOT_ENFORCED);

        policy(THREE);
        each(pod ->
                pod.needs = new PodNeeds(Map.of(), List.of(), List.of("its host ports"), false));
        assertThat(cause()).isEqualTo(Cause.NOT_MODELLED);

        each(pod -> pod.scheduler = "volcano");
        assertThat(cause()).isEqualTo(Cause.NOT_ENFORCED);

        each(pod -> pod.owner = Optional.empty());
        assertThat(cause()).isEqualTo(Cause.NO_CONTROLLER);
    }

    @Test
    void lintWarnsThatNothingMovesUnderWarn() {
        members("a1", "b1", "c1");
        policy(THREE);
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("p"))).isEmpty();

        cluster.policy(
                "p",
                "{moveBack: {}, selector: {matchLabels: {app: db}}, roles: [{%s}]}"
                        .formatted(THREE));
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("p")))
                .singleElement()
                .asString()
                .contains("HF7015");
    }

    @Test
    void anEmptyDirWithTheDataKeepsAMemberThatHasAClaimForBackups() {
        bare("b1", "b2", "c1");
        cluster.volume("db-0", NodeAffinity.ANYWHERE, new Copies.Elsewhere("a filer"))
                .mount("db-1", "data-db-0");
        each(pod ->
                pod.claims =
                        pod.claims.stream()
                                .map(its -> new PodState.Mount("backups", its.claim()))
                                .toList());
        policy(THREE);
        each(pod ->
                pod.needs =
                        pod.needs.with(
                                new PodMounts(
                                        Set.of("work"),
                                        List.of(
                                                new PodMounts.Mount(
                                                        "work", "/var/lib/db/data", "")))));
        assertThat(cause()).isEqualTo(Cause.DELETES_DATA);

        each(pod ->
                pod.needs =
                        pod.needs.with(
                                new PodMounts(
                                        Set.of("work"),
                                        List.of(new PodMounts.Mount("work", "/tmp", "")))));
        assertThat(move().pod().name()).isEqualTo("db-1");
    }

    @Test
    void membersAreNotPiledUpInAZoneWhoseLossTakesAllCopiesAlready() {
        members("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3");
        policy("replication: {by: Any, factor: 3}, " + ZONE);

        assertThat(moves().next()).isEmpty();
    }

    @Test
    void membersAreNotPiledUpInOneOfTwoRacks() {
        cluster.change(node -> node.notReady(1), "a1", "a2", "a3");
        bare("b1", "b2", "b3", "b1", "c1", "c2");
        policy("replication: {by: Any, factor: 3, rack: {domain: zone}}, " + ZONE);

        assertThat(moves().next()).isEmpty();
    }

    @Test
    void aMemberStaysWhileAnotherPodUsesItsVolume() {
        bare("c1", "b1", "b2");
        cluster.replicated("db-1", Amount.Word.One, "a1", "b1", "c1");
        policy(THREE);
        assertThat(moves().of(cluster.pod("db-1"))).isInstanceOf(Move.class);

        cluster.pod("backup", Optional.of("b1"), Map.of(), List.of("data-db-1"));

        assertThat(((StayReason) moves().of(cluster.pod("db-1"))).cause())
                .isEqualTo(Cause.VOLUME_IN_USE);
    }
}
