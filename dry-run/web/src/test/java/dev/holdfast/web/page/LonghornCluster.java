package dev.holdfast.web.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Writes a made-up cluster whose pods have volumes of Longhorn. */
final class LonghornCluster {
    private final StringBuilder text = new StringBuilder();

    private LonghornCluster add(String object) {
        text.append("---\n").append(object).append('\n');
        return this;
    }

    /**
     * Three nodes without zones, and twenty applications. The first few are away from their data.
     */
    static LonghornCluster home(int remote) {
        LonghornCluster cluster = new LonghornCluster();
        IntStream.range(0, 3).forEach(node -> cluster.node("home-" + node, "", true));
        cluster.add(
                "{apiVersion: v1, kind: Pod, metadata: {name: coredns, namespace: kube-system}, spec: {nodeName: home-0}}");
        for (int app = 0; app < 20; app++) {
            String name = "app" + (char) ('a' + app);
            cluster.pod(
                    name,
                    name + "-0",
                    "app: " + name,
                    "home-" + (app < remote ? app + 2 : app) % 3,
                    "home-" + app % 3,
                    "home-" + (app + 1) % 3);
        }
        return cluster;
    }

    LonghornCluster node(String name, String zone, boolean ready) {
        return add(
                "{apiVersion: v1, kind: Node, metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s%s}}, status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110'}, conditions: [{type: Ready, status: '%s'}]}}"
                        .formatted(
                                name,
                                zone.isEmpty() ? "" : ", topology.kubernetes.io/zone: " + zone,
                                ready ? "True" : "Unknown"));
    }

    /** A pod of a StatefulSet, with one volume that has copies on these nodes. */
    LonghornCluster pod(
            String namespace, String name, String labels, String node, String... copies) {
        String volume = namespace + "-" + name;
        add(
                "{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: %s, labels: {%s}, ownerReferences: [{kind: StatefulSet, name: %s, controller: true}]}, spec: {nodeName: %s, volumes: [{name: d, persistentVolumeClaim: {claimName: %1$s}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}"
                        .formatted(
                                name,
                                namespace,
                                labels,
                                name.substring(0, name.lastIndexOf('-')),
                                node));
        add(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: %s}, spec: {volumeName: %s}}"
                        .formatted(name, namespace, volume));
        add(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {csi: {driver: driver.longhorn.io, volumeHandle: %1$s}}}"
                        .formatted(volume));
        add(
                "{apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: %s, namespace: longhorn-system}, spec: {numberOfReplicas: %d}, status: {state: attached, currentNodeID: %s}}"
                        .formatted(volume, copies.length, node));
        for (String host : copies) {
            add(
                    "{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: %s-%s, namespace: longhorn-system}, spec: {volumeName: %1$s, nodeID: %2$s, healthyAt: '2026-11-01T08:00:00Z', failedAt: '', active: true}, status: {currentState: running}}"
                            .formatted(volume, host));
        }
        return this;
    }

    Path writeTo(Path folder) throws IOException {
        return Files.writeString(folder.resolve("cluster.yaml"), text);
    }
}
