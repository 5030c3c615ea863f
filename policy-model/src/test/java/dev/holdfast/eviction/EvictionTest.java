package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which members may go, in situations that users of databases on Kubernetes reported. */
class EvictionTest {
    private static final String THREE = "replication: {factor: 3}";

    private static SmallCluster cluster(String role) {
        return new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2").enforce(role);
    }

    private static SmallCluster three() {
        return cluster(THREE).db("db-0@a1", "db-1@b1", "db-2@c1");
    }

    private static List<String> reasons(EvictionAnswer answer) {
        return answer.reasons().stream().map(Reason::toString).toList();
    }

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
    void fiveMembersOfWhichAnyThreeHoldAPieceOfDataLoseItWithTwo() {
        SmallCluster cluster =
                cluster(THREE).db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2", "db-4@c1");
        assertThat(evict(cluster, "db-0").allowed()).isTrue();

        cluster.change("db-4", pod -> pod.ready = false);

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void theOnlyMemberStaysWhileItsDataWouldGoWithIt() {
        SmallCluster cluster = cluster("replication: {factor: 1}").db("db-0@a1").zonal("db-0", "a");
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(restart(cluster, "db-0").allowed()).isTrue();

        ClaimState claim = requireNonNull(cluster.view().claim("ns", "data-db-0"));
        cluster.put(
                new Change.ClaimPut(
                        new ClaimState(
                                "ns",
                                claim.name(),
                                claim.labels(),
                                claim.volume(),
                                Optional.empty(),
                                true)));

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(restart(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);

        cluster.zonal("db-0", "a");
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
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

    private static EvictionAnswer restart(SmallCluster cluster, String pod) {
        return Eviction.restart(cluster.view(), cluster.pod(pod), NOW);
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
                .startsWith("HF4003: whether ns/p (db) keeps Reads is unknown: claim data-db-1");
    }

    @Test
    void onlyMemberMayGoWhereItCanRunElsewhere() {
        SmallCluster cluster = cluster("replication: {factor: 1}").db("db-0@a1");
        EvictionAnswer moves =
                evict(cluster.replicated("db-0", Amount.Word.One, "a1", "b1"), "db-0");
        assertThat(moves.allowed()).isTrue();
        assertThat(moves.warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");

        EvictionAnswer stays = evict(cluster.local("db-0", "a1"), "db-0");

        assertThat(reasons(stays))
                .first()
                .isEqualTo(
                        "HF4001: ns/p (db) would lose Reads: it needs all its members, and db-0"
                                + " cannot run on another node");
    }

    @Test
    void onlyMemberMayRestartWhereItIs() {
        SmallCluster cluster =
                cluster("replication: {factor: 1}").db("db-0@a1").local("db-0", "a1");

        EvictionAnswer restart = Eviction.restart(cluster.view(), cluster.pod("db-0"), NOW);

        assertThat(restart.allowed()).isTrue();
        assertThat(restart.warnings()).containsExactly("ns/p (db) is down until db-0 runs");
    }

    @Test
    void warningNamesTheOtherMembersThatMustComeBack() {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 2}").db("db-0@a1", "db-1@b1");
        cluster.replicated("db-0", Amount.Word.One, "a1", "b1")
                .change("db-1", pod -> pod.ready = false);

        assertThat(evict(cluster, "db-0").warnings())
                .containsExactly(
                        "ns/p (db) is down until db-0 runs on another node and these are back: db-1");
    }

    @Test
    void aMemberMayGoForAWhileWhereWritesWaitForAllMembersWithData() {
        SmallCluster cluster =
                cluster(
                                "replication: {factor: 3, witness: {matchLabels: {arbiter: yes}}}, quorum: {acks: 2}"
                                        .replace("yes", "\"yes\""))
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .replicated("db-0", Amount.Word.One, "a1", "b1")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "arbiter", "yes"));

        EvictionAnswer data = evict(cluster, "db-0");

        assertThat(data.allowed()).isTrue();
        assertThat(data.warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");
        assertThat(evict(cluster, "db-2").warnings()).isEmpty();
        assertThat(evict(cluster.change("db-1", pod -> pod.ready = false), "db-0").result())
                .isEqualTo(EvictionResult.REFUSED);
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
                                Eviction.together(
                                        cluster.view(), List.of(cluster.pod("db-0"), other), NOW)))
                .containsExactly("HF4004: no policy covers other/db-1");
    }

    @ParameterizedTest
    @CsvSource({"db-0, db-1", "db-1, db-0"})
    void twoMembersMayNotGoTogetherWhileItIsUnknownWhetherOneCanRunElsewhere(
            String unknown, String movable) {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 2}")
                        .db("db-0@a1", "db-1@a2")
                        .volume(
                                unknown,
                                NodeAffinity.ANYWHERE,
                                new VolumeState.Copies.Unknown("the storage system is silent"))
                        .zonal(movable, "a");

        assertThat(evict(cluster, unknown, movable).result()).isEqualTo(EvictionResult.UNKNOWN);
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
    void missingMembersAreDown() {
        SmallCluster all = cluster("replication: {by: All, factor: 3}").db("db-0@a1", "db-1@b1");
        assertThat(refusal(all, "db-0")).endsWith("Already down: 1 missing member");

        SmallCluster any = three().owner("db", 4, SmallCluster.DB);

        assertThat(refusal(any, "db-0")).endsWith("Already down: db-3 (missing)");
    }

    private static String refusal(SmallCluster cluster, String pod) {
        return evict(cluster, pod).reasons().getFirst().toString();
    }

