package dev.holdfast.benchmarks.changes;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Ten workloads in a namespace of their own. The label {@code app} tells them apart. */
final class Workloads implements AutoCloseable {
    static final List<String> NAMES = IntStream.range(0, 10).mapToObj(i -> "w" + i).toList();

    private static final String POLICY =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: $app}
            spec:
              enforcement: %s
              selector: {matchLabels: {%s}}
              roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
            """;

    private final Cluster cluster;
    private final String namespace;

    Workloads(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    /** Gives each workload a policy, and returns when they are ready for members. */
    void addPolicies(String enforcement, String selector) {
        apply(POLICY.formatted(enforcement, selector));
        kubectl("wait", "dpp", "--all", "--for=condition=AdmissionReady", "--timeout=2m");
    }

    /** Applies documents once for each workload, with its name in place of {@code $app}. */
    void apply(String documents) {
        cluster.in(namespace)
                .apply(
                        NAMES.stream()
                                .map(name -> documents.replace("$app", name))
                                .collect(Collectors.joining("\n---\n")));
    }

    void kubectl(String... arguments) {
        cluster.in(namespace).kubectl(arguments).orThrow();
    }

    /** Waits until each workload has so many pods, and they all serve. */
    void awaitPods(int each) {
        awaitPods(each, _ -> true);
    }

    /** The same for pods that pass a test. */
    void awaitPods(int each, Predicate<Pod> test) {
        cluster.in(namespace)
                .awaitPods(
                        pods ->
                                pods.size() == each * NAMES.size()
                                        && pods.stream().allMatch(test.and(Namespaced::serves)),
                        "each workload has " + each + " pods");
    }

    /** Lets time pass, in which no pod may stop serving. */
    void runFor(Duration time) {
        cluster.staysSo(
                () -> cluster.in(namespace).pods().stream().allMatch(Namespaced::serves),
                time,
                "all pods serve");
    }

    long countInThreeZones() {
        return cluster.in(namespace).pods().stream()
                .collect(
                        Collectors.groupingBy(
                                pod -> pod.getMetadata().getLabels().getOrDefault("app", ""),
                                // Names of nodes begin with their zone.
                                Collectors.mapping(
                                        pod -> pod.getSpec().getNodeName().charAt(0),
                                        Collectors.toSet())))
                .values()
                .stream()
                .filter(zones -> zones.size() == 3)
                .count();
    }

    /** Removes all, so that every change finds the same cluster. */
    @Override
    public void close() {
        kubectl("delete", "dpp,deployments,statefulsets,pods,pvc", "--all", "--wait=false");
        awaitPods(0);
    }
}
