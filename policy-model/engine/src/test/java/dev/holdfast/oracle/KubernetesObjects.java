package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Kubernetes objects with the fields that a policy reads. */
final class KubernetesObjects {
    static final String ZONE = "topology.kubernetes.io/zone";
    static final String RACK = "example.com/rack";

    private KubernetesObjects() {}

    static Tree node(String name) {
        return Tree.yaml(
                """
                apiVersion: v1
                kind: Node
                metadata: {name: %s, labels: {kubernetes.io/hostname: %s}}
                spec: {}
                status: {conditions: [{type: Ready, status: 'True'}]}
                """
                        .formatted(name, name));
    }

    /** A pending pod of a StatefulSet. */
    static Tree pod(String name, Map<String, String> labels) {
        return Tree.yaml(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata:
                          name: %s
                          namespace: db
                          ownerReferences:
                          - {apiVersion: apps/v1, kind: StatefulSet, name: store, uid: u, controller: true}
                        spec: {containers: [{name: db, image: db}]}
                        status: {phase: Pending}
                        """
                                .formatted(name))
                .with(labels, "metadata", "labels");
    }

    /** A claim whose volume is not made yet. */
    static Tree claim(String name, String storageClass, Map<String, String> labels) {
        return Tree.yaml(
                        """
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {name: %s, namespace: db}
                        spec: {storageClassName: %s}
                        status: {phase: Pending}
                        """
                                .formatted(name, storageClass))
                .with(labels, "metadata", "labels");
    }

    /**
     * The volume that a StorageClass makes for a claim on these nodes: {@code local} on the first,
     * {@code zonal} in its zone, {@code replicated} with a copy on each, any other nobody knows
     * where.
     */
    static List<Tree> volume(String name, String storageClass, List<Tree> nodes) {
        List<Tree> objects = new ArrayList<>();
        String driver = storageClass.equals("replicated") ? "driver.longhorn.io" : "csi.example";
        Tree volume =
                Tree.yaml(
                        """
                        apiVersion: v1
                        kind: PersistentVolume
                        metadata: {name: %s}
                        spec: {storageClassName: %s, csi: {driver: %s, volumeHandle: %s}}
                        """
                                .formatted(name, storageClass, driver, name));
        String key =
                switch (storageClass) {
                    case "local" -> "kubernetes.io/hostname";
                    case "zonal" -> ZONE;
                    default -> "";
                };
        if (!key.isEmpty()) {
            Tree terms =
                    Tree.yaml(
                            "[{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]"
                                    .formatted(
                                            key,
                                            nodes.getFirst()
                                                    .at("metadata", "labels", key)
                                                    .text("none")));
            volume =
                    volume.with(
                            terms.value(), "spec", "nodeAffinity", "required", "nodeSelectorTerms");
        }
        objects.add(volume);
        if (storageClass.equals("replicated")) {
            objects.add(
                    Tree.yaml(
                            """
                            apiVersion: longhorn.io/v1beta2
                            kind: Volume
                            metadata: {name: %s, namespace: longhorn-system}
                            spec: {numberOfReplicas: %d}
                            """
                                    .formatted(name, nodes.size())));
            nodes.forEach(node -> objects.add(replica(name, World.name(node))));
        }
        return objects;
    }

    private static Tree replica(String volume, String node) {
        return Tree.yaml(
                """
                apiVersion: longhorn.io/v1beta2
                kind: Replica
                metadata: {name: %s-%s, namespace: longhorn-system}
                spec: {volumeName: %s, nodeID: %s, active: true, failedAt: '', healthyAt: '2026-01-01T00:00:00Z'}
                """
                        .formatted(volume, node, volume, node));
    }
}
