package dev.holdfast.e2e.scheduling;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A small cluster with random nodes, pods and policy. Its nodes and its namespace are its own, so
 * that several fit into one control plane.
 */
final class RandomCluster {
    /** The label of its nodes; the value is the namespace. */
    static final String POOL = "example.org/random";

    final String namespace;
    final List<String> nodes;

    /** The policy, the nodes, and on each node a pod of the same name. Up to two are members. */
    final String objects;

    /** A StatefulSet with one more member, {@code db-0}. */
    final String newMember;

    private final SplittableRandom random;

    RandomCluster(String namespace, long seed) {
        this.namespace = namespace;
        this.random = new SplittableRandom(seed);
        this.nodes =
                IntStream.range(0, random.nextInt(3, 8))
                        .mapToObj(i -> namespace + "-n" + i)
                        .toList();
        StringBuilder text = new StringBuilder(policy());
        int members = random.nextInt(3);
        for (int i = 0; i < nodes.size(); i++) {
            String node = nodes.get(i);
            text.append(node(node))
                    .append("---\napiVersion: v1\nkind: Pod\n")
                    .append(pod(node, i < members ? "db" : "other", "nodeName: " + node));
        }
        this.objects = text.toString();
        this.newMember = statefulSet();
    }

    private String any(String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    private String policy() {
        return """
        ---
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: db, namespace: %s}
        spec:
          enforcement: Enforce
          selector: {matchLabels: {app: db}}
          roles: [{replication: {factor: %s}, survive: [{lose: {%s: 1}}]}]
        """
                .formatted(namespace, any("3", "3", "5"), any("zone", "zone", "node"));
    }

    private String node(String name) {
        return """
        ---
        apiVersion: v1
        kind: Node
        metadata:
          name: %1$s
          labels: {kubernetes.io/hostname: %1$s, %2$s: %3$s, %4$s: %5$s, disk: %6$s}
        spec: {unschedulable: %7$s, taints: [{key: %8$s, effect: %9$s}]}
        status: {capacity: {cpu: "%10$s", memory: %11$s, pods: "110"}}
        """
                .formatted(
                        name,
                        POOL,
                        namespace,
                        NodeSpec.ZONE,
                        any("a", "b", "c"),
                        any("ssd", "ssd", "nvme", "nvme", "hdd"),
                        random.nextInt(10) == 0,
                        any("red", "blue"),
                        any("NoSchedule", "PreferNoSchedule", "PreferNoSchedule"),
                        any("2", "4", "8"),
                        any("4Gi", "8Gi", "16Gi"));
    }

    private String statefulSet() {
        return """
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: %s}
        spec:
          replicas: 1
          selector: {matchLabels: {app: db}}
          template:
        %s\
        """
                .formatted(
                        namespace,
                        pod("db", "db", "schedulerName: " + Holdfast.SCHEDULER).indent(4));
    }

    private String pod(String name, String app, String place) {
        return """
        metadata:
          name: %s
          namespace: %s
          labels: {app: %s, %s: db, color: %s}
        spec:
          %s
          tolerations: [{key: %s, operator: Exists, effect: NoSchedule}]
          nodeSelector: {%s: %s}
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions: [{key: disk, operator: %s}]
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: %s, labelSelector: {matchLabels: {color: %s}}}
          containers:
          - name: db
            image: registry.example/db:1
            resources:
              requests: {cpu: %s, memory: %s}
              limits: {%s: "0"}
        """
                .formatted(
                        name,
                        namespace,
                        app,
                        WellKnown.POLICY,
                        any("green", "white", "white", "white"),
                        place,
                        any("red", "blue"),
                        POOL,
                        namespace,
                        any("In, values: [ssd, nvme]", "NotIn, values: [hdd]", "Exists"),
                        any("kubernetes.io/hostname", NodeSpec.ZONE),
                        any("green", "none", "none", "none"),
                        any("100m", "1", "2"),
                        any("100Mi", "2Gi", "4Gi"),
                        WellKnown.MEMBER);
    }
}
