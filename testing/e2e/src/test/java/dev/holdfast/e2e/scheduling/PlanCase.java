package dev.holdfast.e2e.scheduling;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A manifest for {@link PlanThenApplyKT}, whose cluster has one node of 16 cores in each of the
 * zones a, b and c.
 *
 * @param present what the namespace has before
 * @param byChance whether the outcome may depend on kube-scheduler's choices, so that the plan may
 *     say unknown if {@link SchedulingOutcomes} finds both outcomes
 */
record PlanCase(String name, List<String> present, List<String> manifest, boolean byChance) {
    private static final String ZONE_C = "nodeSelector: {topology.kubernetes.io/zone: c}";

    static Stream<PlanCase> table() {
        return Stream.of(
                of(
                        "workloads that fit together",
                        "",
                        deployment("web", 3, 10, ""),
                        deployment("api", 3, 2, "")),
                of(
                        "workloads that fit only alone",
                        "",
                        deployment("web", 2, 10, ""),
                        deployment("api", 2, 9, "")),
                of(
                        "a database and a Deployment that fit only alone",
                        "",
                        single("notes", "replicated", 10),
                        deployment("web", 3, 10, "")),
                of(
                        "a DaemonSet takes the room",
                        "",
                        daemonSet(10),
                        deployment("web", 1, 10, ZONE_C)),
                of("a DaemonSet leaves room", "", daemonSet(2), deployment("web", 1, 10, ZONE_C)),
                of("a replicated disk", "", single("notes", "replicated", 1)),
                of(
                        "a zonal disk beside another",
                        single("old", "zonal", 1),
                        single("notes", "zonal", 1)),
                of("a network disk", "", single("notes", "network", 1)),
                of(
                        "one free volume for two",
                        volume(),
                        single("one", "local", 1),
                        claim("two", "local"),
                        deployment("two", 1, 1, mounting("two"))),
                of("a missing StorageClass", "", single("notes", "missing", 1)),
                of(
                        "the default request of a LimitRange",
                        limits("defaultRequest: {cpu: '10'}"),
                        deployment("web", 2, 0, ZONE_C)),
                of(
                        "a request above the default limit",
                        limits("default: {cpu: '1'}"),
                        deployment("web", 1, 2, "")),
                of("a quota for pods", quota("pods: '2'"), deployment("web", 3, 1, "")),
                of(
                        "a quota that is just enough",
                        quota("requests.cpu: '6'"),
                        deployment("web", 3, 2, "")),
                of(
                        "a quota that demands limits",
                        quota("limits.cpu: '20'"),
                        deployment("web", 1, 1, "")),
                of(
                        "a quota for storage",
                        quota("requests.storage: 500Mi"),
                        single("notes", "replicated", 1)),
                of(
                        "a missing PriorityClass",
                        "",
                        deployment("web", 1, 1, "priorityClassName: missing")),
                of(
                        "a priority without victims",
                        "",
                        deployment("web", 4, 10, "priorityClassName: high")),
                of(
                        "a priority with victims",
                        deployment("old", 3, 10, ""),
                        deployment("web", 1, 10, "priorityClassName: high")),
                of(
                        "more replicas that fit",
                        deployment("web", 1, 10, ""),
                        deployment("web", 3, 10, "")),
                of(
                        "more replicas than fit",
                        deployment("web", 1, 10, ""),
                        deployment("web", 4, 10, "")),
                of(
                        "an update with room beside the old pods",
                        deployment("web", 3, 5, ""),
                        deployment("web", 3, 6, "")),
                of(
                        "an update without it",
                        deployment("web", 3, 10, ""),
                        deployment("web", 3, 11, "")),
                of(
                        "an update of a StatefulSet",
                        single("notes", "zonal", 1),
                        single("notes", "zonal", 2)),
                of(
                        "a larger volumeClaimTemplate",
                        single("notes", "zonal", 1),
                        single("notes", "zonal", 1).replace("1Gi", "2Gi")),
                of(
                        "a PVC of another class",
                        claim("two", "zonal"),
                        claim("two", "network"),
                        deployment("web", 1, 1, "")),
                of(
                        "a PVC loses its class",
                        claim("two", "zonal"),
                        claim("two", "''"),
                        deployment("web", 1, 1, "")),
                of(
                        "a PVC beyond the quota",
                        quota("requests.storage: 500Mi"),
                        claim("two", "zonal"),
                        deployment("web", 1, 1, "")),
                of("a DaemonSet grows in place", daemonSet(9), daemonSet(10)),
                of(
                        "a DaemonSet surges",
                        daemonSet(9),
                        workload(
                                "DaemonSet",
                                "agent",
                                "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}",
                                10,
                                "")),
                of(
                        "a default that is newer than the pods",
                        deployment("web", 1, 0, ""),
                        limits("defaultRequest: {cpu: '10'}"),
                        deployment("web", 5, 0, "")),
                new PlanCase(
                        "a pod may take the only node of another",
                        List.of(),
                        List.of(deployment("web", 1, 10, ""), deployment("api", 1, 10, ZONE_C)),
                        true));
    }

