package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operators that make pods compare the live pod with the one that they want, each in its own way.
 * The policy here asks for everything that the webhook can write.
 */
final class OperatorsTest {
    private static final ClusterView VIEW =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .db("db-0")
                    .replicated("db-0", Amount.Word.Any, "a1", "b1")
                    .enforce(
                            """
                            replication: {factor: 3}, dataLocality: {mode: Required}, spread: [{domain: zone}, {domain: node}],
                            overrides: {labels: {l: v}, annotations: {a: v},
                              containers: [{name: c, image: other, args: [a], env: [{name: E, value: v}], resources: {requests: {cpu: 7}}}]}
                            """)
                    .view();

    /** The operator wants this pod, and decides whether the live one is still it. */
    record Operator(
            String name, String apiVersion, String kind, BiPredicate<JsonNode, JsonNode> same) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Arguments> operators() {
        return Stream.of(
                        new Operator(
                                "CloudNativePG",
                                "postgresql.cnpg.io/v1",
                                "Cluster",
                                OperatorsTest::cloudNativePg),
                        new Operator(
                                "Vitess",
                                "planetscale.com/v2",
                                "VitessShard",
                                OperatorsTest::vitess),
                        new Operator(
                                "KubeBlocks",
                                "workloads.kubeblocks.io/v1",
                                "InstanceSet",
                                OperatorsTest::kubeBlocks),
                        new Operator(
                                "Strimzi",
                                "core.strimzi.io/v1",
                                "StrimziPodSet",
                                OperatorsTest::annotations),
                        new Operator(
                                "TiDB",
                                "core.pingcap.com/v1alpha1",
                                "TiKV",
                                OperatorsTest::annotations),
                        new Operator(
                                "FoundationDB",
                                "apps.foundationdb.org/v1beta2",
                                "FoundationDBCluster",
                                OperatorsTest::foundationDb),
                        new Operator(
                                "OceanBase",
                                "oceanbase.oceanbase.com/v1alpha1",
                                "OBServer",
                                OperatorsTest::oceanBase),
                        new Operator(
                                "one that nobody has looked at",
                                "example.org/v1",
                                "Database",
                                OperatorsTest::everythingButTheScheduler))
                .map(Arguments::of);
    }

    @ParameterizedTest
    @MethodSource("operators")
    void theOperatorSeesThePodThatItWants(Operator operator) {
        ObjectNode review =
                Reviewed.db0(
                        """
                        metadata:
                          annotations: {revision: r1}
                          ownerReferences: [{apiVersion: %s, kind: %s, name: x, uid: u, controller: true}]
                        spec:
                          affinity: {podAntiAffinity: {}}
                          volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
                          containers: [{name: c, image: x, resources: {requests: {cpu: "1"}}}]
                        """
                                .formatted(operator.apiVersion, operator.kind));

        Reviewed pod = Reviewed.pod(VIEW, review);

        assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        assertThat(pod.at("/spec/schedulerName").asString()).isEqualTo(Reviewed.SCHEDULER);
        JsonNode wanted = review.at("/request/object");
        assertThat(operator.same.test(wanted, pod.object())).isTrue();
        // What the webhook writes on a pod of a StatefulSet would be noticed.
        ObjectNode ofSet = review.deepCopy();
        ((ObjectNode) ofSet.at("/request/object/metadata/ownerReferences/0"))
                .put("apiVersion", "apps/v1")
                .put("kind", "StatefulSet");
        assertThat(operator.same.test(wanted, Reviewed.pod(VIEW, ofSet).object())).isFalse();
    }

    /** internal/controller/cluster_upgrade.go: the image, and annotations. */
    private static boolean cloudNativePg(JsonNode wanted, JsonNode live) {
        return same(wanted, live, "/spec/containers/0/image")
                && same(wanted, live, "/spec/volumes")
                && annotations(wanted, live);
    }

    /**
     * pkg/operator/vttablet/pod.go: puts what it wants over the live pod, which must not change.
     * Resources are merged, affinity and the rest of a container are not.
     */
    private static boolean vitess(JsonNode wanted, JsonNode live) {
        ObjectNode updated = (ObjectNode) live.deepCopy();
        ObjectNode spec = updated.withObjectProperty("spec");
        spec.set("affinity", wanted.at("/spec/affinity"));
        ObjectNode container = (ObjectNode) wanted.at("/spec/containers/0").deepCopy();
        ObjectNode resources = (ObjectNode) live.at("/spec/containers/0/resources").deepCopy();
        Reviewed.merge(resources, wanted.at("/spec/containers/0/resources"));
        container.set("resources", resources);
        spec.withArrayProperty("containers").set(0, container);
        Reviewed.merge(
                updated.withObjectProperty("metadata").withObjectProperty("labels"),
                wanted.at("/metadata/labels"));
        return updated.equals(live) && annotations(wanted, live);
    }

    /** pkg/controller/instanceset/in_place_update_util.go: images, processor and memory. */
    private static boolean kubeBlocks(JsonNode wanted, JsonNode live) {
        return wanted.at("/spec/containers").size() == live.at("/spec/containers").size()
                && same(wanted, live, "/spec/containers/0/image")
                && same(wanted, live, "/spec/containers/0/resources/requests/cpu")
                && same(wanted, live, "/spec/containers/0/resources/limits/cpu")
                && labels(wanted, live)
                && annotations(wanted, live);
    }

    /** internal/pod_helper.go: a hash in an annotation, and the labels that it sets. */
    private static boolean foundationDb(JsonNode wanted, JsonNode live) {
        return labels(wanted, live) && annotations(wanted, live);
    }

    /** internal/resource/observer: image, processor, memory, and which containers there are. */
    private static boolean oceanBase(JsonNode wanted, JsonNode live) {
        return kubeBlocks(wanted, live);
    }

    /** The revision, or the last template, in an annotation. */
    private static boolean annotations(JsonNode wanted, JsonNode live) {
        return same(wanted, live, "/metadata/annotations");
    }

    private static boolean labels(JsonNode wanted, JsonNode live) {
        return wanted.at("/metadata/labels").properties().stream()
                .allMatch(label ->
                        label.getValue().equals(live.at("/metadata/labels").get(label.getKey())));
    }

    private static boolean everythingButTheScheduler(JsonNode wanted, JsonNode live) {
        ObjectNode spec = (ObjectNode) live.path("spec").deepCopy();
        spec.set("schedulerName", wanted.at("/spec/schedulerName"));
        return spec.equals(wanted.path("spec"))
                && labels(wanted, live)
                && annotations(wanted, live);
    }

    private static boolean same(JsonNode wanted, JsonNode live, String pointer) {
        return wanted.at(pointer).equals(live.at(pointer));
    }

    @Test
    void everyKnownOwnerIsOnThePage() throws IOException {
        List<String> page = Files.readAllLines(Path.of("README.md"));

        assertThat(EditScope.KNOWN)
                .allSatisfy(group ->
                        assertThat(page).anyMatch(line -> line.contains("`" + group + "`")));
    }
}
