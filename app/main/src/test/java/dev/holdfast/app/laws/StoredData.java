package dev.holdfast.app.laws;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the dump of a database with three members on a1, b1 and c1, for {@link DataPathsTest}. The
 * member on c1 is eight months old, and is the one whose data may go.
 */
record StoredData(Storage storage, Peers peers) {

    static final Instant NOW = Instant.parse("2026-09-01T00:00:00Z");

    private static final String OLD = "2026-01-01T00:00:00Z";
    private static final String LATELY = "2026-08-29T00:00:00Z";

    private static final List<String> HOMES = List.of("a1", "b1", "c1");

    /** Where the members keep their data. */
    enum Storage {
        /** On a local disk. */
        PVC,
        /** On a replicated PVC, beside an emptyDir for {@code /tmp}. */
        SCRATCH,
        EMPTY_DIR,
        /** In an emptyDir, beside a replicated PVC for logs. */
        BESIDE_PVC,
        /** Each member has a StatefulSet of its own, which names its node. */
        PINNED,
        UNPINNED
    }

    /** What is known of the other two members. */
    enum Peers {
        /** etcd, which fills a new member. */
        OLD("etcd", "app.kubernetes.io/name: etcd, app.kubernetes.io/instance: db"),
        /** Prometheus, which fills none. */
        AS_OLD(
                "prometheus",
                "app.kubernetes.io/name: prometheus, operator.prometheus.io/name: db, operator.prometheus.io/shard: '0'"),
        /** Prometheus, whose other members started three days ago. */
        NEW("prometheus", AS_OLD.labels),
        /** etcd, whose report calls all members current. */
        CURRENT("etcd", OLD.labels),
        /** etcd, whose report calls the other members behind. */
        BEHIND("etcd", OLD.labels),
        /** Cassandra, where a keyspace may have a single copy. */
        UNKNOWN("cassandra", "app.kubernetes.io/name: cassandra, app.kubernetes.io/instance: db");

        final String image;
        final String labels;

        Peers(String image, String labels) {
            this.image = image;
            this.labels = labels;
        }
    }

    /** The name of the member on c1. */
    String member() {
        return pod(2);
    }

    /** The name of its StatefulSet. */
    String statefulSet() {
        return set(2);
    }

    private String set(int index) {
        return storage == Storage.PINNED ? "db" + index : "db";
    }

    private String pod(int index) {
        return set(index) + "-" + (storage == Storage.PINNED ? 0 : index);
    }

    private boolean hasClaim() {
        return storage == Storage.PVC
                || storage == Storage.SCRATCH
                || storage == Storage.BESIDE_PVC;
    }

    private boolean isReplicated() {
        return storage == Storage.SCRATCH || storage == Storage.BESIDE_PVC;
    }

    private String claimTemplate() {
        return storage == Storage.BESIDE_PVC ? "logs" : "data";
    }

