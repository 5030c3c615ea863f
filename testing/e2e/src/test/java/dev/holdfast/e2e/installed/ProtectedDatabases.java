package dev.holdfast.e2e.installed;

import dev.holdfast.e2e.fixture.Holdfast;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;

/** Documents for tests of protected namespaces. Their claims need the StorageClass {@code disk}. */
final class ProtectedDatabases {
    static final String ETCD = "app.kubernetes.io/name: etcd, app.kubernetes.io/instance: db";

    static final String NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %s, labels: {holdfast.dev/protect: %s}}
            ---
            """;

    static final String IN_ZONE_A =
            "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight:"
                    + " 100, preference: {matchExpressions: [{key: topology.kubernetes.io/zone,"
                    + " operator: In, values: [a]}]}}]}}";

    static final String STATEFUL_SET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s, annotations: {%3$s}}
            spec:
              replicas: 3
              podManagementPolicy: Parallel
              serviceName: %1$s
              selector: {matchLabels: {%2$s}}
              template:
                metadata: {labels: {%2$s}}
                spec:
                  containers: [{name: db, image: registry.example/db, volumeMounts: [{name: data, mountPath: /data}]}]
                  %4$s
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 1Gi}}}
            ---
            """;

    private ProtectedDatabases() {}

    static String statefulSet(String name, String labels, String annotations) {
        return STATEFUL_SET.formatted(name, labels, annotations, IN_ZONE_A);
    }

    /** The zones of the pods that have a node, sorted. */
    static List<String> zones(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getSpec().getNodeName())
                .filter(Objects::nonNull)
                .map(Holdfast::zone)
                .sorted()
                .toList();
    }
}
