package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.LeftClaims;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.policy.Amount;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The last members of the StatefulSet {@code db} are to go for good. */
class ScaleDownTest {
    private static final String ANY =
            "replication: {by: Any, factor: 3, rack: {domain: zone, max: 1}}";

    private static SmallCluster cluster(String role, String... members) {
        return new SmallCluster()
                .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                .enforce(role)
                .owner("db", members.length, SmallCluster.DB)
                .db(members);
    }

    private static List<String> refusal(SmallCluster cluster, int replicas) {
        ClusterView view = cluster.view();
        StatefulSetState set = requireNonNull(view.owner("ns", "db"));
        return ScaleDown.of(
                        view,
                        ScaleDown.Request.of(set.withReplicas(replicas)),
                        ScaleDown.leaving(view, set, replicas),
                        NOW)
                .reasons()
                .stream()
                .map(Reason::toString)
                .toList();
    }

    @Test
    void aGoalThatHeldMustStillHold() {
        assertThat(refusal(cluster("replication: {factor: 3}", "db-0@a1", "db-1@b1", "db-2@c1"), 2))
                .containsExactly(
                        "HF4005: ns/p (db) would not survive `lose 1 node` with 2 members");
    }

    @Test
    void theEditThatARefusalAdvisesLetsFiveMembersBecomeThree() {
        String[] members = {"db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2"};
        ClusterView view = cluster("replication: {factor: 5}", members).view();
        StatefulSetState set = requireNonNull(view.owner("ns", "db"));

        EvictionAnswer answer =
                ScaleDown.of(
                        view,
                        ScaleDown.Request.of(set.withReplicas(3)),
                        ScaleDown.leaving(view, set, 3),
                        NOW);

        assertThat(refusal(cluster("replication: {by: All, factor: 3}", members), 3)).isEmpty();
        assertThat(answer.reasons().getFirst().fixes())
                .singleElement()
                .asString()
                .contains(
                        "replication.by: All and replication.factor: 3 in role db of policy ns/p");

        assertThat(refusal(cluster("replication: {by: All, factor: 3}", members), 2)).isNotEmpty();
    }

    @Test
    void aMemberThatIsDownForAMomentIsNotTakenForDispensable() {
        SmallCluster restarting =
                cluster("replication: {factor: 3}", "db-0@a1", "db-1@b1", "db-2@c1")
                        .change("db-2", pod -> pod.ready = false);

        assertThat(refusal(restarting, 2)).isNotEmpty();
    }

    @Test
    void membersBeyondTheSizeOfAGroupMayGoOneByOneOnly() {
        SmallCluster six =
                cluster(ANY, "db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2", "db-5@c2");

        assertThat(refusal(six, 5)).isEmpty();
        assertThat(refusal(six, 3))
                .containsExactly("HF4001: ns/p (db) would lose Reads and Writes: 2 members short");
    }

    @Test
    void aMemberWithTheOnlyCopyNeverGoes() {
        SmallCluster shards =
                cluster("replication: {by: Any, factor: 1}", "db-0@a1", "db-1@b1")
                        .replicated("db-1", Amount.Word.One, "b1", "c1");

        assertThat(refusal(shards, 1))
                .containsExactly(
                        "HF4005: ns/p (db) is down until db-1 runs on another node, which it never"
                                + " will");
        // Nor does it while it is down, and its volume has the data.
        assertThat(refusal(shards.change("db-1", pod -> pod.ready = false), 1)).isNotEmpty();
        assertThat(refusal(shards.change("db-1", pod -> pod.node = Optional.empty()), 1))
                .isNotEmpty();
    }

    @Test
    void aStatefulSetIsNamedThatCanLoseAReplicaInstead() {
        SmallCluster racks =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "c1")
                        .enforce(
                                "replication: {by: Any, factor: 3, rack: {domain: zone}},"
                                        + " survive: [{lose: {zone: 1}}]")
                        .owner("db", 1, SmallCluster.DB)
                        .db("db-0@b1");
        for (String pod : List.of("large-0@a1", "large-1@a2", "small-0@c1")) {
            String[] parts = pod.split("@", -1);
            String set = parts[0].substring(0, 5);
            racks.db(pod)
                    .owner(set, set.equals("large") ? 2 : 1, SmallCluster.DB)
                    .change(
                            parts[0],
                            fields ->
                                    fields.owner =
                                            Optional.of(new PodState.Owner("StatefulSet", set)));
        }
        ClusterView view = racks.view();
        StatefulSetState set = requireNonNull(view.owner("ns", "db"));

