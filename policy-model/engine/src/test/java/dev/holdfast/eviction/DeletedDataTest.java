package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Members whose data goes with the pod. Those of {@link SmallCluster#db} have no claim. */
final class DeletedDataTest extends SixNodes {
    private static final String ONE = "replication: {factor: 1}";
    private static final String PAIR = "replication: {factor: 2}, quorum: {read: One, write: One}";

    private static void unready(PodState.Fields pod) {
        pod.ready = false;
    }

    private static Reason lastCopy(EvictionAnswer answer) {
        assertThat(answer.result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(answer.warnings()).isEmpty();
        assertThat(answer.reasons().getLast().code()).isEqualTo(ReasonCode.LAST_COPY);
        return answer.reasons().getLast();
    }

    @Test
    void anEvictionNamesTheMemberWhoseDataItDeletes() {
        EvictionAnswer answer = evict(three(), "db-0");

        assertThat(answer.allowed()).isTrue();
        assertThat(answer.outages()).isEmpty();
        assertThat(answer.warnings())
                .containsExactly(
                        "the data of ns/db-0 is deleted with its pod, and the database is not known to copy it back from other members");
        assertThat(evict(three().zonal("db-0", "a"), "db-0").warnings()).isEmpty();
        assertThat(evict(three().zonal("db-0", "a").ephemeral("db-0"), "db-0")).isEqualTo(answer);
    }

    @Test
    void aSingleMemberIsNeitherEvictedNorRestarted() {
        SmallCluster cluster = cluster(ONE).db("db-0@a1");

        lastCopy(evict(cluster, "db-0"));
        assertThat(lastCopy(restart(cluster, "db-0")).remedies())
                .containsExactly(new Remedy.KeepDataOnClaim("db-0"));
    }

    @Test
    void bothOfTwoGoOneAtATime() {
        Reason reason = lastCopy(evict(cluster(PAIR).db("db-0@a1", "db-1@a1"), "db-0", "db-1"));

        assertThat(reason.message()).contains("ns/db-0, ns/db-1");
        assertThat(reason.remedies())
                .containsExactly(new Remedy.OneAtATime(List.of("db-0", "db-1")));
    }

    @Test
    void aMemberThatIsDownStaysWhileItMayHaveTheOnlyData() {
        SmallCluster pair =
                cluster(PAIR).db("db-0@a1", "db-1@b1").change("db-0", DeletedDataTest::unready);

        assertThat(evict(pair, "db-0").allowed()).isTrue();
        assertThat(
                        lastCopy(evict(pair.change("db-1", DeletedDataTest::unready), "db-0"))
                                .remedies())
                .containsExactly(new Remedy.WaitForMembers(List.of("db-1")));
        lastCopy(
                evict(cluster(ONE).db("db-0@a1").change("db-0", DeletedDataTest::unready), "db-0"));
    }

    @Test
    void theDataOnASilentNodeCountsUntilTheNodeIsFenced() {
        SmallCluster cluster = cluster(ONE).db("db-0@a1").change(node -> node.notReady(1), "a1");

        lastCopy(evict(cluster, "db-0"));
        cluster.taint("node.kubernetes.io/out-of-service", "NoExecute", "a1");
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
    }

    @Test
    void aMemberThatIsGoingOrNeverRanHasNothingToLose() {
        assertThat(evict(cluster(ONE).db("db-0"), "db-0").allowed()).isTrue();
        assertThat(
                        evict(
                                        cluster(ONE)
                                                .db("db-0@a1")
                                                .change("db-0", pod -> pod.terminating = true),
                                        "db-0")
                                .allowed())
                .isTrue();
    }

    private static void down(SmallCluster cluster, String member, PodState.Past past) {
        cluster.change(member, DeletedDataTest::unready).change(member, pod -> pod.past = past);
    }

    /** After a reboot of its node, a pod that has served is Pending while init containers run. */
    @Test
    void aPendingPodOnANodeMayHoldTheLastCopyIfItsPastIsUnknown() {
        SmallCluster cluster = cluster("replication: {factor: 1}").db("db-0@a1");
        down(cluster, "db-0", PodState.Past.UNKNOWN);

        lastCopy(evict(cluster.change("db-0", pod -> pod.phase = PodState.Phase.STARTING), "db-0"));
    }

    @Test
    void dataInAHostPathOutlivesARestartOnlyIfThePodIsPinned() {
        PodNeeds hostPath =
                PodNeeds.NONE.withHostVolumes(
                        List.of(new HostPathVolume("/srv/db", "data", true, List.of())));
        SmallCluster cluster =
                cluster(ONE).db("db-0@a1").change("db-0", pod -> pod.needs = hostPath);

        assertThat(lastCopy(restart(cluster, "db-0")).message())
                .contains("in the hostPath /srv/db may stay behind");

        PodState pinned = cluster.pod("db-0").pinnedTo("a1");
        cluster.change("db-0", pod -> pod.constraints = pinned.constraints());
        assertThat(restart(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-0").allowed()).isFalse();
    }

    @Test
    void aWitnessAndARoleWithoutCopiesHaveNoSuchData() {
        SmallCluster witness =
                cluster("replication: {factor: 3, witness: {matchLabels: {arbiter: x}}}")
                        .db("db-0@a1", "db-1@b1")
                        .pod("arbiter", "c1", Map.of("app", "db", "arbiter", "x"));
        EvictionAnswer opaque = evict(cluster(ONE + ", volume: {copies: 0}").db("db-0@a1"), "db-0");

        assertThat(evict(witness, "arbiter")).isEqualTo(EvictionAnswer.ALLOWED);
        assertThat(opaque.allowed()).isTrue();
        assertThat(opaque.warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");
    }

    @Test
    void aMemberMayBeParkedWhileOthersHaveItsData() {
        SmallCluster cluster = three();

        assertThat(Parking.of(cluster.view(), List.of(cluster.pod("db-0")), NOW).allowed())
                .isTrue();
    }

    @Test
    void suchDataHasNoFailover() {
        SmallCluster cluster =
                cluster(ONE + ", survive: [{lose: {node: 1}, after: Failover}]").db("db-0@a1");

        assertThat(
                        Survival.role(cluster.view(), cluster.members("p"), 0)
                                .goals()
                                .getFirst()
                                .result())
                .isEqualTo(Result.FAIL);
    }

    @Test
    void membersThatWereNeverReadyMayBeRestartedAndEvicted() {
        SmallCluster cluster = cluster(PAIR).db("db-0@a1", "db-1@b1");
        for (String name : List.of("db-0", "db-1")) {
            cluster.change(
                    name,
                    pod -> {
                        pod.ready = false;
                        pod.past = PodState.Past.NEVER_READY;
                    });
        }

        assertThat(restart(cluster, "db-1")).isEqualTo(EvictionAnswer.ALLOWED);
        assertThat(evict(cluster, "db-0", "db-1")).isEqualTo(EvictionAnswer.ALLOWED);
        lastCopy(evict(cluster.change("db-0", pod -> pod.past = PodState.Past.UNKNOWN), "db-0"));
    }

    @Test
    void dataThatGoesWithThePodKeepsNoGoalAfterItsEviction() {
        SmallCluster pair =
                cluster(
                                PAIR
                                        + ", survive: [{lose: {node: 1}, keep: [Data]}], disruption: {keep: Survive}")
                        .db("db-0@a1", "db-1@b1");

        assertThat(evict(pair, "db-0").reasons().getFirst().code()).isEqualTo(ReasonCode.GOAL_LOST);
        assertThat(evict(pair.local("db-0", "a1"), "db-0").allowed()).isTrue();
    }
}