    /** Returns all objects as YAML documents. */
    String dump() {
        List<String> objects = new ArrayList<>();
        for (String node : List.of("a1", "a2", "b1", "b2", "c1", "c2")) {
            objects.add(
                    """
                    {apiVersion: v1, kind: Node, metadata: {name: %1$s, creationTimestamp: '%2$s', labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %3$s}}, spec: {},
                     status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}\
                    """
                            .formatted(node, OLD, node.charAt(0)));
            if (isReplicated()) {
                objects.add(
                        "{apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: %s, namespace: longhorn-system}, spec: {allowScheduling: true}, status: {conditions: [{type: Ready, status: 'True'}]}}"
                                .formatted(node));
            }
        }
        objects.add(
                "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {holdfast.dev/locality: Preferred}}}");
        objects.add(
                "{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system, creationTimestamp: '%s'}}"
                        .formatted(NOW));
        objects.add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: %s, volumeBindingMode: WaitForFirstConsumer}"
                        .formatted(
                                isReplicated() ? "driver.longhorn.io" : "rancher.io/local-path"));
        for (int index = 0; index < HOMES.size(); index++) {
            objects.addAll(member(index));
            if (storage == Storage.PINNED || index == 2) {
                objects.add(statefulSet(index));
            }
        }
        objects.add(policy());
        if (peers == Peers.CURRENT || peers == Peers.BEHIND) {
            objects.add(report());
        }
        return objects.stream().collect(joining("\n---\n", "---\n", "\n"));
    }

    /**
     * Returns the dump in which all members are in zone a, and the policy wants to survive its
     * loss.
     */
    String inOneZone() {
        return dump().replaceAll("(hostname: [bc]1, topology.kubernetes.io/zone:) .", "$1 a")
                .replace("lose: {node: 1}", "lose: {zone: 1}");
    }

    /** Returns the manifest of the StatefulSet of {@link #member}. */
    String manifest() {
        return "---\n" + statefulSet(2);
    }

    private String statefulSet(int index) {
        return """
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %1$s, namespace: shop, creationTimestamp: '%2$s'},
         spec: {replicas: %3$d, podManagementPolicy: Parallel, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},
          selector: {matchLabels: {%4$s}}, template: {metadata: {labels: {%4$s}}, spec: {%5$s}}, volumeClaimTemplates: [%6$s]}}\
        """
                .formatted(
                        set(index),
                        OLD,
                        storage == Storage.PINNED ? 1 : 3,
                        peers.labels,
                        podSpec(index, List.of()),
                        hasClaim()
                                ? "{metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], storageClassName: disk}}"
                                        .formatted(claimTemplate())
                                : "");
    }

    private String podSpec(int index, List<String> claims) {
        String own =
                switch (storage) {
                    case PVC -> "{name: settings, configMap: {name: db}}";
                    case SCRATCH -> "{name: tmp, emptyDir: {}}";
                    case EMPTY_DIR, BESIDE_PVC -> "{name: data, emptyDir: {}}";
                    case PINNED, UNPINNED -> "{name: data, hostPath: {path: /srv/db}}";
                };
        String further =
                switch (storage) {
                    case SCRATCH -> ", {name: tmp, mountPath: /tmp}";
                    case BESIDE_PVC -> ", {name: logs, mountPath: /logs}";
                    case PVC, EMPTY_DIR, PINNED, UNPINNED -> "";
                };
        return "containers: [{name: main, image: '%s:1', volumeMounts: [{name: data, mountPath: /data}%s]}], volumes: %s, nodeSelector: {%s}"
                .formatted(
                        peers.image,
                        further,
                        Stream.concat(claims.stream(), Stream.of(own)).toList(),
                        storage == Storage.PINNED
                                ? "kubernetes.io/hostname: " + HOMES.get(index)
                                : "");
    }

    private List<String> member(int index) {
        String created = peers == Peers.NEW && index < 2 ? LATELY : OLD;
        String claim = claimTemplate() + "-" + pod(index);
        List<String> claims =
                hasClaim()
                        ? List.of(
                                "{name: %s, persistentVolumeClaim: {claimName: %s}}"
                                        .formatted(claimTemplate(), claim))
                        : List.of();
        List<String> objects =
                new ArrayList<>(hasClaim() ? volume(claim, HOMES.get(index), created) : List.of());
        objects.add(
                """
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s, uid: %1$s, namespace: shop, creationTimestamp: '%2$s', labels: {%3$s},
                  ownerReferences: [{kind: StatefulSet, name: %4$s, controller: true}]}, spec: {nodeName: %5$s, %6$s},
                 status: {phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: '%2$s'}]}}\
                """
                        .formatted(
                                pod(index),
                                created,
                                peers.labels,
                                set(index),
                                HOMES.get(index),
                                podSpec(index, claims)));
        return objects;
    }

    /** A replicated volume has its copies on the spare nodes, so its pod is remote. */
    private List<String> volume(String claim, String node, String created) {
        List<String> objects = new ArrayList<>();
        objects.add(
                """
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %1$s, namespace: shop, creationTimestamp: '%2$s', labels: {%3$s}},
                 spec: {accessModes: [ReadWriteOnce], volumeName: %1$s, storageClassName: disk}, status: {phase: Bound}}\
                """
                        .formatted(claim, created, peers.labels));
        String source =
                storage == Storage.PVC
                        ? "local: {path: /disk}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}"
                                .formatted(node)
                        : "csi: {driver: driver.longhorn.io, volumeHandle: %s}".formatted(claim);
        objects.add(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s, creationTimestamp: '%2$s'}, spec: {claimRef: {namespace: shop, name: %1$s}, %3$s}}"
                        .formatted(claim, created, source));
        if (storage != Storage.PVC) {
            String head =
                    "{apiVersion: longhorn.io/v1beta2, kind: %s, metadata: {name: %s, namespace: longhorn-system}, ";
            objects.add(
                    head.formatted("Volume", claim)
                            + "spec: {numberOfReplicas: 3}, status: {state: attached, currentNodeID: %s}}"
                                    .formatted(node));
            for (String host : List.of("a2", "b2", "c2")) {
                objects.add(
                        head.formatted("Replica", claim + "-" + host)
                                + "spec: {volumeName: %s, nodeID: %s, active: true, failedAt: '', healthyAt: '%s'}}"
                                        .formatted(claim, host, created));
            }
        }
        return objects;
    }

    /**
     * Its goal holds on any nodes and with two members, so that only the data can speak against a
     * step.
     */
    private String policy() {
        String role =
                switch (peers) {
                    case OLD, CURRENT, BEHIND -> "replication: {by: All, factor: 3}";
                    case AS_OLD, NEW ->
                            "replication: {by: All, factor: 3}, quorum: {read: One, write: One}";
                    case UNKNOWN -> "replication: {by: Any, factor: 3}";
                };
        return """
        {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: db, namespace: shop},
         spec: {enforcement: Enforce, selector: {matchLabels: {%s}}, roles: [{name: db, %s, survive: [{lose: {node: 1}, keep: [Data]}]}]}}\
        """
                .formatted(peers.labels, role);
    }

    private String report() {
        return """
        {apiVersion: holdfast.dev/v1alpha1, kind: DataReport, metadata: {name: db, namespace: shop},
         spec: {observedAt: '%1$s', database: etcd, groups: [{name: all, members: [%2$s, %3$s, %4$s], quorum: 2, read: 2, write: 2}],
          members: [{pod: %2$s, uid: %2$s, current: %5$s}, {pod: %3$s, uid: %3$s, current: %5$s}, {pod: %4$s, uid: %4$s, current: true, leader: true}]}}\
        """
                .formatted(NOW, pod(0), pod(1), pod(2), peers == Peers.CURRENT);
    }
}
