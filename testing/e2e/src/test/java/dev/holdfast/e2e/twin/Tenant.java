package dev.holdfast.e2e.twin;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.policy.WellKnown;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A namespace in one {@link Mode} on an emptied cluster, for tests that add their own nodes. Each
 * node has 16 cores.
 */
record Tenant(Cluster cluster, Installed holdfast, Namespaced in, String namespace) {
    static final String ZONE = "topology.kubernetes.io/zone";

    static Tenant of(Cluster cluster, Installed.Variant variant, Mode mode) {
        Installed holdfast = Installed.shared(cluster, variant);
        cluster.addZonalDisks(Twins.ZONAL, Duration.ofMillis(500));
        // It returns once a leader has written the webhook configurations.
        holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        String namespace = cluster.namespace();
        cluster.kubectl(
                        "label",
                        "namespace",
                        namespace,
                        switch (mode) {
                            case Locality -> "holdfast.dev/locality=Preferred";
                            case Required -> "holdfast.dev/locality=Required";
                            case Off, Warn, Enforce -> "holdfast.dev/protect=" + mode;
                        })
                .orThrow();
        return new Tenant(cluster, holdfast, cluster.in(namespace), namespace);
    }

    /**
     * Creates an etcd of three, or a single PostgreSQL, on zonal disks. It has the soft
     * anti-affinity of its chart.
     */
    void createDatabase(int replicas, int cores) {
        createDatabase(replicas, cores, Twins.ZONAL, /* prefersApart= */ true);
    }

    /**
     * @param prefersApart whether it has the charts' preferred anti-affinity, which Karpenter keeps
     */
    void createDatabase(int replicas, int cores, String storageClass, boolean prefersApart) {
        String software = replicas == 1 ? "postgresql" : "etcd";
        String labels =
                "app.kubernetes.io/instance: db, app.kubernetes.io/managed-by: Helm, helm.sh/chart: %1$s-1.0.0, app.kubernetes.io/name: %1$s, app.kubernetes.io/component: %2$s"
                        .formatted(software, replicas == 1 ? "primary" : software);
        String apart =
                "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {%s}}}}]}}"
                        .formatted(labels);
        in.apply(
                statefulSet(
                                "db",
                                replicas,
                                labels,
                                "bitnami/" + software,
                                cores,
                                prefersApart ? apart : "")
                        .replace("storageClassName: zonal", "storageClassName: " + storageClass));
    }

    /** Creates a StatefulSet whose pods each have a volume with copies on these nodes. */
    void createApp(String name, int replicas, int cores, List<String> copies, String podSpec) {
        for (int i = 0; i < replicas; i++) {
            String claim = "data-" + name + "-" + i;
            cluster.apply(
                    Longhorn.volume(
                            namespace + "-" + claim,
                            namespace,
                            claim,
                            copies.stream()
                                    .collect(
                                            Collectors.toMap(
                                                    node -> node, _ -> Longhorn.Replica.CURRENT))));
        }
        in.kubectl("wait", "--for=jsonpath={.status.phase}=Bound", "pvc", "--all", "--timeout=2m")
                .orThrow();
        createStatefulSet(name, replicas, "app: " + name, "example/" + name, cores, podSpec);
    }

    void createStatefulSet(
            String name, int replicas, String labels, String image, int cores, String podSpec) {
        in.apply(statefulSet(name, replicas, labels, image, cores, podSpec));
    }

    private static String statefulSet(
            String name, int replicas, String labels, String image, int cores, String podSpec) {
        return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: %1$s}
        spec:
          replicas: %2$d
          podManagementPolicy: Parallel
          selector: {matchLabels: {%3$s}}
          template:
            metadata: {labels: {%3$s}}
            spec:
              containers: [{name: main, image: '%4$s:1', resources: {requests: {cpu: '%5$d'}}, volumeMounts: [{name: data, mountPath: /data}]}]
              %6$s
          volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], storageClassName: zonal, resources: {requests: {storage: 1Gi}}}
        """
                .formatted(name, replicas, labels, image, cores, podSpec);
    }

    /** Writes an enforced policy by which an app's only pod must run beside a copy. */
    void requireCopy(String app) {
        holdfast.apply(
                namespace,
                Holdfast.policy(
                        app,
                        "roles: [{replication: {factor: 1}, dataLocality: {mode: Required}}]"));
    }

    /**
     * Takes cores of a node with a pod that Holdfast does not watch, and returns what frees them.
     */
    Runnable fill(String node, int cores) {
        Namespaced other = cluster.in(cluster.namespace());
        other.apply(
                "---%n{apiVersion: v1, kind: Pod, metadata: {name: ballast}, spec: {nodeName: %s, containers: [{name: main, image: web, resources: {requests: {cpu: '%d'}}}]}}"
                        .formatted(node, cores));
        other.awaitServing(1);
        return () -> other.deletePod("ballast");
    }

    String nodeOf(String pod) {
        return in.pod(pod).getSpec().getNodeName();
    }

    /**
     * Waits until the label of a pod names these hints for autoscalers; an empty text for no label.
     */
    void awaitHints(String pod, String hints) {
        in.awaitPod(
                pod,
                found ->
                        found.getMetadata()
                                .getLabels()
                                .getOrDefault(WellKnown.MARKS, "")
                                .equals(hints),
                "the hints are '" + hints + "'");
    }
}
