package dev.holdfast.cluster.live;

import dev.holdfast.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The objects that tests of the watched view apply. */
final class LiveObjects {
    static final Path CRD = Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml");
    private static final Path LONGHORN = Path.of("src/test/resources/crds/longhorn.yaml");

    private LiveObjects() {}

    static void applyLonghorn(Cluster cluster) throws IOException {
        for (String longhorn : Files.readString(LONGHORN).split("(?m)^---\n", -1)) {
            cluster.applyCrd(longhorn);
        }
    }

    static String policy(String namespace) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: p, namespace: %s}
        spec:
          selector: {matchLabels: {app: db}}
          roles:
          - name: db
            replication: {factor: 3}
        """
                .formatted(namespace);
    }

    static String pod(String namespace, String name, String node) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: %2$s, namespace: %1$s, labels: {app: db}}
        spec:
          nodeName: %3$s
          tolerations: [{operator: Exists}]
          containers: [{name: db, image: registry.example/db}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data-%2$s}}]
        """
                .formatted(namespace, name, node);
    }

    static String statefulSet() {
        return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: other}
        spec:
          replicas: 2
          serviceName: other
          selector: {matchLabels: {app: other}}
          template:
            metadata: {labels: {app: other}}
            spec: {containers: [{name: c, image: registry.example/c}]}
        """;
    }

    static String longhorn(String namespace, List<String> nodes) {
        return """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: lh-%1$s}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          csi: {driver: driver.longhorn.io, volumeHandle: lh-%1$s}
        ---
        apiVersion: longhorn.io/v1beta2
        kind: Volume
        metadata: {name: lh-%1$s, namespace: %1$s}
        spec: {numberOfReplicas: 2}
        ---
        apiVersion: longhorn.io/v1beta2
        kind: Replica
        metadata: {name: lh-%1$s-r0, namespace: %1$s}
        spec: {volumeName: lh-%1$s, nodeID: %2$s, active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
        ---
        apiVersion: longhorn.io/v1beta2
        kind: Replica
        metadata: {name: lh-%1$s-r1, namespace: %1$s}
        spec: {volumeName: lh-%1$s, nodeID: %3$s, active: true, failedAt: "2026-01-02T00:00:00Z", healthyAt: "2026-01-01T00:00:00Z"}
        """
                .formatted(namespace, nodes.getFirst(), nodes.getLast());
    }
}
