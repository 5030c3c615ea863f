package dev.holdfast.benchmarks.life;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One setup. Each has a namespace with the same workloads, and all share the cluster. */
enum Arm {
    PLAIN(false, false),
    BEST_EFFORT(false, true),
    HOLDFAST(true, false),
    BOTH(true, true);

    /** Of databases, and of single pods. */
    static final int WORKLOADS = Integer.getInteger("holdfast.benchmark.workloads", 20);

    static final int PODS = 4 * WORKLOADS;

    private static final String SET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s}
            spec:
              replicas: %2$d
              serviceName: %1$s
              podManagementPolicy: Parallel
              selector: {matchLabels: &labels {app.kubernetes.io/instance: %1$s, app.kubernetes.io/name: %3$s, app.kubernetes.io/component: %3$s, app.kubernetes.io/managed-by: Helm, helm.sh/chart: %3$s-1.0.0}}
              template:
                metadata: {labels: *labels}
                spec:
                  containers:
                  - {name: %3$s, image: "bitnami/%3$s:3.5", resources: {requests: {cpu: 100m}}, volumeMounts: [{name: data, mountPath: /bitnami/%3$s}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], storageClassName: %4$s, resources: {requests: {storage: 1Gi}}}
            ---
            """;
    private static final String BUDGET =
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: %1$s}
            spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/instance: %1$s}}}
            ---
            """;

    private final boolean labelled;
    private final boolean follows;

    Arm(boolean labelled, boolean follows) {
        this.labelled = labelled;
        this.follows = follows;
    }

    String namespace() {
        return "arm-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static boolean isMember(String pod) {
        return pod.startsWith("kv");
    }

    /** Creates its StorageClass, its namespace and its workloads. */
    void create(Cluster cluster) {
        cluster.addLonghorn(namespace(), new SimulatedLonghorn.StorageClass(3, follows));
        cluster.kubectl("create", "namespace", namespace()).orThrow();
        if (labelled) {
            cluster.kubectl(
                            "label",
                            "namespace",
                            namespace(),
                            "holdfast.dev/locality=Preferred",
                            "holdfast.dev/protect=Enforce")
                    .orThrow();
        }
        cluster.in(namespace())
                .apply(
                        IntStream.range(0, WORKLOADS)
                                .mapToObj(i ->
                                        SET.formatted("kv" + i, 3, "etcd", namespace())
                                                + BUDGET.formatted("kv" + i)
                                                + SET.formatted("app" + i, 1, "wiki", namespace()))
                                .collect(Collectors.joining()));
    }
}
