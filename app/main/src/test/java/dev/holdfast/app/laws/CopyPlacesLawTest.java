package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No advice, drain or score counts on a node that a plan refuses for the same class and size. A
 * volume has its only Longhorn replica on n1, and the disks of three other nodes are random.
 */
final class CopyPlacesLawTest {
    private static final List<String> OTHERS = List.of("n2", "n3", "n4");
    private static final long GIB = 1L << 30;
    private static final String NODE =
            """
            {apiVersion: v1, kind: Node, metadata: {name: $node, labels: {kubernetes.io/hostname: $node, topology.kubernetes.io/zone: $node}},
              status: {allocatable: {cpu: 8, pods: 100}, conditions: [{type: Ready, status: 'True'}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: instance-manager-$node, namespace: longhorn-system, labels: {node: $node},
              ownerReferences: [{kind: InstanceManager, name: $node, controller: true}]},
              spec: {nodeName: $node}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
            ---
            {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: instance-manager-$node, namespace: longhorn-system},
              spec: {minAvailable: 1, selector: {matchLabels: {node: $node}}}}
            ---
            {apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: $node, namespace: longhorn-system},
              spec: {allowScheduling: true, disks: {d: {allowScheduling: true, tags: [%s], diskType: %s}}},
              status: {conditions: [{type: Ready, status: 'True'}], diskStatus: {d: {diskUUID: $node,
                storageMaximum: %d, storageScheduled: %d, storageAvailable: %d, conditions: [{type: Ready, status: 'True'}]}}}}
            ---
            """;
    private static final String APPLICATION =
            """
            {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}}
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {holdfast.dev/locality: Preferred}}}
            ---
            {apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: {name: storage-over-provisioning-percentage, namespace: longhorn-system}, value: '%d'}
            ---
            {apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: {name: node-drain-policy, namespace: longhorn-system}, value: block-for-eviction}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: driver.longhorn.io,
              parameters: {numberOfReplicas: '1', diskSelector: ssd, dataLocality: best-effort}}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: probe}, provisioner: driver.longhorn.io,
              volumeBindingMode: WaitForFirstConsumer, parameters: {numberOfReplicas: '1', diskSelector: ssd, dataLocality: strict-local}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {storageClassName: fast, claimRef: {namespace: shop, name: data},
              csi: {driver: driver.longhorn.io, volumeHandle: pv}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}, spec: {storageClassName: fast, volumeName: pv}}
            ---
            {apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: pv, namespace: longhorn-system},
              spec: {numberOfReplicas: 1, size: '107374182400', dataLocality: best-effort%s}, status: {currentNodeID: n1}}
            ---
            {apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: pv-r, namespace: longhorn-system},
              spec: {volumeName: pv, nodeID: n1, diskID: n1, active: true, failedAt: '', healthyAt: '2026-01-01T00:00:00Z'}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: wiki-0, namespace: shop, labels: {app: wiki}, ownerReferences: [{kind: StatefulSet, name: wiki, controller: true}]},
              spec: {nodeName: n1, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]},
              status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
            """;
    private static final String POLICY =
            """
            ---
            {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: wiki, namespace: shop},
              spec: {selector: {matchLabels: {app: wiki}}, roles: [{replication: {factor: 1}, survive: [{lose: {node: 1}, after: Failover}]}]}}
            """;
    private static final String PROBE =
            """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: probe, namespace: shop},
              spec: {storageClassName: probe, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: probe, namespace: shop}, spec: {nodeSelector: {kubernetes.io/hostname: %s},
              containers: [{name: main, image: probe}], volumes: [{name: data, persistentVolumeClaim: {claimName: probe}}]}}
            """;

    @TempDir private Path folder;

    static LongStream seeds() {
        return LongStream.range(0, Effort.of(12, 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allAgreeWithThePlan(long seed) throws IOException {
        String cluster = cluster(new SplittableRandom(seed));
        List<String> taking = new ArrayList<>();
        for (String node : OTHERS) {
            Path probe =
                    Files.writeString(
                            folder.resolve("probe.yaml"), "---\n" + PROBE.formatted(node));
            if (ask(cluster, "plan", "-f", probe.toString())
                    .contains("Do all pods get a node? Yes")) {
                taking.add(node);
            }
        }

        assertThat(
                        nodesIn(
                                ask(cluster + POLICY, "advise", "-n", "shop"),
                                "copy of PVC data on (n.)"))
                .as("advice")
                .isSubsetOf(taking)
                .hasSize(Math.min(1, taking.size()));
        assertThat(ask(cluster + POLICY, "drain", "n1", "--dry-run").contains("cannot be drained"))
                .as("the drain waits in vain")
                .isEqualTo(taking.isEmpty());
        String withoutOwnNode =
                cluster.replaceFirst("status: \\{allocatable", "spec: {unschedulable: true}, $0");
        assertThat(
                        nodesIn(
                                ask(withoutOwnNode, "why", "shop/wiki-0"),
                                "(n.)(?=(, n.)* .score [^)]*., because its disks have free space)"))
                .as("scores")
                .isEqualTo(taking.equals(OTHERS) ? List.of() : taking);
    }

    private static String cluster(SplittableRandom random) {
        StringBuilder text =
                new StringBuilder(
                        NODE.replace("$node", "n1")
                                .formatted("ssd", "filesystem", 500 * GIB, 100 * GIB, 400 * GIB));
        for (String node : OTHERS) {
            text.append(
                    NODE.replace("$node", node)
                            .formatted(
                                    random.nextInt(4) > 0 ? "ssd" : "hdd",
                                    random.nextInt(5) > 0 ? "filesystem" : "block",
                                    500 * GIB,
                                    (random.nextInt(3) > 0 ? 100 : 450) * GIB,
                                    (random.nextInt(5) > 0 ? 400 : 100) * GIB));
        }
        // Older dumps lack the Volume's own selector.
        return "---\n"
                + text
                + APPLICATION.formatted(
                        random.nextBoolean() ? 100 : 200,
                        random.nextBoolean() ? ", diskSelector: [ssd]" : "");
    }

    private String ask(String cluster, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--state=" + Files.writeString(folder.resolve("cluster.yaml"), cluster));
        Run run = Run.of(words.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isBetween(0, 2);
        return run.out().replaceAll("\\s+", " ");
    }

    private static List<String> nodesIn(String answer, String pattern) {
        return Pattern.compile(pattern)
                .matcher(answer)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    @Test
    void aRemotePodIsToldToWaitForARebuildAndElseGetsThePatchWithItsVolumesName()
            throws IOException {
        String remote =
                cluster(new SplittableRandom(0))
                        .replace("dataLocality: best-effort", "dataLocality: disabled")
                        .replace("nodeID: n1, diskID: n1", "nodeID: n2, diskID: n2")
                        .replace(
                                "spec: {nodeName: n1, volumes",
                                "spec: {nodeName: n1, nodeSelector: {kubernetes.io/hostname: n1}, volumes");
        String rebuilding =
                """
                ---
                {apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: pv-new, namespace: longhorn-system},
                  spec: {volumeName: pv, nodeID: n4, diskID: n4, active: true, failedAt: '', healthyAt: ''}}
                """;

        assertThat(ask(remote, "locality", "-n", "shop"))
                .containsPattern("kubectl .*patch volumes.longhorn.io pv .*best-effort");
        assertThat(
                        ask(
                                remote.replace("numberOfReplicas: 1,", "numberOfReplicas: 2,")
                                        + rebuilding,
                                "locality",
                                "-n",
                                "shop"))
                .contains("wait for the copy of PVC data on n4")
                .doesNotContain("best-effort");
    }
}
