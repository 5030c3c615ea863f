package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.place;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.status.PolicyReview;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import dev.holdfast.view.rules.RefusingPolicies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A role without {@code initializers} places CloudNativePG's Jobs and Rook's canaries. */
final class KnownInitializerTest {
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final Map<String, String> INSTANCE =
            Map.of("cnpg.io/cluster", "pay", "cnpg.io/podRole", "instance", "tier", "gold");
    private static final Map<String, String> MONITOR = Map.of("app", "rook-ceph-mon");

    private final SmallCluster cluster = new SmallCluster().nodes("a1", "a2", "b1", "c1");

    private void policy(String selector, String role) {
        cluster.policy(
                "p",
                "{enforcement: Enforce, maxWait: Unlimited, selector: %s, roles: [{%s}]}"
                        .formatted(selector, role));
    }

    private void join(String database) {
        cluster.pod("pay-1", "a1", INSTANCE)
                .pod("pay-2", "b1", INSTANCE)
                .claim("pay-3", Map.of(), Optional.empty())
                .pod(
                        "join",
                        Optional.empty(),
                        Map.of("cnpg.io/cluster", database, "cnpg.io/jobRole", "join"),
                        List.of("pay-3"))
                .change("join", pod -> pod.owner = Optional.of(new PodState.Owner("Job", "join")));
    }

    private void canary(String name, Optional<String> node) {
        cluster.pod(name, node, Map.of("app", "rook-ceph-mon", "mon_canary", "true"), List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{cnpg.io/cluster: pay, cnpg.io/podRole: instance}",
                "{cnpg.io/cluster: pay}",
                "{tier: gold}"
            })
    void theJobOfAnInstanceGetsTheFreeZone(String labels) {
        policy("{matchLabels: " + labels + "}", THREE);
        join("pay");

        assertThat(allowed(cluster, "join")).containsExactly("c1");
        assertThat(RefusingPolicies.of(cluster.view(), cluster.pod("join"))).hasSize(1);
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("p"))).isEmpty();
    }

    @Test
    void theJobOfAnotherDatabaseIsLeftAlone() {
        policy("{matchLabels: {tier: gold}}", THREE);
        join("blog");

        assertThat(place(cluster, "join")).isInstanceOf(PlacementDecision.Unconcerned.class);
    }

    @Test
    void aUsersOwnJobWithTheLabelOfTheDatabaseIsLeftAlone() {
        policy("{matchLabels: {tier: gold}}", THREE);
        join("pay");
        cluster.change("join", pod -> pod.labels = Map.of("cnpg.io/cluster", "pay"));

        assertThat(place(cluster, "join")).isInstanceOf(PlacementDecision.Unconcerned.class);
    }

    @Test
    void aHibernatedDatabaseIsKnownByItsClaims() {
        policy("{matchLabels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}}", THREE);
        cluster.claim("pay-1", Map.of("cnpg.io/cluster", "pay"), Optional.of("disk"));

        assertThat(StoppedDatabase.of(cluster.view(), cluster.members("p")))
                .contains(new StoppedDatabase(List.of("pay-1")));
    }

    @Test
    void aRolesOwnInitializersReplaceTheDefaultAndAreWarnedOf() {
        policy(
                "{matchLabels: {tier: gold}}",
                THREE + ", initializers: {matchLabels: {cnpg.io/jobRole: initdb}}");
        join("pay");

        assertThat(place(cluster, "join")).isInstanceOf(PlacementDecision.Unconcerned.class);
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("p")))
                .extracting(finding -> finding.code() + " " + finding.path())
                .containsExactly("HF7016 spec.roles[0].initializers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{matchLabels: {app: rook-ceph-mon}}",
                "{matchLabels: {app: rook-ceph-mon}, matchExpressions: [{key: mon_canary, operator: DoesNotExist}]}"
            })
    void aCanaryIsPlacedAsAMonitorAndNeverCountsAsOne(String selector) {
        policy(selector, THREE);
        cluster.pod("mon-a", "a1", MONITOR).pod("mon-b", "b1", MONITOR);
        canary("canary-d", Optional.empty());

        assertThat(allowed(cluster, "canary-d")).containsExactly("c1");

        canary("canary-d", Optional.of("c1"));

        assertThat(cluster.members("p").members()).hasSize(2);
        assertThat(Answers.evict(cluster, "mon-a").allowed()).isFalse();
    }

    @Test
    void theCanariesOfANewClusterStayApart() {
        policy("{matchLabels: {app: rook-ceph-mon}}", THREE);
        canary("canary-a", Optional.of("a1"));
        canary("canary-b", Optional.of("b1"));
        canary("canary-c", Optional.empty());

        assertThat(allowed(cluster, "canary-c")).containsExactly("c1");
    }

    @Test
    void aCanaryWaitsForNoBetterNode() {
        policy("{matchLabels: {app: rook-ceph-mon}}", THREE);
        cluster.pod("mon-a", "a1", MONITOR).pod("mon-b", "b1", MONITOR);
        canary("canary-d", Optional.empty());
        byte[] verdict = {-1};

        place(cluster, "canary-d")
                .objections()
                .verdicts(new int[] {cluster.view().nodeId("a2")}, verdict);

        assertThat(verdict).containsExactly(NodeFilter.ALLOWED);
        assertThat(RefusingPolicies.exist(cluster.view(), cluster.pod("canary-d"))).isFalse();
    }

    private void prepare(String name, Optional<String> node) {
        cluster.claim(name, Map.of(), Optional.empty())
                .pod(
                        name + "-job",
                        node,
                        Map.of("app", "rook-ceph-osd-prepare", "rook_cluster", "ns"),
                        List.of(name))
                .change(
                        name + "-job",
                        pod -> pod.owner = Optional.of(new PodState.Owner("Job", name)));
    }

    @Test
    void theJobsThatPrepareOsdsTogetherStayApart() {
        policy("{matchLabels: {app: rook-ceph-osd}}", THREE);
        prepare("set-0", Optional.of("a1"));
        prepare("set-1", Optional.of("b1"));
        prepare("set-2", Optional.empty());

        assertThat(allowed(cluster, "set-2-job")).containsExactly("c1");
        assertThat(cluster.members("p").members()).isEmpty();
    }
}
