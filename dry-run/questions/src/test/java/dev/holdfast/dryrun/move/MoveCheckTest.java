package dev.holdfast.dryrun.move;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.move.check.ParkCheck;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.storage.AccessModes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What move and park would do to db-0, which shares zone a with db-1. */
final class MoveCheckTest {
    private static final String GOAL = "survive: [{lose: {zone: 1}}]";
    private static final String THREE = "replication: {factor: 3}, " + GOAL;
    private static final String ALONE = THREE + ", quorum: {read: One, write: One}";
    private static final String NO_RESYNC =
            "The database is not known to copy the older data to its new volumes, so only other members may have that. Some databases need a step of their own for an empty member: see the manual of yours.";

    private final SmallCluster cluster =
            new SmallCluster("db")
                    .nodes("a1", "a2", "a3", "b1", "c1")
                    .db("db-0@a1", "db-1@a2", "db-2@b1")
                    .storageClass("disks", false, "a", "b", "c")
                    .claimingOwner(true, "disks")
                    .enforce(THREE);

    private SmallCluster zonal() {
        return cluster.zonal("db-0", "a").zonal("db-1", "a").zonal("db-2", "b");
    }

    private SmallCluster local() {
        return cluster.local("db-0", "a1").local("db-1", "a2").local("db-2", "b1");
    }

    private MoveDecision move(String pod) {
        return new MoveCheck(
                        cluster.view(), new NodeFit(cluster.view()), DisruptionBudgets.NONE, NOW)
                .of(cluster.pod(pod));
    }

    private MoveDecision park(String pod) {
        return ParkCheck.of(cluster.view(), DisruptionBudgets.NONE, cluster.pod(pod), NOW);
    }

    private static Go go(MoveDecision decision, Way way) {
        assertThat(decision).isInstanceOf(Go.class);
        assertThat(((Go) decision).way()).isEqualTo(way);
        return (Go) decision;
    }

    private static String refused(MoveDecision decision, Cause cause) {
        assertThat(decision).isInstanceOf(Refused.class);
        assertThat(((Refused) decision).cause()).as(decision.toString()).isEqualTo(cause);
        return decision.toString();
    }

    private void pending(String name) {
        cluster.put(new Change.PodPut(cluster.pod(name).madeAnew()));
    }

    private void parked(String name) {
        pending(name);
        cluster.change(name, pod -> pod.labels = Map.of("app", "db", WellKnown.PARKED, "true"));
        cluster.put(
                new Change.StatefulSetPut(
                        requireNonNull(cluster.view().owner("db", "db"))
                                .parking(Role.Members.of(name.substring(3)))));
    }

    private void report(Instant observed, String group, String first, String second) {
        cluster.report(
                "r",
                """
                {observedAt: '%s', groups: [{name: g, %s}], members: [{pod: db-0, uid: db-0, %s},
                 {pod: db-1, uid: db-1, %s}, {pod: db-2, uid: db-2, current: true}]}
                """
                        .formatted(observed, group, first, second));
    }

    private Suggestion advice() {
        return Examples.advice(cluster).goals().getFirst().suggestions().getFirst();
    }

    @Test
    void aMemberWhoseDataFollowsIsEvicted() {
        cluster.enforce(THREE + ", volume: {copies: 0}").claimingOwner(false, "disks");

        Go go = go(move("db-0"), Way.EVICT);

        assertThat(go.to()).containsExactly("c1");
        assertThat(go.deletesData()).isFalse();
    }

    @Test
    void aZonalDiskIsDeletedAndTheAdviceNamesTheCommand() {
        zonal();

        Go go = go(move("db-0"), Way.PARK_AND_EMPTY);

        assertThat(go.claims()).extracting(ClaimState::name).containsExactly("data-db-0");
        assertThat(go.to()).containsExactly("c1");
        assertThat(advice().commands()).containsExactly("holdfast move db/db-0");
    }

    @Test
    void aClaimThatIsNotOfATemplateStays() {
        zonal().claim("backups", Map.of(), Optional.empty()).mount("db-0", "backups");

        assertThat(go(move("db-0"), Way.PARK_AND_EMPTY).claims())
                .extracting(ClaimState::name)
                .containsExactly("data-db-0");
    }

    @Test
    void aClaimThatAnotherPodUsesIsNotDeleted() {
        zonal().pod("backup", "a1", Map.of()).mount("backup", "data-db-0");

        assertThat(refused(move("db-0"), Cause.OWNER)).contains("also used by backup");
    }

    @Test
    void dataThatGoesWithThePodIsAskedAbout() {
        zonal().ephemeral("db-0");

        assertThat(go(park("db-0"), Way.PARK).deletesData()).isTrue();
        assertThat(go(park("db-1"), Way.PARK).deletesData()).isFalse();
    }

    @Test
    void aMemberThatIsWellPlacedStays() {
        zonal();

        refused(move("db-2"), Cause.NO_BETTER_PLACE);
    }

