package dev.holdfast.status;

import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.evict;
import static dev.holdfast.testkit.Answers.goal;
import static dev.holdfast.testkit.Answers.refusal;
import static dev.holdfast.testkit.Answers.results;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters in which no node has the label of a domain. */
final class NoZonesTest {
    private static final String GOALS = "survive: [{lose: {zone: 1}}, {lose: {node: 1}}]";
    private static final String THREE = "replication: {factor: 3}, " + GOALS;
    private static final String ZONE = "{name: zone, key: topology.kubernetes.io/zone";
    private static final String CAUSE = "no node has the label topology.kubernetes.io/zone";

    private static SmallCluster nodes() {
        SmallCluster cluster = new SmallCluster();
        List.of("n1", "n2", "n3")
                .forEach(name -> cluster.node(name, Map.of("kubernetes.io/hostname", name)));
        return cluster;
    }

    private static SmallCluster declaring(SmallCluster cluster, String domains, String role) {
        return cluster.policy(
                "p",
                "{enforcement: Enforce, selector: {matchLabels: {app: db}}, domains: [%s], roles: [{name: db, %s}]}"
                        .formatted(domains, role));
    }

    @ParameterizedTest
    @ValueSource(strings = {"}", ", onMissing: Alone}", ", values: [a, b, c]}"})
    void aZoneGoalIsUnknownAndExcludesNoNode(String rest) {
        SmallCluster cluster =
                declaring(
                        nodes(),
                        ZONE + rest,
                        THREE + ", spread: [{domain: zone, max: 1, mode: Required}]");

        assertThat(allowed(cluster.db("db-0@n1", "db-1", "db-2"), "db-1"))
                .containsExactly("n2", "n3");
        assertThat(results(cluster.db("db-1@n2", "db-2@n3")))
                .containsExactly(Result.UNKNOWN, Result.HOLD);
        assertThat(goal(cluster).unknown()).containsExactly(Remark.of(CAUSE));
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-0", "db-1").result()).isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void twoMembersOnOneNodeFailForTheNodeOnly() {
        SmallCluster cluster = nodes().enforce(THREE).db("db-0@n1", "db-1@n1", "db-2@n2");

        assertThat(results(cluster)).containsExactly(Result.UNKNOWN, Result.FAIL);
    }

    @Test
    void aLostQuorumFailsEveryGoal() {
        SmallCluster cluster = nodes().enforce(THREE).db("db-0@n1");

        assertThat(goal(cluster).breakingFailure()).contains(List.of());
    }

    @Test
    void aSingleMemberStartsAgainWhereItsVolumeHasACopy() {
        SmallCluster cluster = nodes().enforce("replication: {factor: 1}, " + GOALS).db("db-0@n1");
        assertThat(results(cluster)).containsExactly(Result.UNKNOWN, Result.FAIL);

        cluster.replicated("db-0", Amount.Word.One, "n1", "n2", "n3");

        assertThat(results(cluster)).containsExactly(Result.UNKNOWN, Result.HOLD);
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
    }

    @Test
    void anEvictionThatMustKeepTheZoneGoalIsUnknown() {
        SmallCluster cluster =
                nodes().enforce(
                                "replication: {factor: 3}, survive: [{lose: {zone: 1}}], disruption: {keep: Survive}")
                        .db("db-0@n1", "db-1@n2", "db-2@n3");

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(evict(cluster, "db-0").reasons().getFirst().message()).endsWith(CAUSE);
    }

    private static SmallCluster five(String zone) {
        SmallCluster cluster = nodes().node("n4", Map.of()).node("n5", Map.of());
        return declaring(
                        cluster,
                        ZONE + zone,
                        "replication: {factor: 3}, quorum: {read: One, write: One}, survive: [{lose: {zone: 1}}], disruption: {keep: Survive}")
                .owner("db", 5, SmallCluster.DB)
                .db("db-0@n1", "db-1@n2", "db-2@n3", "db-3@n4", "db-4@n5");
    }

    private static EvictionResult scaleDown(SmallCluster cluster, int replicas) {
        ClusterView view = cluster.view();
        StatefulSetState set = Objects.requireNonNull(view.owner("ns", "db"));
        return ScaleDown.of(
                        view,
                        ScaleDown.Request.of(set.withReplicas(replicas)),
                        ScaleDown.leaving(view, set, replicas),
                        Answers.NOW)
                .result();
    }

    @Test
    void aDeclaredZoneGoalStopsAScaleDown() {
        assertThat(scaleDown(five("}"), 4)).isEqualTo(EvictionResult.UNKNOWN);
    }

    @Test
    void nodesThatAreAloneStandForZonesWhenMembersGo() {
        SmallCluster cluster = five(", onMissing: Alone}");

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-0", "db-1").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(scaleDown(cluster, 4)).isEqualTo(EvictionResult.ALLOWED);
        assertThat(scaleDown(cluster, 3)).isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void aGeneratedZoneGoalKeepsNoMember() {
        SmallCluster cluster = five("}");
        cluster.put(new Change.PolicyPut(cluster.members("p").policy().asGenerated()));

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(scaleDown(cluster, 4)).isEqualTo(EvictionResult.ALLOWED);
    }

    @Test
    void racksThatAreReadFromZonesAreUnknown() {
        SmallCluster cluster =
                nodes().enforce("replication: {factor: 3, rack: {domain: zone}}")
                        .db("db-0@n1", "db-1@n2", "db-2@n3");
        assertThat(goal(cluster).result()).isEqualTo(Result.HOLD);

        cluster.db("db-3@n1", "db-4@n2", "db-5@n3");

        assertThat(goal(cluster).unknown())
                .containsExactly(Remark.of("the racks are unknown, since " + CAUSE));
    }

    @Test
    void anInnerDomainCountsWithoutTheOuterOne() {
        SmallCluster cluster =
                nodes().node("n1", Map.of("rack", "r1")).node("n2", Map.of("rack", "r2"));
        declaring(
                        cluster,
                        ZONE + "}, {name: rack, key: rack}",
                        "replication: {factor: 3}, survive: [{lose: {rack: 1}}]")
                .db("db-0@n1", "db-1@n1", "db-2@n2");

        assertThat(goal(cluster).breakingFailure())
                .contains(List.of(new DomainValue("rack", "r1")));
        assertThat(refusal(cluster.db("db-2"), "db-2", "n3").message())
                .isEqualTo("n3 has no label rack");
    }

    @Test
    void theFirstAndTheLastLabelledNodeChangeWhatTheOthersAre() {
        SmallCluster cluster = nodes().enforce("replication: {factor: 1}, " + GOALS).db("db-0");

        assertThat(allowed(cluster.nodes("a1"), "db-0")).containsExactly("a1");
        assertThat(allowed(cluster.put(new Change.NodeGone("a1")), "db-0"))
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void aNodeWithoutTheLabelIsNeverCalledAZone() {
        SmallCluster cluster =
                nodes().nodes("a1").enforce(THREE).db("db-0@n1", "db-1@n1", "db-2@a1");

        assertThat(goal(cluster).breakingFailure()).contains(List.of(DomainValue.node("n1")));
    }

    @Test
    void onlyAZoneGoalIsWarnedOfAndNeverRefused() {
        SmallCluster one = new SmallCluster().node("n1", Map.of());

        assertThat(findings(nodes().enforce("replication: {factor: 3}"))).isEmpty();
        assertThat(findings(one.enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).startsWith(CAUSE));
    }

    private static List<PolicyFinding> findings(SmallCluster cluster) {
        return new PolicyReview(cluster.view()).of(cluster.members("p"));
    }
}
