package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.place;
import static dev.holdfast.testkit.Answers.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Which of several nodes is preferred, and what is said for the better one. */
class ScoreTest {
    private static final String ANY_NODE = "replication: {factor: 3}, survive: [{lose: {node: 1}}]";

    private static SmallCluster cluster(String role) {
        return new SmallCluster().nodes("a1", "a2", "b1", "b2").enforce(role);
    }

    private static int score(SmallCluster cluster, String pod, String node) {
        return Answers.scores(cluster.view(), place(cluster, pod))[cluster.view().nodeId(node)];
    }

    @Test
    void betterPlaceScoresHigherAlsoUnderWarn() {
        SmallCluster cluster = cluster("replication: {factor: 3}").db("db-0@a1", "db-1@b1", "db-2");
        cluster.policy("p", "{selector: {}, roles: [{replication: {factor: 3}}]}");

        assertThat(score(cluster, "db-2", "a2")).isGreaterThan(score(cluster, "db-2", "a1"));
        assertThat(score(cluster, "db-2", "a1")).isPositive();
    }

    @Test
    void nodeWithACopyScoresHigherByTheWeightOfDataLocality() {
        for (var lead : Map.of(0, 0, 1, 1, 50, 3, 100, 6).entrySet()) {
            int weight = lead.getKey();
            SmallCluster cluster =
                    cluster(ANY_NODE + ", dataLocality: {weight: " + weight + "}").db("db-0");
            cluster.replicated("db-0", Amount.Word.One, "a1");

            assertThat(score(cluster, "db-0", "a1") - score(cluster, "db-0", "a2"))
                    .isEqualTo(lead.getValue());
        }
    }

    @Test
    void emptyDomainOfAPreferredSpreadScoresHigher() {
        SmallCluster cluster =
                cluster(ANY_NODE + ", spread: [{domain: zone, mode: Preferred}]")
                        .db("db-0@a1", "db-1");

        assertThat(score(cluster, "db-1", "b1")).isGreaterThan(score(cluster, "db-1", "a2"));
    }

    @Test
    void excludedNodeScoresNothing() {
        SmallCluster cluster = cluster(ANY_NODE).db("db-0").zonal("db-0", "a");

        assertThat(score(cluster, "db-0", "b1")).isZero();
    }

    @Test
    void nodesWithACopyOfEveryVolumeAreNamed() {
        SmallCluster cluster = cluster(ANY_NODE).db("db-0");
        assertThat(place(cluster, "db-0").scorer().dataNodes()).isEmpty();

        cluster.replicated("db-0", Amount.Word.One, "a1", "b1")
                .replicated("db-0", Amount.Word.One, "b1", "b2");

        ClusterView view = cluster.view();
        assertThat(Arrays.stream(place(cluster, "db-0").scorer().dataNodes()))
                .containsExactly(view.nodeId("b1"));
        assertThat(Placement.dataNodes(view, Objects.requireNonNull(view.pod("ns", "db-0"))))
                .containsExactly(view.nodeId("b1"));
    }

    @Test
    void placeThatLosesFewerCopiesIsBetterWhereNoneHolds() {
        SmallCluster cluster =
                cluster("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .db("db-0@a1", "db-1@a2", "db-2");

        assertThat(refusal(cluster, "db-2", "a1").message())
                .isEqualTo("zone b leaves more copies after the loss of 1 zone");
    }

    @Test
    void placeBesideTheRackIsBetterWhereTheGoalsStandAlike() {
        SmallCluster cluster =
                cluster(
                        "replication: {by: Any, factor: 2, rack: {domain: zone, label: rack}},"
                                + " quorum: {read: One, write: One}");
        Map<String, String> rack = Map.of("app", "db", "rack", "r1");
        cluster.pod("r1-0", "a1", rack).db("r1-1").change("r1-1", pod -> pod.labels = rack);

        assertThat(refusal(cluster, "r1-1", "b1").message())
                .isEqualTo("zone a is where the other members of the rack are");
    }
}
