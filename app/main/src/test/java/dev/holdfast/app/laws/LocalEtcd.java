package dev.holdfast.app.laws;

import java.util.ArrayList;
import java.util.List;

/**
 * A cluster with the etcd {@code db/keys} on local disks of n0, n1 and n2. The node n0 is cordoned
 * and n3 is free, so {@code holdfast move db/keys-0} gives that member a new PVC.
 */
final class LocalEtcd {
    private static final String NODE =
            """
            {apiVersion: v1, kind: Node, metadata: {name: n%1$d, CREATED, labels: {kubernetes.io/hostname: n%1$d, topology.kubernetes.io/zone: z%2$d}},
             spec: {unschedulable: %3$b}, status: {READY}}
            """;

    private static final String OWNER =
            """
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: n3}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keys, namespace: db, uid: keys, CREATED},
             spec: {replicas: 3, podManagementPolicy: Parallel, selector: {matchLabels: LABELS},
              template: {metadata: {labels: LABELS}, spec: {CONTAINERS}},
              volumeClaimTemplates: [{metadata: {name: data}, spec: {CLAIM}}]}}
            """;

    private static final String MEMBER =
            """
            {apiVersion: v1, kind: Pod, metadata: {name: keys-%1$d, namespace: db, uid: keys-%1$d, CREATED, labels: LABELS,
              ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: keys, uid: keys, controller: true}]},
             spec: {nodeName: n%1$d, CONTAINERS, volumes: [{name: data, persistentVolumeClaim: {claimName: data-keys-%1$d}}]},
             status: {phase: Running, READY}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-keys-%1$d, namespace: db, uid: data-%1$d, CREATED, labels: LABELS},
             spec: {volumeName: pv-%1$d, CLAIM}, status: {phase: Bound}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-%1$d, CREATED},
             spec: {capacity: {storage: 8Gi}, storageClassName: local, claimRef: {namespace: db, name: data-keys-%1$d}, local: {path: /mnt/data},
              nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n%1$d]}]}]}}},
             status: {phase: Bound}}
            """;

    private LocalEtcd() {}

    static Recorded cluster() {
        List<String> documents = new ArrayList<>(List.of(OWNER));
        for (int i = 0; i < 4; i++) {
            documents.add(NODE.formatted(i, i % 3, i == 0));
        }
        for (int i = 0; i < 3; i++) {
            documents.add(MEMBER.formatted(i));
        }
        String yaml =
                String.join("---\n", documents)
                        .replace("CREATED", "creationTimestamp: '2024-01-01T00:00:00Z'")
                        .replace(
                                "READY",
                                "conditions: [{type: Ready, status: 'True', lastTransitionTime: '2024-01-01T00:00:00Z', lastHeartbeatTime: '2024-06-01T00:00:00Z'}]")
                        .replace(
                                "LABELS",
                                "{app.kubernetes.io/name: etcd, app.kubernetes.io/instance: keys}")
                        .replace(
                                "CONTAINERS",
                                "containers: [{name: etcd, image: 'example.com/etcd:3.6', volumeMounts: [{name: data, mountPath: /data}]}]")
                        .replace(
                                "CLAIM",
                                "accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 8Gi}}");
        return new Recorded("etcd on local disks", Recorded.parse(yaml));
    }
}
