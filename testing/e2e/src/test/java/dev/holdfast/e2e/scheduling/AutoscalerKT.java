package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Listed zones and placeholders, with the configuration and the permissions that the chart gives.
 * The default kube-scheduler does not ask Holdfast, so it judges placeholders as an autoscaler
 * does.
 *
 * <p>The test with the real cluster-autoscaler is skipped unless {@code
 * -Dholdfast.cluster-autoscaler=PROGRAM} names a build with the kwok provider.
 */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AutoscalerKT {
    /** Names a program of cluster-autoscaler that has the kwok provider. */
    private static final String AUTOSCALER = "holdfast.cluster-autoscaler";

    private static final String POOL = "example.org/pool";

    private static final String POLICY =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: db, namespace: %s}
            spec:
              enforcement: Enforce
              selector: {matchLabels: {app: db}}
            %s
            """;

    private static final String THREE_ZONES =
            """
            domains: [{name: zone, key: topology.kubernetes.io/zone, values: [a, b, c]}]
            roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
            """;

    private static final String MEMBER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: db-%d, namespace: %s, labels: {app: db, holdfast.dev/policy: db}}
            spec:
              nodeName: "%s"
              schedulerName: holdfast-scheduler
              nodeSelector: {example.org/pool: db}
              tolerations: [{key: dedicated, value: db, effect: NoSchedule}]
              containers:
              - name: db
                image: db
                resources: {requests: {cpu: 1500m, memory: 1Gi}, limits: {example.org/disk: 1}}
            ---
            """;

    /** The node groups of the kwok provider: one in zone a and one in zone c, both empty. */
    private static final String NODE_GROUPS =
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kwok-provider-config, namespace: default}
            data:
              config: |
                apiVersion: v1alpha1
                readNodesFrom: configmap
                nodegroups: {fromNodeLabelKey: example.org/group}
                nodes: {skipTaint: true}
                configmap: {name: kwok-provider-templates}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kwok-provider-templates, namespace: default}
            data:
              templates: |
                apiVersion: v1
                kind: List
                items:
                - apiVersion: v1
                  kind: Node
                  metadata:
                    name: group-a
                    annotations: {cluster-autoscaler.kwok.nodegroup/max-count: "5"}
                    labels: {example.org/group: a, topology.kubernetes.io/zone: a, example.org/pool: db}
                  status:
                    allocatable: {cpu: "2", memory: 8Gi, pods: "10", example.org/disk: "8"}
                    capacity: {cpu: "2", memory: 8Gi, pods: "10", example.org/disk: "8"}
                - apiVersion: v1
                  kind: Node
                  metadata:
                    name: group-c
                    annotations: {cluster-autoscaler.kwok.nodegroup/max-count: "5"}
                    labels: {example.org/group: c, topology.kubernetes.io/zone: c, example.org/pool: db}
                  status:
                    allocatable: {cpu: "2", memory: 8Gi, pods: "10", example.org/disk: "8"}
                    capacity: {cpu: "2", memory: 8Gi, pods: "10", example.org/disk: "8"}
            """;

    private final Cluster cluster;
    private final Path folder;
    private final String home;
    private final InProcess holdfast;
    private final List<String> nodes;

    AutoscalerKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        this.home = cluster.namespace();
        this.nodes = List.of(addNode("a", "16"), addNode("b", "16"));
        cluster.kubectl("label", "namespace", home, "pod-security.kubernetes.io/enforce=restricted")
                .orThrow();
        this.holdfast =
                new InProcess(
                        cluster,
                        InProcess.settings(
                                        cluster.kubeconfigFor(
                                                "system:serviceaccount:" + home + ":holdfast"))
                                .with("leader", installChart()));
        cluster.startScheduler();
        holdfast.startScheduler();
    }

    /** Applies the chart's roles and PriorityClass, and reads what it tells the leader. */
    private Map<?, ?> installChart() throws IOException {
        String objects =
                Helm.on(cluster, folder)
                        .run(
                                "template",
                                "holdfast",
                                Manifests.CHART,
                                "--namespace=" + home,
                                "--set=placeholders.enabled=true,config.leader.namespace=" + home,
                                "--show-only=templates/roles.yaml",
                                "--show-only=templates/placeholders.yaml",
                                "--show-only=templates/configuration.yaml");
        Path file = Files.writeString(folder.resolve("chart.yaml"), objects);
        cluster.kubectl("apply", "-f", file.toString()).orThrow();
        String text =
                cluster.client().configMaps().inNamespace(home).list().getItems().stream()
                        .flatMap(map -> Stream.ofNullable(map.getData().get("serve.yaml")))
                        .findFirst()
                        .orElseThrow();
        return (Map<?, ?>) new YAMLMapper().readValue(text, Map.class).get("leader");
    }

    @AfterEach
    void emptyZoneC() {
        cluster.client().pods().inAnyNamespace().withLabel("app", "db").withGracePeriod(0).delete();
        cluster.client().nodes().withLabel(NodeSpec.ZONE, "c").delete();
        holdfast.awaitView(view -> view.nodeCount() == 2, "the nodes of a and b only");
        cluster.await(() -> placeholders().isEmpty(), "no placeholder left");
    }

    @AfterAll
    void close() {
        holdfast.close();
    }

    private String addNode(String zone, String cpus) {
        NodeSpec node = NodeSpec.of(1).inZone(zone).labelled(POOL, "db").allocatable("cpu", cpus);
        return cluster.addNodes(node.allocatable("example.org/disk", "8")).getFirst();
    }

    /** A namespace where two members run in a and b, and {@code db-2} is new. */
    private String database(String spec) {
        String namespace = cluster.namespace();
        cluster.apply(
                POLICY.formatted(namespace, spec.indent(2))
                        + "---\n"
                        + MEMBER.formatted(0, namespace, nodes.get(0))
                        + MEMBER.formatted(1, namespace, nodes.get(1)));
        holdfast.awaitView(
                view -> view.policy(namespace, "db") != null && view.pods(namespace).size() == 2,
                "two members");
        cluster.apply(MEMBER.formatted(2, namespace, ""));
        return namespace;
    }

    private List<Pod> placeholders() {
        return cluster.client()
                .pods()
                .inNamespace(home)
                .withLabel(WellKnown.PLACEHOLDER)
                .list()
                .getItems();
    }

    private Pod awaitUnschedulablePlaceholder() {
        cluster.await(
                () ->
                        placeholders().stream()
                                .flatMap(pod -> pod.getStatus().getConditions().stream())
                                .anyMatch(
                                        condition -> "Unschedulable".equals(condition.getReason())),
                "an unschedulable placeholder");
        return placeholders().getFirst();
    }

    private Optional<String> nodeOfThird(String namespace) {
        Pod pod = cluster.client().pods().inNamespace(namespace).withName("db-2").get();
        return Optional.ofNullable(pod.getSpec().getNodeName());
    }

    /** The zone where {@code db-2} runs, once it does and no placeholder is left. */
    private String awaitZoneOfThird(String namespace) {
        cluster.await(
                () -> nodeOfThird(namespace).isPresent(), Duration.ofMinutes(2), "db-2 bound");
        cluster.await(() -> placeholders().isEmpty(), "no placeholder left");
        String node = nodeOfThird(namespace).orElseThrow();
        return cluster.client()
                .nodes()
                .withName(node)
                .get()
                .getMetadata()
                .getLabels()
                .getOrDefault(NodeSpec.ZONE, "");
    }

    @Test
    void placeholderAsksForTheEmptyZoneAndLeavesTheNewNodeToTheMember() {
        String namespace = database(THREE_ZONES);

        Pod placeholder = awaitUnschedulablePlaceholder();

        assertThat(nodeOfThird(namespace)).isEmpty();
        assertThat(placeholder.getMetadata().getAnnotations())
                .containsEntry(WellKnown.PLACEHOLDER_FOR, namespace + "/db-2");
        assertThat(placeholder.getSpec().getNodeSelector()).isEqualTo(Map.of(NodeSpec.ZONE, "c"));
        assertThat(placeholder.getSpec().getAffinity().getNodeAffinity().toString()).contains(POOL);
        assertThat(placeholder.getSpec().getTolerations())
                .extracting(Toleration::getKey)
                .contains("dedicated");
        assertThat(placeholder.getSpec().getPriority()).isBetween(-10, -1);
        assertThat(placeholder.getSpec().getContainers().getFirst().getResources().getRequests())
                .isEqualTo(
                        Map.of(
                                "cpu", new Quantity("1500m"),
                                "memory", new Quantity("1Gi"),
                                "example.org/disk", new Quantity("1")));
        cluster.await(
                () -> holdfast.metric("holdfast_placeholders ") == 1,
                "the placeholder in the metrics");

        // Room for one of the two.
        addNode("c", "2");

        assertThat(awaitZoneOfThird(namespace)).isEqualTo("c");
    }

    @Test
    @Thorough
    void memberGetsTheNodeThatItsPlaceholderTookFirst() {
        String namespace = database(THREE_ZONES);
        awaitUnschedulablePlaceholder();
        holdfast.stopScheduler();
        try {
            addNode("c", "2");
            cluster.await(() -> placeholders().isEmpty(), "the placeholder bound and deleted");
        } finally {
            holdfast.startScheduler();
        }

        assertThat(awaitZoneOfThird(namespace)).isEqualTo("c");
    }

    @Test
    @Thorough
    void memberStartsElsewhereWhenNoNodeComes() {
        String namespace = database(THREE_ZONES);
        awaitUnschedulablePlaceholder();

        cluster.apply(POLICY.formatted(namespace, (THREE_ZONES + "maxWait: 1s").indent(2)));

        assertThat(awaitZoneOfThird(namespace)).isIn("a", "b");
    }

    @Test
    @Thorough
    void placeholderStaysOffNodesWithMembersAndGoesWithItsPriorityClass() {
        database(
                """
                domains: [{name: zone, key: topology.kubernetes.io/zone, values: [a]}]
                roles: [{replication: {factor: 3}, spread: [{domain: node, max: 1, mode: Required}]}]
                """);

        assertThat(awaitUnschedulablePlaceholder().getStatus().getConditions().toString())
                .contains("didn't match pod anti-affinity rules");

        cluster.kubectl("delete", "priorityclass", "holdfast-placeholder", "--wait=false")
                .orThrow();
        try {
            cluster.await(() -> placeholders().isEmpty(), "the placeholder collected");
        } finally {
            cluster.kubectl("apply", "-f", folder.resolve("chart.yaml").toString()).orThrow();
        }
    }

    @Test
    @Tag("full")
    @EnabledIfSystemProperty(named = AUTOSCALER, matches = ".+")
    void clusterAutoscalerAddsOneNodeInTheEmptyZoneAndOneMoreWhenThatIsFull()
            throws IOException, InterruptedException {
        cluster.apply(NODE_GROUPS);
        Process autoscaler = startAutoscaler();
        try {
            assertThat(awaitZoneOfThird(database(THREE_ZONES))).isEqualTo("c");
            assertThat(awaitZoneOfThird(database(THREE_ZONES))).isEqualTo("c");
            assertThat(cluster.client().nodes().list().getItems()).hasSize(4);
        } finally {
            autoscaler.destroyForcibly().waitFor();
        }
    }

    private Process startAutoscaler() throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                        System.getProperty(AUTOSCALER, ""),
                        "--cloud-provider=kwok",
                        "--kubeconfig=" + cluster.kubeconfig(),
                        "--namespace=default",
                        "--address=127.0.0.1:0",
                        "--leader-elect=false",
                        "--scan-interval=1s",
                        "--v=2");
        builder.environment()
                .putAll(
                        Map.of(
                                "KWOK_PROVIDER_MODE", "local",
                                "KUBECONFIG", cluster.kubeconfig().toString(),
                                "POD_NAMESPACE", "default",
                                "NO_PROXY", "*"));
        return builder.redirectErrorStream(true)
                .redirectOutput(Path.of("target", "cluster-autoscaler.log").toFile())
                .start();
    }
}