    static PlanCase mix(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        List<String> present = new ArrayList<>(List.of(single("old", "zonal", 1)));
        if (random.nextInt(3) == 0) {
            present.add(limits("defaultRequest: {cpu: '%d'}".formatted(random.nextInt(1, 9))));
        }
        if (random.nextInt(3) == 0) {
            present.add(
                    quota(
                            "pods: '%d', requests.cpu: '%d'"
                                    .formatted(random.nextInt(3, 10), random.nextInt(10, 40))));
        }
        List<String> manifest = new ArrayList<>();
        for (int left = random.nextInt(2, 5); left > 0; left--) {
            int cores = List.of(0, 1, 2, 5, 9).get(random.nextInt(5));
            manifest.add(
                    random.nextBoolean()
                            ? single(
                                    "db" + left,
                                    List.of("replicated", "zonal", "network")
                                            .get(random.nextInt(3)),
                                    cores)
                            : deployment(
                                    "web" + left,
                                    random.nextInt(1, 4),
                                    cores,
                                    random.nextInt(4) == 0 ? ZONE_C : ""));
        }
        if (random.nextInt(3) == 0) {
            manifest.add(daemonSet(random.nextInt(1, 9)));
        }
        if (random.nextInt(3) == 0) {
            present.addFirst(deployment("grown", 1, 2, ""));
            manifest.add(deployment("grown", random.nextInt(1, 5), 2, ""));
        }
        return new PlanCase("seed " + seed, present, manifest, true);
    }

    private static PlanCase of(String name, String present, String... manifest) {
        return new PlanCase(
                name, present.isEmpty() ? List.of() : List.of(present), List.of(manifest), false);
    }

    private static String deployment(String name, int replicas, int cores, String podSpec) {
        return workload("Deployment", name, "replicas: " + replicas, cores, podSpec);
    }

    private static String daemonSet(int cores) {
        return workload("DaemonSet", "agent", "", cores, "");
    }

    private static String single(String name, String storageClass, int cores) {
        return workload(
                "StatefulSet",
                name,
                "volumeClaimTemplates: [{metadata: {name: data}, spec: %s}]"
                        .formatted(claimSpec(storageClass)),
                cores,
                "");
    }

    private static String workload(
            String kind, String name, String spec, int cores, String podSpec) {
        return """
        apiVersion: apps/v1
        kind: %1$s
        metadata: {name: %2$s}
        spec:
          %3$s
          selector: {matchLabels: {app: %2$s}}
          template:
            metadata: {labels: {app: %2$s}}
            spec:
              containers: [{name: main, image: example/%2$s, resources: {%4$s}}]
              %5$s
        """
                .formatted(
                        kind,
                        name,
                        spec,
                        cores == 0 ? "" : "requests: {cpu: '" + cores + "'}",
                        podSpec);
    }

    private static String mounting(String claim) {
        return "volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]".formatted(claim);
    }

    private static String claimSpec(String storageClass) {
        return "{accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 1Gi}}}"
                .formatted(storageClass);
    }

    private static String claim(String name, String storageClass) {
        return object("PersistentVolumeClaim", name, claimSpec(storageClass));
    }

    private static String volume() {
        return object(
                "PersistentVolume",
                "only",
                "{accessModes: [ReadWriteOnce], storageClassName: local, capacity: {storage: 1Gi}, hostPath: {path: /data}}");
    }

    private static String limits(String fields) {
        return object("LimitRange", "limits", "{limits: [{type: Container, " + fields + "}]}");
    }

    private static String quota(String hard) {
        return object("ResourceQuota", "quota", "{hard: {" + hard + "}}");
    }

    private static String object(String kind, String name, String spec) {
        return "apiVersion: v1%nkind: %s%nmetadata: {name: %s}%nspec: %s%n"
                .formatted(kind, name, spec);
    }

    @Override
    public String toString() {
        return name;
    }
}
