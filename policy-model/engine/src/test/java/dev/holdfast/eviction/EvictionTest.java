package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which members may go, in situations that users of databases on Kubernetes reported. */
final class EvictionTest extends SixNodes {
    @Test
    void membersThatMayGoOneByOneMayNotGoTogether() {
        SmallCluster cluster = three();
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-1").allowed()).isTrue();

        EvictionAnswer both = evict(cluster, "db-0", "db-1");

        assertThat(both.result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(reasons(both))
                .containsExactly("HF4001: ns/p (db) would lose Reads and Writes: 1 member short");
    }

    @Test
    void membersThatAreDownAreNamed() {
        SmallCluster cluster = three().change("db-2", pod -> pod.ready = false);

        assertThat(reasons(evict(cluster, "db-0")))
                .contains(
                        "HF4001: ns/p (db) would lose Reads and Writes: 1 member short. Already down: db-2");
        assertThat(evict(cluster, "db-2").allowed()).isTrue();
    }

    @Test
    void wholeRackMayBeDrainedButNoMemberOfASecondOne() {
        SmallCluster cluster =
                cluster("replication: {by: Any, factor: 3, rack: {domain: zone}}")
                        .db("r1-0@a1", "r1-1@a2", "r2-0@b1", "r2-1@b2", "r3-0@c1", "r3-1@c2");

        assertThat(evict(cluster, "r1-0", "r1-1").allowed()).isTrue();
        assertThat(evict(cluster, "r1-0", "r2-0").allowed()).isFalse();
    }

    @Test
    void aMemberThatIsDeletedOrMadeAnewIsDown() {
        SmallCluster cluster =
                cluster("replication: {by: Any, factor: 3, rack: {domain: zone}}")
                        .db("r1-0@a1", "r1-1@a2", "r2-0@b1", "r2-1@b2", "r3-0@c1", "r3-1@c2");
        for (String rack : List.of("r1", "r2", "r3")) {
            cluster.owner(rack, 2, SmallCluster.DB);
            for (String pod : List.of(rack + "-0", rack + "-1")) {
                cluster.change(
                        pod,
                        made -> made.owner = Optional.of(new PodState.Owner("StatefulSet", rack)));
            }
        }
        assertThat(restart(cluster, "r1-0").allowed()).isTrue();

        cluster.change("r2-1", pod -> pod.terminating = true);
        assertThat(restart(cluster, "r1-0").allowed()).isFalse();

        cluster.change(
                "r2-1",
                pod -> {
                    pod.terminating = false;
                    pod.ready = false;
                });
        assertThat(restart(cluster, "r1-0").allowed()).isFalse();

        cluster.change("r2-1", pod -> pod.node = Optional.empty());
        assertThat(restart(cluster, "r1-0").allowed()).isFalse();

        cluster.put(new Change.PodGone("ns", "r2-1"));
        assertThat(restart(cluster, "r1-0").allowed()).isFalse();
    }

    @Test
    void nobodySpeaksForAPodThatNoPolicyCovers() {
        EvictionAnswer answer = evict(three().pod("web", "a1", Map.of("app", "web")), "web");

        assertThat(answer.result()).isEqualTo(EvictionResult.NO_POLICY);
        assertThat(answer.allowed()).isFalse();
        assertThat(reasons(answer)).containsExactly("HF4004: no policy covers ns/web");
    }

    @Test
    void evictionIsUnknownWhereTheMembersClaimsWereNotRead() {
        SmallCluster cluster = three().mount("db-1", "data-db-1").mount("db-2", "data-db-2");
        cluster.change(node -> node.notReady(0), "a2");

        EvictionAnswer answer = evict(cluster, "db-0");

        assertThat(answer.result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(reasons(answer))
                .first()
                .asString()
                .startsWith("HF4003: whether ns/p (db) keeps Reads is unknown: PVC data-db-1");
    }

    @Test
    void podThatNoPolicyCoversIsNotCoveredByTheOneOfAnother() {
        SmallCluster cluster = three().pod("web", "a1", Map.of("app", "web"));

        EvictionAnswer answer = evict(cluster, "db-0", "web");

        assertThat(answer.result()).isEqualTo(EvictionResult.NO_POLICY);
        assertThat(reasons(answer)).containsExactly("HF4004: no policy covers ns/web");
        assertThat(evict(cluster, "db-0", "db-1", "web").result())
                .isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void memberOfTheSameNameInAnotherNamespaceStays() {
        SmallCluster cluster = three();
        PodState other = PodState.pending("other", "db-1");

        assertThat(
                        reasons(
                                Eviction.of(
                                        cluster.view(),
                                        List.of(cluster.pod("db-0"), other),
                                        PodAction.STOP,
                                        NOW)))
                .containsExactly("HF4004: no policy covers other/db-1");
    }

    @Test
    void keepSurviveAlsoKeepsTheGoals() {
        SmallCluster cluster =
                cluster(THREE + ", survive: [{lose: {zone: 1}}], disruption: {keep: Survive}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(reasons(evict(cluster, "db-0")))
                .containsExactly(
                        "HF4002: ns/p (db) would not survive `lose 1 zone`, for example the loss of"
                                + " zone/b");
    }

    @Test
    void memberOnADeadNodeIsDownAndMayGo() {
        SmallCluster cluster = three();
        cluster.change(node -> node.notReady(0), "a1")
                .change("db-0", pod -> pod.terminating = true);

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-1").allowed()).isFalse();
    }

    @Test
    void memberWhoseVolumeLacksCopiesIsDownAndMayGo() {
        SmallCluster cluster = three().replicated("db-0", Amount.Word.All, "a1", "a2");
        cluster.change("db-1", pod -> pod.ready = false);
        assertThat(evict(cluster, "db-0").allowed()).isFalse();

        cluster.copy("db-0", "a2", Copy.State.Stale);

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
    }

    @Test
    void whatIsUnknownIsNamedAndRefused() {
        SmallCluster shards =
                cluster("replication: {by: Labels, labels: [shard], factor: 1}").db("db-0@a1");
        assertThat(refusal(shards, "db-0"))
                .isEqualTo("HF4003: the replica group of pod db-0 is unknown");

        SmallCluster one =
                cluster("replication: {factor: 1}")
                        .db("db-0@a1")
                        .volume(
                                "db-0",
                                NodeAffinity.ANYWHERE,
                                new Copies.Unknown("the storage system is away"));
        assertThat(refusal(one, "db-0"))
                .isEqualTo(
                        "HF4003: whether db-0 can run on another node is unknown: copies of volume"
                                + " pv-data-db-0: the storage system is away");

        SmallCluster goal =
                cluster(
                                "replication: {factor: 5}, survive: [{lose: {zone: 1}}], disruption: {keep: Survive}")
                        .node("x", Map.of())
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@c1", "db-4@x");
        assertThat(refusal(goal, "db-0"))
                .isEqualTo(
                        "HF4003: whether ns/p (db) would still survive `lose 1 zone` is unknown:"
                                + " node x has no label topology.kubernetes.io/zone");
    }

    @Test
    void onlyEnforcedPoliciesHoldVictims() {
        SmallCluster cluster = three().pod("web", "a1", Map.of("app", "web"));
        assertThat(mayPreempt(cluster, "web", "db-0")).isTrue();
        assertThat(mayPreempt(cluster, "db-0", "db-1")).isFalse();

        cluster.policy("p", "{selector: {matchLabels: {app: db}}, roles: [{" + THREE + "}]}");

        assertThat(mayPreempt(cluster, "db-0", "db-1")).isTrue();
    }

    private static boolean mayPreempt(SmallCluster cluster, String... victims) {
        return GuardedRoles.mayPreempt(
                cluster.view(), List.of(victims).stream().map(cluster::pod).toList(), NOW);
    }

    @Test
    void copyOnAnEphemeralVolumeGoesWithItsPod() {
        SmallCluster cluster =
                cluster(
                                "replication: {factor: 2}, quorum: {read: One, write: One}, disruption: {keep: Survive}, survive: [{lose: {zone: 1}, keep: [Data]}]")
                        .db("db-0@a1", "db-1@b1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "b");
        assertThat(restart(cluster, "db-0").allowed()).isTrue();

        cluster.ephemeral("db-0");
        assertThat(refusal(cluster, "db-0")).startsWith("HF4002");
        assertThat(restart(cluster, "db-0").allowed()).isFalse();
        assertThat(evict(cluster, "db-1").allowed()).isTrue();
    }

    @Test
    void membersWithEphemeralVolumesGoOneByOne() {
        SmallCluster cluster = three().zonal("db-0", "a").ephemeral("db-0");

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-0", "db-1").allowed()).isFalse();
    }
}
