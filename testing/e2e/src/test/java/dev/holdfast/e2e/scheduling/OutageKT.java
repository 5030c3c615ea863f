package dev.holdfast.e2e.scheduling;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Members wait for a better zone only while they can use it, and only for so long. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageKT {

    private final Cluster cluster;
    private final InProcess holdfast;
    private final List<String> a;
    private final List<String> b;

    OutageKT(Cluster cluster) {
        this.cluster = cluster;
        NodeSpec pool = NodeSpec.of(2).labelled("pool", "db");
        a = cluster.addNodes(pool.inZone("a"));
        b = cluster.addNodes(pool.inZone("b"));
        cluster.addNodes("c", 2);
        cluster.addNodes("gpu", 2);
        kubectl("taint node", "gpu", "nvidia.com/gpu=present:NoSchedule");
        this.holdfast = new InProcess(cluster);
    }

    @BeforeAll
    void startTheSchedulerThatWePrint() {
        holdfast.startScheduler();
    }

    @AfterAll
    void close() {
        holdfast.close();
    }

    private String namespace(int factor, String maxWait) {
        return holdfast.namespaceWithSpec(
                """
                maxWait: %s
                roles:
                - replication: {factor: %d}
                  survive: [{lose: {zone: 1}}]
                """
                        .formatted(maxWait, factor));
    }

    /** kubectl with all nodes of a zone. */
    private void kubectl(String verb, String zone, String... more) {
        Stream<String> arguments =
                Stream.of(
                                verb.split(" ", -1),
                                new String[] {"-l", NodeSpec.ZONE + "=" + zone},
                                more)
                        .flatMap(Arrays::stream);
        cluster.kubectl(arguments.toArray(String[]::new)).orThrow();
    }

    private List<Pod> pods(String namespace) {
        return cluster.client().pods().inNamespace(namespace).list().getItems();
    }

    private Set<String> uids(String namespace) {
        return pods(namespace).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    @Test
    void aTaintedZoneHoldsNobodyUp() {
        String namespace = namespace(4, "Unlimited");
        StatefulSet set = holdfast.grown(holdfast.members(namespace, 1), namespace, 4);

        // A zone for each of the four would be better, but nobody tolerates the taint of one.
        assertThat(holdfast.membersByZone(set)).containsOnlyKeys("a", "b", "c").containsValue(2L);
        assertThat(cluster.in(namespace).messages("db-3")).doesNotContain("HF");
    }

    @Test
    @Thorough
    void aNodePoolInTwoZonesHoldsNobodyUp() {
        String namespace = namespace(3, "Unlimited");
        StatefulSet set =
                holdfast.grown(
                        holdfast.members(namespace, 1).selectingNodes("pool", "db"), namespace, 3);

        assertThat(holdfast.membersByZone(set)).containsOnlyKeys("a", "b");
        assertThat(cluster.in(namespace).messages("db-2")).doesNotContain("HF");
    }

    /** No volume holds the member, and other zones have free nodes. */
    @Test
    void whileANodeRebootsNobodyMovesAndItsMemberComesBackToIt() throws IOException {
        String namespace = namespace(3, "Unlimited");
        String rebooting = b.getLast();
        kubectl("label node", "a", "reboot=yes");
        kubectl("label node", "c", "reboot=yes");
        cluster.kubectl("label", "node", rebooting, "reboot=yes").orThrow();
        StatefulSet set =
                holdfast.grown(
                        holdfast.members(namespace, 1).selectingNodes("reboot", "yes"),
                        namespace,
                        3);
        Map<String, String> placed = cluster.awaitPlacement(set);
        String member =
                placed.keySet().stream()
                        .filter(pod -> rebooting.equals(placed.get(pod)))
                        .findFirst()
                        .orElseThrow();
        Set<String> before = uids(namespace);

        cluster.failNode(rebooting);
        try {
            cluster.in(namespace).deletePod(member, "--force");
            cluster.in(namespace).awaitMessage(member, "4 HF1007: ");
            assertThat(cluster.placement(set)).doesNotContainKey(member);
        } finally {
            cluster.healNode(rebooting);
        }

        assertThat(cluster.awaitPlacement(set)).isEqualTo(placed);
        assertThat(uids(namespace)).filteredOn(before::contains).hasSize(2);
    }

    /** A volume that every zone can attach, as of a storage system in the network. */
    private void addNetworkVolume(String name) {
        cluster.apply(
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  storageClassName: network
                  nfs: {server: storage, path: /%s}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: %s, operator: Exists}]
                """
                        .formatted(name, name, NodeSpec.ZONE));
    }

    @Test
    @Thorough
    void aMemberOfASilentNodeStartsElsewhereAfterTheCommandThatSurvivePrints() throws IOException {
        String namespace = namespace(3, "Unlimited");
        cluster.addStorageClass("network");
        List.of("net-0", "net-1", "net-2").forEach(this::addNetworkVolume);
        StatefulSet set =
                holdfast.grown(
                        holdfast.members(namespace, 1).claiming("data", "network", "1Gi"),
                        namespace,
                        3);
        String node = requireNonNull(cluster.awaitPlacement(set).get("db-1"));
        Set<String> before = uids(namespace);
        cluster.failNode(node);
        try {
            assertThat(
                            Holdfast.condition(
                                            holdfast.awaitStatus(namespace, "NodeUnreachable"),
                                            "NodeUnreachable")
                                    .toString())
                    .contains(node);
            holdfast.running()
                    .await(
                            "time in which a goal failed",
                            () ->
                                    holdfast.running()
                                                    .metric(
                                                            "holdfast_service_level_seconds_total{policy=\"%s/db\",result=\"fail\""
                                                                    .formatted(namespace))
                                            > 0);
            Run survive =
                    Run.of(
                            "survive",
                            "-n",
                            namespace,
                            "--kubeconfig",
                            cluster.kubeconfig().toString());
            String command =
                    survive.out()
                            .lines()
                            .map(String::strip)
                            .filter(line -> line.startsWith("kubectl taint node " + node + " "))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError(survive.toString()));

            cluster.kubectl(command.replaceFirst("kubectl ", "").split(" ", -1)).orThrow();
            cluster.await(
                    () -> pods(namespace).size() == 3 && !uids(namespace).equals(before),
                    "db-1 recreated");
            assertThat(cluster.awaitPlacement(set).get("db-1")).isNotEqualTo(node);
            assertThat(uids(namespace)).filteredOn(before::contains).hasSize(2);
        } finally {
            cluster.kubectl("taint", "node", node, "node.kubernetes.io/out-of-service-");
            cluster.healNode(node);
        }
    }

    /** The last one: the zone does not come back. */
    @Test
    @Tag("full")
    @Tag("old-kubernetes")
    @Order(Integer.MAX_VALUE)
    void membersOfALostZoneComeBackInTheOthers() {
        String namespace = namespace(5, "Unlimited");
        StatefulSet set = holdfast.grown(holdfast.members(namespace, 1), namespace, 5);
        String zone =
                holdfast.membersByZone(set).entrySet().stream()
                        .filter(entry -> entry.getValue() == 2)
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElseThrow();

        cluster.failZone(zone);
        Set<String> before = uids(namespace);
        kubectl("delete node", zone);
        cluster.await(
                () -> uids(namespace).stream().filter(before::contains).count() == 3,
                "the pods of the lost zone gone");

        assertThat(cluster.awaitPlacement(set)).hasSize(5);
        assertThat(holdfast.membersByZone(set)).hasSize(2).doesNotContainKey(zone);
    }
}