    @Test
    void memberWhoseVolumeLacksCopiesIsDownAndMayGo() {
        SmallCluster cluster = three().replicated("db-0", Amount.Word.All, "a1", "a2");
        cluster.change("db-1", pod -> pod.ready = false);
        assertThat(evict(cluster, "db-0").allowed()).isFalse();

        cluster.change(node -> node.notReady(0), "a2");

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
                                new VolumeState.Copies.Unknown("the storage system is away"));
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

    // --- preemption

    @Test
    void onlyEnforcedPoliciesHoldVictims() {
        SmallCluster cluster = three().pod("web", "a1", Map.of("app", "web"));
        assertThat(mayPreempt(cluster, "web", "db-0")).isTrue();
        assertThat(mayPreempt(cluster, "db-0", "db-1")).isFalse();

        cluster.policy("p", "{selector: {matchLabels: {app: db}}, roles: [{" + THREE + "}]}");

        assertThat(mayPreempt(cluster, "db-0", "db-1")).isTrue();
    }

    private static boolean mayPreempt(SmallCluster cluster, String... victims) {
        return Eviction.mayPreempt(
                cluster.view(), List.of(victims).stream().map(cluster::pod).toList(), NOW);
    }

    // --- storage systems' pods

    @Test
    void storagePodMayGoWhileEveryGroupKeepsItsQuorumWithoutItsCopies() {
        SmallCluster cluster = three();
        cluster.replicated("db-0", Amount.Word.One, "a1", "b1")
                .replicated("db-1", Amount.Word.One, "b1", "c1")
                .replicated("db-2", Amount.Word.One, "c1", "a1");
        assertThat(evictStorage(cluster, "a1").allowed()).isTrue();
        assertThat(evictStorage(cluster, "a2").allowed()).isTrue();

        cluster.change("db-1", pod -> pod.ready = false);

        assertThat(evictStorage(cluster, "a1").allowed()).isFalse();
        assertThat(evictStorage(cluster, "b1").allowed()).isTrue();
    }

    @Test
    void storagePodMattersToNoMemberWithALocalDisk() {
        SmallCluster cluster = three().local("db-0", "a1").change("db-1", pod -> pod.ready = false);
        assertThat(evictStorage(cluster, "a1").allowed()).isTrue();

        cluster.change("db-0", pod -> pod.claims = List.of())
                .volume("db-0", NodeAffinity.ANYWHERE, new VolumeState.Copies.Unknown("away"));

        assertThat(evictStorage(cluster, "a1").allowed()).isFalse();
    }

    private static EvictionAnswer evictStorage(SmallCluster cluster, String node) {
        return new StorageDrain(cluster.view(), _ -> true)
                .ofPod(new StorageNode(node, Set.of()), NOW);
    }

    // --- members without a vote, large groups, unknown racks

    @Test
    void memberWithoutAVoteMayGoWhereAllVotesAreNeeded() {
        SmallCluster cluster =
                cluster(
                                "replication: {factor: 2, nonVoting: {matchLabels: {is: learner}}}, quorum: {write: All}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .local("db-2", "c1")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "is", "learner"));

        assertThat(evict(cluster, "db-2"))
                .isEqualTo(new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of()));
        assertThat(evict(cluster, "db-0").allowed()).isFalse();
        assertThat(evict(cluster.zonal("db-0", "a"), "db-0", "db-2").warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");
    }

    @Test
    void groupLargerThanItsFactorLosesNoMoreMembersThanTheFactorAllows() {
        SmallCluster six =
                cluster("replication: {by: All, factor: 3}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2", "db-5@c2");

        assertThat(evict(six, "db-0").allowed()).isTrue();
        assertThat(reasons(evict(six.change("db-1", pod -> pod.ready = false), "db-0")))
                .containsExactly(
                        "HF4001: ns/p (db) would lose Reads and Writes: 1 member short. Already down: db-1. It has more members than factor says, so it may be several groups");
    }

    @Test
    void groupLargerThanItsFactorMustAlsoKeepTheQuorumOfItsRealSize() {
        SmallCluster four =
                cluster("replication: {by: All, factor: 3}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2");

        assertThat(reasons(evict(four, "db-0", "db-1")))
                .containsExactly("HF4001: ns/p (db) would lose Reads and Writes: 1 member short");
    }

    @Test
    void missingMemberOfAnUnknownRackIsNoRackMore() {
        // In a third rack db-4 would leave each piece of data a copy in zone b. In zone a it does
        // not.
        String role =
                "replication: {by: Any, factor: 3, rack: {domain: zone, max: 1}}, quorum: {read: One, write: One}";
        SmallCluster cluster =
                cluster(role)
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2")
                        .owner("db", 5, SmallCluster.DB);

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(reasons(evict(cluster, "db-0", "db-1")))
                .contains(
                        "HF4003: whether ns/p (db) keeps Reads is unknown: the rack of db-4, which runs nowhere");
        assertThat(evict(cluster.db("db-4").zonal("db-4", "b"), "db-0", "db-1").result())
                .isEqualTo(EvictionResult.REFUSED);
        assertThat(
                        evict(
                                        cluster(role)
                                                .db(
                                                        "db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2",
                                                        "db-4")
                                                .zonal("db-4", "c"),
                                        "db-0",
                                        "db-1")
                                .allowed())
                .isTrue();
    }

    // --- generic ephemeral volumes

    @ParameterizedTest
    @ValueSource(strings = {"Auto", "0"})
    void onlyMemberWithAnEphemeralVolumeStaysAlsoWhileItsClaimIsNotKnown(String copies) {
        SmallCluster cluster =
                cluster("replication: {factor: 1}, volume: {copies: %s}".formatted(copies))
                        .db("db-0@a1")
                        .mount("db-0", "db-0-data");

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(restart(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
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