        assertThat(
                        ScaleDown.of(
                                        view,
                                        ScaleDown.Request.of(set.withReplicas(0)),
                                        ScaleDown.leaving(view, set, 0),
                                        NOW)
                                .reasons())
                .filteredOn(reason ->
                        !reason.message()
                                .startsWith("this does not count as stopping the database"))
                .isNotEmpty()
                .allSatisfy(reason ->
                        assertThat(reason.remedies())
                                .containsExactly(new Remedy.ScaleInstead("ns", "large", 1)));
    }

    @Test
    void aMemberThatNeverRanMayGo() {
        assertThat(
                        refusal(
                                cluster(
                                        "replication: {factor: 3}",
                                        "db-0@a1",
                                        "db-1@b1",
                                        "db-2@c1",
                                        "db-3"),
                                3))
                .isEmpty();
    }

    private static EvictionAnswer moved(SmallCluster cluster, int first, int replicas) {
        ClusterView view = cluster.view();
        StatefulSetState after =
                requireNonNull(view.owner("ns", "db")).scaled(first, replicas, false);
        return ScaleDown.of(
                view, ScaleDown.Request.of(after), ScaleDown.leaving(view, after, replicas), NOW);
    }

    @Test
    void aLaterStartTakesTheFirstMembers() {
        String role =
                "replication: {factor: 3, rack: {domain: zone}}, survive: [{lose: {zone: 1}}]";
        SmallCluster spareFirst = cluster(role, "db-0@a1", "db-1@a2", "db-2@b1", "db-3@c1");
        SmallCluster spareLast = cluster(role, "db-0@c1", "db-1@b1", "db-2@a1", "db-3@a2");

        assertThat(moved(spareFirst, 1, 3).allowed()).isTrue();
        assertThat(moved(spareFirst, 0, 3).allowed()).isFalse();
        assertThat(moved(spareLast, 1, 3).allowed()).isFalse();
        assertThat(moved(spareLast, 0, 3).allowed()).isTrue();
        // db-4 is new: it neither stands in for db-0, nor is it missed.
        assertThat(moved(spareFirst, 1, 4).allowed()).isTrue();
        assertThat(moved(spareLast, 1, 4).allowed()).isFalse();
    }

    @Test
    void ordinalsThatAreAllNewAreNoStop() {
        SmallCluster three =
                cluster("replication: {factor: 3}", "db-0@a1", "db-1@b1", "db-2@c1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "b")
                        .zonal("db-2", "c");

        assertThat(moved(three, 3, 3).allowed()).isFalse();
        assertThat(moved(three, Integer.MAX_VALUE, Integer.MAX_VALUE).allowed()).isFalse();
    }

    @Test
    void anAllowedScaleDownSaysThatItsClaimWillCountAsAMember() {
        SmallCluster six =
                cluster(ANY, "db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2", "db-5@c2");
        ClusterView view =
                six.zonal("db-2", "c").zonal("db-5", "c").claimingOwner(false, "disk").view();
        StatefulSetState five = requireNonNull(view.owner("ns", "db")).withReplicas(5);

        EvictionAnswer answer =
                ScaleDown.of(
                        view, ScaleDown.Request.of(five), ScaleDown.leaving(view, five, 5), NOW);
        ClusterView after =
                view.apply(new Change.StatefulSetPut(five)).apply(new Change.PodGone("ns", "db-5"));

        assertThat(answer.allowed()).isTrue();
        assertThat(answer.warnings())
                .singleElement()
                .asString()
                .startsWith("ns/p will count db-5 as down for as long as the PVCs stay");
        assertThat(LeftClaims.of(after, "ns", List.of("db-4", "db-5")))
                .contains(new Remedy.OnlyClaims(List.of("db-5"), List.of("data-db-5"), true));
    }
}
