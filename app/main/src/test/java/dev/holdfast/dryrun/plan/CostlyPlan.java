package dev.holdfast.dryrun.plan;

import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A small question with large numbers: of replicas, instances, factors, goals and nodes to lose.
 */
record CostlyPlan(String manifest, List<String> drain, List<String> lose) {
    static final int NODES = 90;

    /** Nodes in three zones, with a class of zonal disks and one of Longhorn. */
    static String cluster() {
        return each(
                        NODES,
                        i ->
                                """
                                ---
                                apiVersion: v1
                                kind: Node
                                metadata: {name: n%1$d, labels: {kubernetes.io/hostname: n%1$d, topology.kubernetes.io/zone: z%2$d}}
                                status: {allocatable: {cpu: "64", memory: 256Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
                                """
                                        .formatted(i, i % 3))
                + """
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: n0, containers: [{name: dns}]}}
                ---
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: zonal}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
                ---
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: longhorn}, provisioner: driver.longhorn.io, parameters: {numberOfReplicas: "3"}}
                """;
    }

    static CostlyPlan of(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        String storageClass = random.nextInt(3) == 0 ? "longhorn" : "zonal";
        String manifest =
                switch (random.nextInt(8)) {
                    case 0 ->
                            postgres(
                                    pick(random, 1, 20, 600),
                                    pick(random, 3, 100, 1000),
                                    storageClass);
                    case 1 ->
                            others(
                                    random.nextBoolean() ? "Deployment" : "DaemonSet",
                                    pick(random, 1, 10, 300),
                                    pick(random, 3, 100, 1000));
                    default ->
                            members(
                                            pick(random, 9, 30, 200, 1000),
                                            pick(random, 1, 1, 8),
                                            storageClass)
                                    + policy(random);
                };
        List<String> nodes =
                IntStream.range(0, pick(random, 1, 5, 40)).mapToObj(i -> "n" + i).toList();
        return switch (random.nextInt(4)) {
            case 0 -> new CostlyPlan(manifest, nodes, List.of());
            case 1 ->
                    new CostlyPlan(
                            manifest,
                            List.of(),
                            nodes.stream().limit(16).map("node="::concat).toList());
            default -> new CostlyPlan(manifest, List.of(), List.of());
        };
    }

    /** Members in racks, whose goals have many ways to lose a zone and some nodes. */
    static CostlyPlan ofRacks() {
        return new CostlyPlan(
                members(200, 1, "zonal")
                        + policy(
                                "Enforce",
                                "{by: Any, factor: 9, rack: {domain: zone}}",
                                4,
                                "zone: 1, ",
                                ", after: Failover"),
                List.of(),
                List.of());
    }

    static String postgres(int count, int instances, String storageClass) {
        return each(
                count,
                i ->
                        """
                        ---
                        {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg%d}, spec: {instances: %d, storage: {size: 1Gi, storageClass: %s}}}
                        """
                                .formatted(i, instances, storageClass));
    }

    private static String others(String kind, int count, int replicas) {
        return each(
                count,
                i ->
                        """
                        ---
                        apiVersion: apps/v1
                        kind: %1$s
                        metadata: {name: app%2$d}
                        spec:
                          %3$s
                          selector: {matchLabels: {app: app%2$d}}
                          template: {metadata: {labels: {app: app%2$d}}, spec: {containers: [{name: app, image: app}]}}
                        """
                                .formatted(
                                        kind,
                                        i,
                                        kind.equals("Deployment") ? "replicas: " + replicas : ""));
    }

    private static String members(int replicas, int claims, String storageClass) {
        return """
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: store}
        spec:
          replicas: %d
          selector: {matchLabels: {app: store}}
          template: {metadata: {labels: {app: store}}, spec: {containers: [{name: store, image: store}]}}
          volumeClaimTemplates:
        """
                        .formatted(replicas)
                + each(
                        claims,
                        i ->
                                "  - {metadata: {name: data%d}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n"
                                        .formatted(i, storageClass));
    }

    private static String policy(Random random) {
        String replication =
                switch (random.nextInt(3)) {
                    case 0 -> "{factor: 3}";
                    case 1 -> "{by: Any, factor: %d}".formatted(pick(random, 3, 5, 9));
                    default ->
                            "{by: Any, factor: %d, rack: {domain: zone}}"
                                    .formatted(pick(random, 3, 9));
                };
        String zone = random.nextBoolean() ? "zone: 1, " : "";
        String after = random.nextBoolean() ? ", after: Failover" : "";
        return policy(
                random.nextBoolean() ? "Enforce" : "Warn",
                replication,
                pick(random, 1, 4),
                zone,
                after);
    }

    private static String policy(
            String enforcement, String replication, int goals, String zone, String after) {
        return """
        ---
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: store}
        spec:
          selector: {matchLabels: {app: store}}
          enforcement: %s
          roles:
          - name: store
            replication: %s
            survive:
        """
                        .formatted(enforcement, replication)
                + each(goals, i -> "    - {lose: {%snode: %d}%s}\n".formatted(zone, i + 1, after));
    }

    private static int pick(Random random, int... numbers) {
        return numbers[random.nextInt(numbers.length)];
    }

    private static String each(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }
}
