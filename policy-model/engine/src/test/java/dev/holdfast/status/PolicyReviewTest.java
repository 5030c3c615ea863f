package dev.holdfast.status;

import static dev.holdfast.testkit.SmallCluster.DB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the cluster adds to the checks of a policy. */
class PolicyReviewTest {
    private static final String ZONE =
            "replication: {by: All, factor: %d}, survive: [{lose: {zone: 1}}]";

    private static List<String> findings(SmallCluster cluster, String policy) {
        return new PolicyReview(cluster.view())
                .of(cluster.members(policy)).stream().map(PolicyFinding::toString).toList();
    }

    @Test
    void zonesOfTheClusterDecideWhatCanHold() {
        SmallCluster two = new SmallCluster().nodes("a1", "a2", "b1", "b2");
        assertThat(findings(two.enforce(ZONE.formatted(3)), "p"))
                .singleElement()
                .asString()
                .startsWith(
                        "HF6004 spec.roles[0].survive[0]: the role needs a majority of 3 copies, so no"
                                + " placement over 2 zones survives the loss of a zone");
        assertThat(findings(two.nodes("c1").enforce(ZONE.formatted(3)), "p")).isEmpty();
    }

    @Test
    void goalThatMayFailIsAcceptedAndStillFails() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1")
                        .enforce(
                                "replication: {factor: 3}, survive: [{lose: {zone: 1}, mayFail: true}]");
        cluster.db("db-0@a1", "db-1@a2", "db-2@b1");

        assertThat(findings(cluster, "p")).isEmpty();
        assertThat(Survival.of(cluster.view(), cluster.members("p")).getFirst().goals())
                .singleElement()
                .satisfies(goal -> assertThat(goal.result()).isEqualTo(Result.FAIL));
    }

    @Test
    void withoutNodesNothingIsConcludedFromTheirNumber() {
        assertThat(findings(new SmallCluster().enforce(ZONE.formatted(3)), "p")).isEmpty();
    }

    @Test
    void selectorsOverlapWhereAPodMatchesBoth() {
        String other =
                "{selector: {matchLabels: {tier: data}}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}";
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce(ZONE.formatted(3))
                        .policy("q", other);
        assertThat(findings(cluster, "p"))
                .singleElement()
                .asString()
                .startsWith("HF7009 spec.selector: a pod could match this policy and ns/q");
        cluster.db("db-0@a1").pod("data-0", "a1", Map.of("tier", "data"));
        assertThat(findings(cluster, "p")).isEmpty();
        cluster.pod("both-0", "b1", Map.of("app", "db", "tier", "data"));
        assertThat(findings(cluster, "q"))
                .singleElement()
                .asString()
                .startsWith("HF6006 spec.selector: pod both-0 matches this policy and ns/p");
    }

    @Test
    void replicasOfTheStatefulSetThatTheRoleSelectsAreCompared() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .owner("db", 5, DB)
                        .owner("web", 9, Map.of("app", "web"))
                        .enforce(ZONE.formatted(3));
        assertThat(findings(cluster, "p"))
                .singleElement()
                .asString()
                .startsWith(
                        "HF7007 spec.roles[0].replication.factor: factor is 3, but the owner's 5");
    }

    @Test
    void volumesOfTheMembersAreComparedWithTheClaimsThatThePolicyNames() {
        String role = ZONE.formatted(3) + ", volume: {claims: [dta]}";
        SmallCluster cluster =
                new SmallCluster().nodes("a1", "b1", "c1").enforce(role).db("db-0@a1");
        assertThat(findings(cluster, "p")).isEmpty();
        assertThat(findings(cluster.local("db-0", "a1"), "p"))
                .containsExactly(
                        "HF7010 spec.roles[0].volume.claims: no pod has a volume dta; there are data");
    }

    @Test
    void storageClassThatChoosesTheZoneBeforeThePodHasANodeIsNamed() {
        SmallCluster cluster =
                new SmallCluster().nodes("a1", "b1", "c1").enforce(ZONE.formatted(3)).db("db-0");
        cluster.storageClass("late", false, "a").unbound("db-0", "late");
        assertThat(findings(cluster, "p")).isEmpty();

        cluster.storageClass("late", true, "a");

        assertThat(findings(cluster, "p"))
                .containsExactly(
                        "HF7012 spec.roles[0].volume: StorageClass late has volumeBindingMode:"
                                + " Immediate, so it chooses the zone of a volume before its pod has a"
                                + " node; use WaitForFirstConsumer");
    }

    @Test
    void storageClassWhoseVolumesAreReachedFromEverywhereMayBeImmediate() {
        SmallCluster cluster =
                new SmallCluster().nodes("a1", "b1", "c1").enforce(ZONE.formatted(3)).db("db-0@a1");
        cluster.storageClass("longhorn", true)
                .replicated("db-0", Amount.Word.One, "a1", "b1")
                .put(
                        new Change.ClaimPut(
                                new ClaimState(
                                        "ns",
                                        "data-db-0",
                                        DB,
                                        Optional.of("pv-data-db-0"),
                                        Optional.of("longhorn"),
                                        false)));

        assertThat(findings(cluster, "p")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    6 | replication: {factor: 3}, survive: [{lose: {zone: 1}}]                                   | HF7002
                    3 | replication: {factor: 3, by: Any}, survive: [{lose: {zone: 1}}]                          | ''
                    6 | replication: {factor: 3, rack: {domain: zone}}, survive: [{lose: {zone: 1}}]             | ''
                    6 | replication: {factor: 3, rack: {domain: zone}}                                           | HF7003
                    6 | replication: {factor: 3, by: Any}                                                        | ''
                    6 | replication: {factor: 1, by: Any}, survive: [{lose: {zone: 1}}]                          | ''
                    4 | replication: {factor: 4}                                                                 | ''
                    3 | replication: {factor: 3}, quorum: {read: One, write: One}, survive: [{lose: {zone: 1}}]  | ''
                    """)
    void onlyWhatAChangeOfThePolicyWouldMendIsWarnedOf(int replicas, String role, String codes) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                        .enforce(role)
                        .owner("db", replicas, SmallCluster.DB);

        List<PolicyFinding> found = new PolicyReview(cluster.view()).of(cluster.members("p"));

        assertThat(String.join(" ", found.stream().map(PolicyFinding::code).toList()))
                .isEqualTo(codes);
    }
}
