package dev.holdfast.e2e.twin;

import dev.holdfast.harness.NodeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;

/** A workload of a {@link Trial}. Those with a volume are the ones that Holdfast places. */
final class Workload {
    enum Kind {
        Deployment,
        StatefulSet,
        Job,
        Pod
    }

    final Kind kind;
    final String name;
    final int replicas;

    /** The claim that all its pods share; empty for none. */
    String claim = "";

    /** The role of the policy of a Deployment. A StatefulSet's policy is generated. */
    String role = "replication: {factor: 1}";

    private final StringBuilder podSpec = new StringBuilder();
    private String container = "";
    private String annotations = "";
    private String storageClass = "longhorn";

    private Workload(Kind kind, String name, int replicas) {
        this.kind = kind;
        this.name = name;
        this.replicas = replicas;
    }

    static Workload deployment(String name, int replicas) {
        return new Workload(Kind.Deployment, name, replicas);
    }

    /** A StatefulSet whose members start together, each with a volume. */
    static Workload database(String name, int replicas) {
        return new Workload(Kind.StatefulSet, name, replicas);
    }

    static Workload job(String name) {
        return new Workload(Kind.Job, name, 1);
    }

    /** Nothing recreates it if its node fails it. */
    static Workload pod(String name) {
        return new Workload(Kind.Pod, name, 1);
    }

    Workload mounting(String shared) {
        claim = shared;
        container += ", volumeMounts: [{name: data, mountPath: /data}]";
        return with("volumes: [{name: data, persistentVolumeClaim: {claimName: " + shared + "}}]");
    }

    /** Its volumes are made once kube-scheduler has chosen a node. */
    Workload onZonalDisks() {
        storageClass = Twins.ZONAL;
        return this;
    }

    Workload requiringItsCopy() {
        role += ", dataLocality: {mode: Required}";
        return this;
    }

    /** A node has 16. */
    Workload cores(int cores) {
        container += ", resources: {requests: {cpu: " + cores + "}}";
        return this;
    }

    Workload hostPort(int port) {
        container += ", ports: [{containerPort: %1$d, hostPort: %1$d}]".formatted(port);
        return this;
    }

    /** From 1 to {@link Twins#PRIORITIES}. */
    Workload priority(int priority) {
        return with("priorityClassName: p" + priority);
    }

    Workload stoppingIn(int seconds) {
        annotations = "holdfast.dev/gone-after: " + seconds + "s";
        return this;
    }

    Workload in(String zone) {
        return with("nodeSelector: {%s: %s}".formatted(NodeSpec.ZONE, zone));
    }

    /** It prefers the nodes of a workload's pods. */
    Workload near(String other) {
        return with(
                "affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: %s}]}}"
                        .formatted(term(other)));
    }

    Workload beside(String other) {
        return required("podAffinity", other);
    }

    Workload apartFrom(String other) {
        return required("podAntiAffinity", other);
    }

    private Workload required(String affinity, String other) {
        return with(
                "affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution: [%s]}}"
                        .formatted(affinity, term(other)));
    }

    private static String term(String workload) {
        return "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %s}}}"
                .formatted(workload);
    }

    /** With one more field in the spec of its pods. */
    Workload with(String field) {
        podSpec.append(", ").append(field);
        return this;
    }

    /** The claims that need a replicated volume. */
    List<String> claims() {
        if (kind == Kind.StatefulSet && !storageClass.equals(Twins.ZONAL)) {
            return IntStream.range(0, replicas).mapToObj(i -> "data-" + name + "-" + i).toList();
        }
        return claim.isEmpty() ? List.of() : List.of(claim);
    }

    String manifest() {
        String pod =
                "metadata: {name: %1$s, labels: {app: %1$s}, annotations: {%2$s}}, spec: {restartPolicy: %3$s, containers: [{name: main, image: 'nodes.test/pause:1'%4$s}]%5$s}"
                        .formatted(
                                name,
                                annotations,
                                kind == Kind.Job ? "Never" : "Always",
                                container,
                                podSpec);
        String pods =
                "replicas: %d, selector: {matchLabels: {app: %s}}, template: {%s}"
                        .formatted(replicas, name, pod);
        return "---\n"
                + switch (kind) {
                    case Pod -> "{apiVersion: v1, kind: Pod, %s}".formatted(pod);
                    case Job ->
                            "{apiVersion: batch/v1, kind: Job, metadata: {name: %s}, spec: {template: {%s}}}"
                                    .formatted(name, pod);
                    case Deployment ->
                            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {%s}}"
                                    .formatted(name, pods);
                    case StatefulSet ->
                            """
                            apiVersion: apps/v1
                            kind: StatefulSet
                            metadata: {name: %s, annotations: {holdfast.dev/data: %s}}
                            spec: {%s, podManagementPolicy: Parallel, volumeClaimTemplates: [{metadata: {name: data},
                              spec: {accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 1Gi}}}}]}
                            """
                                    .formatted(
                                            name,
                                            replicas > 2 ? "majority" : "one-copy",
                                            pods,
                                            storageClass);
                };
    }
}
