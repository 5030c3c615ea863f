package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The spread constraints that members get. */
final class PodHookSpreadTest extends PodReviews {
    @Test
    void onlyAnEnforcedRequiredSpreadIsHard() {
        String role = "replication: {factor: 3}, spread: [{domain: zone, max: 2}]";
        String warned = "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(role);

        JsonNode hard = db0(enforced(role)).at("/spec/topologySpreadConstraints/0");
        JsonNode soft =
                db0(nodes().policy("p", warned).view()).at("/spec/topologySpreadConstraints/0");

        assertThat(hard.path("whenUnsatisfiable").asString()).isEqualTo("DoNotSchedule");
        assertThat(hard.path("maxSkew").asInt()).isEqualTo(2);
        assertThat(hard.path("minDomains").asInt()).isEqualTo(1_000_000);
        assertThat(soft.path("whenUnsatisfiable").asString()).isEqualTo("ScheduleAnyway");
        assertThat(soft.has("minDomains")).isFalse();
    }

    @Test
    void aDomainWithinAnotherIsNeverHard() {
        // Rack 1 of zone a and rack 1 of zone b have the same label.
        String spec =
                """
                {enforcement: Enforce, selector: {matchLabels: {app: db}},
                 domains: [{name: zone, key: topology.kubernetes.io/zone}, {name: rack, key: example.org/rack}],
                 roles: [{replication: {factor: 3}, spread: [{domain: rack}, {domain: node}]}]}
                """;

        JsonNode constraints =
                db0(nodes().node("r", Map.of("example.org/rack", "1")).policy("p", spec).view())
                        .at("/spec/topologySpreadConstraints");

        assertThat(constraints.findValuesAsString("topologyKey"))
                .containsExactly("example.org/rack", "kubernetes.io/hostname");
        assertThat(constraints.findValuesAsString("whenUnsatisfiable"))
                .containsExactly("ScheduleAnyway", "DoNotSchedule");
    }

    @Test
    void membersThatHoldTheSameDataCountTogether() {
        String labels =
                "selector: {matchExpressions: [{key: app, operator: Exists}]}, replication: {by: Labels, labels: [shard], factor: 3}";
        String pattern = "replication: {by: Pattern, pattern: '(\\d)-\\d', factor: 3}";

        JsonNode selector =
                Reviewed.pod(enforced(labels), Reviewed.db0("metadata: {labels: {shard: s1}}"))
                        .at("/spec/topologySpreadConstraints/0/labelSelector");

        assertThat(selector)
                .isEqualTo(
                        yaml(
                                "{matchLabels: {holdfast.dev/policy: p, shard: s1}, matchExpressions: [{key: app, operator: Exists}]}"));
        assertThat(db0(enforced(labels)).at("/spec").has("topologySpreadConstraints")).isFalse();
        assertThat(db0(enforced(pattern)).at("/spec").has("topologySpreadConstraints")).isFalse();
    }

    @Test
    void aGroupByPatternGetsSoftConstraintsThatListItsPods() {
        SmallCluster cluster =
                nodes().enforce(
                                "replication: {by: Pattern, pattern: '-(\\d)$', factor: 2}, spread: [{domain: zone, max: 1, mode: Required}]")
                        .db("other-0@a1", "other-1@b1");

        JsonNode constraint =
                Reviewed.pod(
                                cluster.view(),
                                Reviewed.db0(
                                        "metadata: {labels: {statefulset.kubernetes.io/pod-name: db-0}}"))
                        .at("/spec/topologySpreadConstraints/0");

        assertThat(constraint.path("whenUnsatisfiable").asString()).isEqualTo("ScheduleAnyway");
        assertThat(constraint.at("/labelSelector/matchExpressions"))
                .isEqualTo(
                        yaml(
                                "[{key: statefulset.kubernetes.io/pod-name, operator: In, values: [db-0, other-0]}]"));
    }

