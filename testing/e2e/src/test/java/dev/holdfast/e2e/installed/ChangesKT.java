package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static dev.holdfast.e2e.fixture.Holdfast.ZONES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Where the members of an enforced policy are after a rolling update or a scale-down. */
@SharedInstallation
final class ChangesKT {
    private static final String DEPLOYMENT =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db}
            spec:
              replicas: 3
              selector: {matchLabels: {app: db}}
              strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
              template:
                metadata: {labels: {app: db, version: "%1$d"}, annotations: {holdfast.dev/ready-after: %2$s}}
                spec:
                  containers: [{name: main, image: "db:%1$d", resources: {requests: {cpu: 100m}}}]
                  %3$s
            """;
    private static final String ONE_ON_A_NODE =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}";
    private static final String FILLER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: filler-%1$s}
            spec:
              nodeName: %1$s
              containers: [{name: main, image: filler, resources: {requests: {cpu: %2$d, memory: %3$dGi}}}]
            """;

    private final Cluster cluster;
    private final Installed holdfast;

    ChangesKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
    }

    /** A pod that waited for a better node would never start here. */
    private Namespaced namespaceWithoutMaxWait() {
        String namespace = cluster.namespace();
        holdfast.enforce(namespace, List.of("db"));
        return cluster.in(namespace);
    }

    private void fill(String node, int cpus) {
        cluster.in(cluster.namespace()).apply(FILLER.formatted(node, cpus, 4 * cpus));
    }

    /** Returns the zones of the three pods, once they all have that version. */
    private static List<String> rollOut(Namespaced in, int version, String podSpec) {
        in.apply(DEPLOYMENT.formatted(version, "0s", podSpec));
        return zones(
                in.awaitPods(
                        pods ->
                                pods.size() == 3
                                        && pods.stream()
                                                .allMatch(pod ->
                                                        Namespaced.serves(pod)
                                                                && has(pod, version)),
                        "version " + version + " serves"));
    }

    private static boolean has(Pod pod, int version) {
        return String.valueOf(version).equals(pod.getMetadata().getLabels().get("version"));
    }

    private static List<String> zones(List<Pod> pods) {
        return pods.stream()
                .map(pod -> Holdfast.zone(pod.getSpec().getNodeName()))
                .sorted()
                .toList();
    }

    @Test
    void aRollingUpdateEndsInThreeZonesAlthoughOneIsFuller() {
        cluster.addZones(2).stream()
                .filter(node -> node.startsWith("c"))
                .forEach(node -> fill(node, 11));
        Namespaced in = namespaceWithoutMaxWait();

        for (int version = 1; version <= 3; version++) {
            assertThat(rollOut(in, version, "")).as("version %d", version).isEqualTo(ZONES);
        }
    }

    @Test
    void aRollingUpdateWithARequiredAntiAffinityOnFourNodesDoesNotWait() {
        cluster.addNodes("a", 2);
        cluster.addNodes("b", 1);
        cluster.addNodes("c", 1);
        Namespaced in = namespaceWithoutMaxWait();
        assertThat(rollOut(in, 1, ONE_ON_A_NODE)).isEqualTo(ZONES);

        // The old pods leave one node to each new pod, so Holdfast has no choice.
        assertThat(rollOut(in, 2, ONE_ON_A_NODE)).hasSize(3);
    }

    @Test
    void whileARollingUpdateIsPausedAnOldPodIsReplacedInItsZone() {
        cluster.addZones(2);
        Namespaced in = namespaceWithoutMaxWait();
        rollOut(in, 1, "");
        in.apply(DEPLOYMENT.formatted(2, "1h", ""));
        in.awaitPods(
                pods ->
                        pods.stream()
                                .anyMatch(
                                        pod -> has(pod, 2) && pod.getSpec().getNodeName() != null),
                "a new pod has a node");
        in.kubectl("rollout", "pause", "deployment/db").orThrow();

        String deleted =
                in.pods().stream()
                        .filter(pod -> has(pod, 1))
                        .findFirst()
                        .orElseThrow()
                        .getMetadata()
                        .getName();
        in.deletePod(deleted);

        List<Pod> after =
                in.awaitPods(
                        pods ->
                                pods.stream().filter(Namespaced::serves).count() == 3
                                        && pods.stream()
                                                .noneMatch(pod ->
                                                        pod.getMetadata()
                                                                .getName()
                                                                .equals(deleted)),
                        "three old pods serve again");
        assertThat(zones(after.stream().filter(Namespaced::serves).toList())).isEqualTo(ZONES);
    }

    @Test
    void aStatefulSetThatShrinksFromFiveKeepsThreeZones() {
        cluster.addZones(2).stream()
                .filter(node -> node.startsWith("c"))
                .forEach(node -> fill(node, 11));
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        Namespaced in = cluster.in(namespace);
        cluster.createStatefulSet(holdfast.members(namespace, 5));
        in.awaitServing(5);

        for (int replicas : List.of(4, 3)) {
            in.kubectl("scale", "statefulset/db", "--replicas=" + replicas).orThrow();
            in.awaitPods(pods -> pods.size() == replicas, replicas + " pods are left");
        }

        assertThat(zones(in.pods())).isEqualTo(ZONES);
    }

    @Test
    void clusterAutoscalerMayNotTakeTheLastNodeOfAZone() {
        List<String> nodes = cluster.addZones(1);
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String member = "db-" + holdfast.startThreeMembers(namespace).indexOf(nodes.getLast());
        Supplier<CommandResult> eviction = () -> holdfast.tryEviction(namespace, member);
        eviction.get().orThrow();

        cluster.kubectl(
                        "taint",
                        "node",
                        nodes.getLast(),
                        "ToBeDeletedByClusterAutoscaler=1:NoSchedule")
                .orThrow();

        cluster.await(() -> eviction.get().errors().contains("HF4012"), "the eviction is refused");
        assertThat(eviction.get().errors())
                .contains(
                        "%s is kept for %s/%s".formatted(nodes.getLast(), namespace, member),
                        "would not survive the loss of 1 zone",
                        "kubectl annotate");

        cluster.addNodes("c", 1);
        cluster.await(() -> eviction.get().exitCode() == 0, "the member may go to the other node");
    }
}