    @Test
    void nothingIsDeletedWhileAnotherMemberIsDownOrSettles() {
        zonal().change("db-2", pod -> pod.ready = false);
        assertThat(move("db-0")).isInstanceOf(Refused.class);
        assertThat(refused(park("db-0"), Cause.MAY_NOT_GO)).contains("HF4001");

        cluster.enforce(THREE + ", disruption: {settle: 5m}")
                .change("db-0", pod -> pod.readySince = 1)
                .change("db-1", pod -> pod.readySince = 1)
                .change(
                        "db-2",
                        pod -> {
                            pod.ready = true;
                            pod.readySince = NOW.getEpochSecond();
                        });
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("db-2 has settled");
    }

    @Test
    void nothingIsDeletedWithoutRoomInTheBetterZone() {
        zonal().change(NodeState::cordoned, "c1");

        assertThat(refused(move("db-0"), Cause.NO_ROOM)).contains("kubectl uncordon c1");
    }

    @Test
    void nothingIsDeletedWhereHoldfastDoesNotChooseTheNextPlace() {
        zonal().storageClass("disks", true, "a", "b", "c");
        assertThat(refused(move("db-0"), Cause.UNSTEERED)).contains("WaitForFirstConsumer");

        cluster.storageClass("disks", false, "a", "b", "c")
                .policy(
                        "p",
                        "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(THREE));
        assertThat(refused(move("db-0"), Cause.UNSTEERED)).contains("enforcement: Enforce");
        assertThat(advice().commands()).isEmpty();
        go(park("db-0"), Way.PARK);
    }

    @Test
    void theOnlyCopyIsNeverDeleted() {
        local().enforce("replication: {factor: 1}, " + GOAL).put(new Change.NodeGone("a1"));
        pending("db-0");

        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("known to have its data");
    }

    @Test
    void aGuessDeletesNothing() {
        local().enforce(THREE + ", uncertain: {as: BestCase, because: guessed}")
                .change(NodeState::cordoned, "a1");

        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("unknown=true", "guessed");
    }

    @Test
    void aMemberThatMayHaveAcknowledgedWritesAloneGoesOnlyIfOthersAreReportedCurrent() {
        local().enforce(ALONE).change(NodeState::cordoned, "a1");
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("newest writes");

        String group = "members: [db-0, db-1, db-2], read: 1, write: 1";
        report(
                NOW,
                group + ", behind: [db-1, db-2]",
                "current: true, leader: true",
                "current: true");
        refused(move("db-0"), Cause.CANNOT_REBUILD);

        report(NOW, group, "current: true, leader: true", "current: true");
        go(move("db-0"), Way.PARK_AND_EMPTY);
    }

    @Test
    void aStaleReportOrTheLastCurrentCopyDeletesNothing() {
        local().enforce(ALONE).change(NodeState::cordoned, "a1");
        String all = "members: [db-0, db-1, db-2], read: 1, write: 1";
        report(NOW.minusSeconds(600), all, "current: true", "current: true");
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("is stale");

        report(
                NOW,
                "members: [db-0, db-1], behind: [db-1], read: 1, write: 1",
                "current: true",
                "current: true");
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD)).contains("db-1 has caught up");
    }

    @Test
    void aParkedMemberIsJudgedWhereItsVolumeIsAlthoughTheReportHasItDown() {
        zonal();
        parked("db-0");
        report(NOW, "members: [db-0, db-1, db-2], quorum: 2", "current: false", "current: true");

        assertThat(go(move("db-0"), Way.PARK_AND_EMPTY).to()).containsExactly("c1");
    }

    @Test
    void aParkedMemberThatIsWellPlacedIsToBeUnparked() {
        zonal();
        parked("db-2");

        assertThat(refused(move("db-2"), Cause.NO_BETTER_PLACE))
                .contains("holdfast unpark db/db-2");
    }

    @Test
    void inOrderAMemberIsHeldOnlyForAMoveAndOnlyIfANodeWouldTakeItBack() {
        local().claimingOwner(false, "disks");

        refused(park("db-0"), Cause.OWNER);
        assertThat(go(move("db-0"), Way.PARK_AND_EMPTY).cautions())
                .anyMatch(caution -> caution.contains("recreates no pod after it"));
        assertThat(advice().commands()).containsExactly("holdfast move db/db-0");

        cluster.change(NodeState::cordoned, "a1");
        go(move("db-0"), Way.EVICT_AND_EMPTY);
    }

    @Test
    void aPendingMemberWhoseNodeIsGoneGetsNewClaims() {
        local().claimingOwner(false, "disks").put(new Change.NodeGone("a1"));
        pending("db-0");

        assertThat(go(move("db-0"), Way.EVICT_AND_EMPTY).to()).containsExactly("c1");
        assertThat(
                        Why.of(
                                        Databases.without(cluster.view()),
                                        cluster.pod("db-0"),
                                        Schedulers.State.UNWATCHED,
                                        NOW)
                                .lines()
                                .text())
                .contains("holdfast move db/db-0");
        assertThat(
                        Eviction.of(cluster.view(), cluster.pod("db-1"), PodAction.MOVE, NOW)
                                .reasons()
                                .getFirst()
                                .fixes())
                .anyMatch(fix -> fix.endsWith("holdfast move db/db-0"));
        assertThat(advice().commands()).containsExactly("holdfast move db/db-0");
    }

    @Test
    void aMemberOnANodeThatDoesNotAnswerWaitsForTheFence() {
        local().change(node -> node.notReady(1), "a1");

        assertThat(refused(move("db-0"), Cause.NOT_RUNNING)).contains("fence");
    }

    @Test
    void aPodThatNeverStartsOnItsOldDiskGetsANewOneAndOneThatStartsIsWaitedFor() {
        local().change(
                        "db-0",
                        pod -> {
                            pod.ready = false;
                            pod.past = PodState.Past.NEVER_READY;
                            pod.created = NOW.getEpochSecond() - 60;
                        });
        go(move("db-0"), Way.WAIT);

        cluster.change("db-0", pod -> pod.created = NOW.getEpochSecond() - 600);
        assertThat(cautions()).contains("may still recover");
    }

    @Test
    void aMemberOfAnOperatorOrWithoutAPolicyIsToldWhy() {
        zonal().change("db-0", pod -> pod.owner = Optional.of(new PodState.Owner("Cluster", "pg")));
        assertThat(refused(move("db-0"), Cause.OWNER)).contains("Cluster pg");

        cluster.put(new Change.PolicyGone("db", "p"));
        for (MoveDecision decision : List.of(move("db-1"), park("db-1"))) {
            refused(decision, Cause.NO_POLICY);
        }
    }

    private String cautions() {
        return String.join(" ", ((Go) move("db-0")).cautions());
    }

    @Test
    void noDataIsDeletedWhileAllOtherVolumesAreNewAndNoReportCallsOneCurrent() {
        zonal();
        List.of("db-1", "db-2").forEach(pod -> claimMade(pod, 86_000));

        assertThat(((Refused) move("db-0")).why())
                .singleElement()
                .asString()
                .contains("the volumes of db-1, db-2 are less than a day old");
        assertThat(
                        new MoveCheck(
                                        cluster.view(),
                                        new NodeFit(cluster.view()),
                                        DisruptionBudgets.NONE,
                                        NOW)
                                .ifOthersAreFilled(cluster.pod("db-0")))
                .isInstanceOf(Go.class);

        report(NOW, "members: [db-0, db-1, db-2], quorum: 2", "current: true", "current: true");

        assertThat(move("db-0")).isInstanceOf(Go.class);
    }

    private void claimMade(String pod, long secondsAgo) {
        String name = "data-" + pod;
        cluster.put(
                new Change.ClaimPut(
                        new ClaimState(
                                "db",
                                name,
                                name,
                                Map.of(),
                                Optional.of("pv-" + name),
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                NOW.getEpochSecond() - secondsAgo,
                                AccessModes.UNKNOWN,
                                false,
                                ClaimState.Request.UNKNOWN)));
    }

    @Test
    void aMemberThatMayStillResyncKeepsTheOtherDisksUnlessAReportTells() {
        zonal();
        List.of("db-0", "db-1", "db-2").forEach(pod -> claimMade(pod, 90_000));
        assertThat(cautions()).isEqualTo(NO_RESYNC);

        claimMade("db-2", 120);
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD))
                .contains("the volumes of db-2 are younger");

        report(NOW, "members: [db-0, db-1, db-2], quorum: 2", "current: true", "current: true");
        assertThat(cautions()).isEqualTo(NO_RESYNC);
    }

    @Test
    void aFencedDiskThatMayHaveTheNewestWritesIsNotDeletedInSilence() {
        local().change(node -> node.notReady(1), "a1")
                .taint("node.kubernetes.io/out-of-service", "NoExecute", "a1");
        pending("db-0");
        assertThat(cautions()).doesNotContain("writes");

        cluster.enforce(ALONE);
        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD))
                .contains("unknown=true", "newest writes");
    }

    @Test
    void anotherRackIsNamed() {
        zonal().enforce("replication: {factor: 3, rack: {domain: zone}}, " + GOAL);

        assertThat(cautions()).contains("another rack");
    }

    @Test
    void membersOutsideTheClusterProveNoDisk() {
        zonal().change(NodeState::cordoned, "a1", "a2", "a3")
                .enforce("replication: {factor: 5, external: 2}, " + GOAL);

        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD))
                .contains("unknown=true", "outside this cluster");
    }

    @Test
    void aClaimThatThePolicyDoesNotNameIsNotDeleted() {
        zonal().change(NodeState::cordoned, "a1", "a2", "a3")
                .enforce(THREE + ", volume: {claims: [other]}");

        assertThat(refused(move("db-0"), Cause.CANNOT_REBUILD))
                .contains("unknown=true", "PVC data-db-0");
    }
}