    @Test
    void theOldPodsOfAnArgoRolloutAreLeftOutByItsOwnLabel() {
        SmallCluster cluster =
                nodes().enforce(THREE)
                        .deployed(100, "x-x1-1@a1")
                        .change(
                                "x-x1-1",
                                pod ->
                                        pod.labels =
                                                Map.of(
                                                        "app",
                                                        "db",
                                                        "rollouts-pod-template-hash",
                                                        "x1"));
        ObjectNode review = Reviewed.db0("metadata: {labels: {rollouts-pod-template-hash: x2}}");
        ((ObjectNode) review.at("/request/object/metadata/ownerReferences/0"))
                .put("kind", "ReplicaSet")
                .put("name", "x-x2");

        assertThat(
                        Reviewed.pod(cluster.view(), review)
                                .at(
                                        "/spec/topologySpreadConstraints/0/labelSelector/matchExpressions"))
                .isEqualTo(
                        yaml("[{key: rollouts-pod-template-hash, operator: NotIn, values: [x1]}]"));
    }

    @Test
    void onlyAHardConstraintCountsTheOldPodsOfARollout() {
        SmallCluster cluster =
                nodes().enforce(THREE + ", spread: [{domain: node, max: 1, mode: Required}]")
                        .deployed(100, "x-x1-1@a1", "y-y1-1@b1", "z-z1-1@c1")
                        .deployed(200, "z-z2-1");
        ObjectNode review = Reviewed.db0("metadata: {labels: {pod-template-hash: x2}}");
        ((ObjectNode) review.at("/request/object/metadata/ownerReferences/0"))
                .put("kind", "ReplicaSet")
                .put("name", "x-x2");

        JsonNode constraints =
                Reviewed.pod(cluster.view(), review).at("/spec/topologySpreadConstraints");

        assertThat(constraints.at("/0/whenUnsatisfiable").asString()).isEqualTo("DoNotSchedule");
        assertThat(constraints.at("/0/labelSelector").has("matchExpressions")).isFalse();
        assertThat(constraints.at("/1/labelSelector/matchExpressions"))
                .isEqualTo(yaml("[{key: pod-template-hash, operator: NotIn, values: [x1, z1]}]"));
    }

    @Test
    void aLabelThatNoNodeHasGetsNoConstraint() {
        String spec =
                "{enforcement: Enforce, selector: {matchLabels: {app: db}}, domains: [{name: rack, key: example.org/rack}], roles: [{replication: {factor: 3}, spread: [{domain: rack}]}]}";

        JsonNode constraints =
                db0(nodes().policy("p", spec).view()).at("/spec/topologySpreadConstraints");

        assertThat(constraints.findValuesAsString("topologyKey"))
                .containsExactly("kubernetes.io/hostname");
    }

    @Test
    void podsThatShareAVolumeAreNotSpreadAgainstEachOther() {
        SmallCluster cluster =
                nodes().enforce(THREE).db("db-old@a1").replicated("db-old", Amount.Word.One, "a1");
        ObjectNode review =
                Reviewed.db0(
                        """
                        spec:
                          containers: [{name: c, image: x}]
                          volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-old}}]
                        """);
        ((ObjectNode) review.at("/request/object/metadata/labels")).put("pod-template-hash", "h");
        ((ObjectNode) review.at("/request/object/metadata/ownerReferences/0"))
                .put("kind", "ReplicaSet");

        assertThat(
                        Reviewed.pod(cluster.view(), review)
                                .at("/spec")
                                .has("topologySpreadConstraints"))
                .isFalse();

        cluster.change("db-old", pod -> pod.terminating = true);
        assertThat(
                        Reviewed.pod(cluster.view(), review)
                                .at("/spec/topologySpreadConstraints")
                                .findValues("matchExpressions"))
                .hasSize(2)
                .containsOnly(yaml("[{key: pod-template-hash, operator: NotIn, values: [h]}]"));
    }
}
