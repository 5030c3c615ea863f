package dev.holdfast.benchmarks.changes;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One usual way in which pods are made and replaced. Each ends with three pods for a workload. */
enum Course {
    STATEFULSET_ROLLS,
    STATEFULSET_SHRINKS,
    DEPLOYMENT_IS_RECREATED,
    DEPLOYMENT_ROLLS,
    DEPLOYMENT_DOUBLES,
    DEPLOYMENTS_ROLL_TOGETHER,
    DEPLOYMENT_SCALES_BACK,
    JOBS_CHOOSE_THE_DISKS;

    static final String STORAGE_CLASS = "disk";

    private static final String CONTAINERS =
            "containers: [{name: db, image: db, resources: {requests: {cpu: 100m, memory: 128Mi}}}]";
    private static final String WORKLOAD =
            """
            apiVersion: apps/v1
            kind: %1$s
            metadata: {name: $app-%2$s}
            spec:
              replicas: %3$d
              selector: {matchLabels: {app: $app, part: %2$s}}
              template:
                metadata: {labels: {app: $app, part: %2$s, version: $version}}
                spec: {%5$s}
              %4$s
            """;

    /** As CloudNativePG does it: a Job mounts a new claim first, and the instance follows. */
    private static final String CLAIM_AND_JOB =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: $name, labels: {$labels, cnpg.io/pvcRole: PG_DATA}}
            spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: $name-join}
            spec:
              template:
                metadata: {labels: {$labels, cnpg.io/jobRole: join}}
                spec: {restartPolicy: Never, $spec}
            """;

    private static final String INSTANCE =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: $name, labels: {$labels, cnpg.io/podRole: instance}}
            spec: {$spec}
            """;

    /** Returns the labels that a workload's policy selects. */
    String selector() {
        return this == JOBS_CHOOSE_THE_DISKS
                ? "cnpg.io/cluster: $app, cnpg.io/podRole: instance"
                : "app: $app";
    }

    /** Creates the workloads, and returns when the change has ended. */
    void run(Workloads all) {
        switch (this) {
            case STATEFULSET_ROLLS -> roll(all, workload("StatefulSet", "db", 3, ""));
            case STATEFULSET_SHRINKS -> shrink(all);
            case DEPLOYMENT_IS_RECREATED -> roll(all, deployment("{type: Recreate}"));
            case DEPLOYMENT_ROLLS ->
                    roll(all, deployment("{rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}"));
            case DEPLOYMENT_DOUBLES ->
                    roll(all, deployment("{rollingUpdate: {maxSurge: 3, maxUnavailable: 0}}"));
            case DEPLOYMENTS_ROLL_TOGETHER ->
                    roll(
                            all,
                            Stream.of("one", "two", "three")
                                    .map(part -> workload("Deployment", part, 1, ""))
                                    .collect(Collectors.joining("---\n")));
            case DEPLOYMENT_SCALES_BACK -> scaleBack(all);
            case JOBS_CHOOSE_THE_DISKS -> join(all);
        }
    }

    private static String workload(String kind, String part, int replicas, String field) {
        return WORKLOAD.formatted(kind, part, replicas, field, CONTAINERS);
    }

    private static String deployment(String strategy) {
        return workload("Deployment", "db", 3, "strategy: " + strategy);
    }

    private static void roll(Workloads all, String documents) {
        for (String version : List.of("v1", "v2", "v3")) {
            all.apply(documents.replace("$version", version));
            all.awaitPods(3, pod -> version.equals(pod.getMetadata().getLabels().get("version")));
        }
    }

    private static void shrink(Workloads all) {
        all.apply(
                workload("StatefulSet", "db", 5, "podManagementPolicy: Parallel")
                        .replace("$version", "v1"));
        all.awaitPods(5);
        for (int replicas : List.of(4, 3)) {
            all.runFor(Duration.ofSeconds(5));
            scale(all, "statefulsets", replicas);
        }
    }

    private static void scaleBack(Workloads all) {
        all.apply(deployment("{}").replace("$version", "v1"));
        all.awaitPods(3);
        // A ReplicaSet ends its youngest pods first, but tells only very different ages apart.
        all.runFor(Duration.ofMinutes(1));
        scale(all, "deployments", 5);
        scale(all, "deployments", 3);
    }

    private static void scale(Workloads all, String resource, int replicas) {
        all.kubectl("scale", resource, "--all", "--replicas=" + replicas);
        all.awaitPods(replicas);
    }

    private static void join(Workloads all) {
        for (int serial = 1; serial <= 3; serial++) {
            all.apply(ofInstance(CLAIM_AND_JOB, serial));
            all.kubectl(
                    "wait", "pvc", "--all", "--for=jsonpath={.status.phase}=Bound", "--timeout=2m");
            all.kubectl("delete", "jobs", "--all", "--cascade=foreground");
            all.apply(ofInstance(INSTANCE, serial));
            all.awaitPods(serial);
        }
    }

    private static String ofInstance(String documents, int serial) {
        return documents
                .replace("$labels", "app: $app, cnpg.io/cluster: $app, cnpg.io/instanceName: $name")
                .replace(
                        "$spec",
                        CONTAINERS
                                + ", volumes: [{name: pgdata, persistentVolumeClaim: {claimName: $name}}]")
                .replace("$name", "$app-" + serial);
    }
}
