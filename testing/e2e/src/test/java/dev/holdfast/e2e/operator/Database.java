package dev.holdfast.e2e.operator;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A {@code Cluster} of CloudNativePG with the name {@code pay}, in a protected namespace. */
record Database(Cluster cluster, String namespace) {
    private static final String PROTECTED_NAMESPACE =
            """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %s, labels: {holdfast.dev/protect: Enforce}}
            ---
            """;
    private static final String CLUSTER =
            """
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: pay}
            spec:
              instances: 3
            """;

    /**
     * Makes the namespace and the database in one step.
     *
     * @param spec fields beside {@code instances}, at column 0
     */
    static Database create(Cluster cluster, String namespace, String spec) {
        cluster.in(namespace)
                .apply(PROTECTED_NAMESPACE.formatted(namespace) + CLUSTER + spec.indent(2));
        return new Database(cluster, namespace);
    }

    /** Makes the database in a namespace that exists. */
    static Database createIn(Cluster cluster, String namespace, String spec) {
        cluster.in(namespace).apply(CLUSTER + spec.indent(2));
        return new Database(cluster, namespace);
    }

    /** Waits until the operator and the pods agree that so many instances serve. */
    void awaitHealthy(int instances) {
        Namespaced here = cluster.in(namespace);
        here.awaitPods(
                pods ->
                        pods.size() == instances
                                && pods.stream()
                                        .allMatch(pod -> isInstance(pod) && Namespaced.serves(pod)),
                instances + " instances serve");
        awaitStatus(
                status ->
                        status.path("readyInstances").asInt(0) == instances
                                && status.path("phase")
                                        .asString("")
                                        .equals("Cluster in healthy state"),
                "healthy");
    }

    private static boolean isInstance(Pod pod) {
        return "instance".equals(pod.getMetadata().getLabels().get("cnpg.io/podRole"));
    }

    /** Returns the status once it is like this. */
    JsonNode awaitStatus(Predicate<JsonNode> condition, String description) {
        return status(
                cluster.await(
                        cluster.client()
                                .genericKubernetesResources(CloudNativePg.CLUSTERS)
                                .inNamespace(namespace),
                        all -> condition.test(status(all)),
                        all -> description + "; the status is " + status(all)));
    }

    private static JsonNode status(List<GenericKubernetesResource> all) {
        return CloudNativePg.tree(all.getFirst()).path("status");
    }

    /** Waits for the end of a switchover. */
    Pod primary() {
        JsonNode status =
                awaitStatus(
                        now -> now.path("currentPrimary").equals(now.path("targetPrimary")),
                        "one primary");
        return cluster.in(namespace).pod(status.path("currentPrimary").asString());
    }

    List<Pod> standbys() {
        String primary = primary().getMetadata().getName();
        return instances().stream()
                .filter(pod -> !pod.getMetadata().getName().equals(primary))
                .toList();
    }

    List<Pod> instances() {
        return cluster.in(namespace).pods().stream().filter(Database::isInstance).toList();
    }

    List<String> zones() {
        return instances().stream().map(pod -> Holdfast.zone(pod.getSpec().getNodeName())).toList();
    }

    /** Changes the resource by a merge patch, with apostrophes for quotation marks. */
    void patch(String patch, String... options) {
        String[] command = {
            "patch",
            "clusters.postgresql.cnpg.io/pay",
            "--type=merge",
            "-p=" + patch.replace('\'', '"')
        };
        cluster.in(namespace)
                .kubectl(
                        Stream.concat(Stream.of(command), Stream.of(options))
                                .toArray(String[]::new))
                .orThrow();
    }

    /** A key that ends in {@code -} removes the annotation. */
    void annotate(String annotation) {
        cluster.in(namespace)
                .kubectl("annotate", "--overwrite", "clusters.postgresql.cnpg.io/pay", annotation)
                .orThrow();
    }

    /** Grows with each switchover and failover. */
    int timeline() {
        return awaitStatus(status -> status.has("timelineID"), "a timeline")
                .path("timelineID")
                .asInt();
    }
}
