package dev.holdfast.e2e.scheduling;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A workload that runs before an {@link UpdateTrial} edits its manifest. The cluster has one node
 * of 16 cores in each of three zones.
 *
 * @param down the pods that are not Ready, and whose successors are not either
 * @param quorum whether it needs a majority of its pods
 */
record RunningWorkload(String manifest, List<String> down, boolean quorum) {
    /** The end of the container of a workload with a PVC. */
    static final String MOUNT = ", volumeMounts: [{name: data, mountPath: /data}]";

    private static final String APART =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: db}}, topologyKey: kubernetes.io/hostname}]}}";

    /** Three members of etcd on zonal disks. */
    static RunningWorkload etcd(String podManagement, String... down) {
        return new RunningWorkload(
                workload(
                        "StatefulSet",
                        "replicas: 3, serviceName: db, podManagementPolicy: %s, %s"
                                .formatted(podManagement, claims("zonal")),
                        "quay.io/coreos/etcd:v3.6.0",
                        5,
                        APART),
                List.of(down),
                true);
    }

    /** Three pods without data. If they keep apart, no node is left for a fourth. */
    static RunningWorkload web(int cores, boolean apart, String strategy) {
        return new RunningWorkload(
                workload(
                        "Deployment",
                        "replicas: 3, paused: false, strategy: " + strategy,
                        "example/web:1",
                        cores,
                        apart ? APART : "hostNetwork: false"),
                List.of(),
                false);
    }

    /** Three instances of CloudNativePG, on a node each. */
    static RunningWorkload postgres(String... down) {
        return new RunningWorkload(
                """
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: db}
                spec:
                  instances: 3
                  affinity: {podAntiAffinityType: required}
                  resources: {requests: {cpu: "5", memory: 4Gi}}
                  storage: {size: 1Gi, storageClass: zonal}
                  env: [{name: LEVEL, value: info}]
                """,
                List.of(down),
                true);
    }

    /** Returns a workload of Kubernetes' own controllers. */
    static RunningWorkload any(RandomGenerator random) {
        String podManagement = random.nextBoolean() ? "Parallel" : "OrderedReady";
        int cores = random.nextBoolean() ? 5 : 9;
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> etcd(podManagement);
            case 3, 4 -> etcd(podManagement, "db-" + random.nextInt(3));
            case 5 ->
                    web(
                            cores,
                            random.nextBoolean(),
                            "{rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}");
            case 6, 7 -> web(cores, random.nextBoolean(), "{type: RollingUpdate}");
            case 8 ->
                    new RunningWorkload(
                            workload(
                                    "StatefulSet",
                                    "replicas: 1, " + claims("replicated"),
                                    "example/notes:1",
                                    cores,
                                    "hostNetwork: false"),
                            List.of(),
                            false);
            default ->
                    new RunningWorkload(
                            workload(
                                    "DaemonSet",
                                    "minReadySeconds: 0",
                                    "example/agent:1",
                                    cores,
                                    "hostNetwork: false"),
                            List.of(),
                            false);
        };
    }

    private static String claims(String storageClass) {
        return "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 1Gi}}}}]"
                .formatted(storageClass);
    }

    private static String workload(
            String kind, String spec, String image, int cores, String podSpec) {
        return """
        apiVersion: apps/v1
        kind: %s
        metadata: {name: db}
        spec: {%s,
          selector: {matchLabels: {app: db}},
          template: {
            metadata: {labels: {app: db}, annotations: {holdfast.dev/ready-after: 100ms}},
            spec: {
              containers: [{name: main, image: "%s", env: [{name: LEVEL, value: info}], resources: {requests: {cpu: "%d"}}%s}],
              nodeSelector: {kubernetes.io/os: linux},
              %s}}}
        """
                .formatted(
                        kind,
                        spec,
                        image,
                        cores,
                        spec.contains("volumeClaimTemplates") ? MOUNT : "",
                        podSpec);
    }
}
