package dev.holdfast.e2e.operator;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Switches over after a cordon as Zalando's operator does, by its source. It checks no condition
 * but a Ready standby.
 */
final class StandInOperators implements AutoCloseable {
    private final KubernetesClient client;
    private final String spilo;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    /**
     * @param spilo the namespace of Zalando's database
     */
    StandInOperators(Cluster cluster, String spilo) {
        this.client = cluster.client();
        this.spilo = spilo;
        reconcile();
        var _ = thread.scheduleWithFixedDelay(this::reconcile, 1, 1, TimeUnit.SECONDS);
    }

    private void reconcile() {
        Map<String, Boolean> cordoned =
                client.nodes().list().getItems().stream()
                        .collect(
                                Collectors.toMap(
                                        node -> node.getMetadata().getName(),
                                        node ->
                                                Boolean.TRUE.equals(
                                                        node.getSpec().getUnschedulable())));
        switchOver(pod ->
                pod.getSpec().getNodeName() != null
                        && !cordoned.getOrDefault(pod.getSpec().getNodeName(), true));
    }

    private void switchOver(Predicate<Pod> onOpenNode) {
        List<Pod> pods = client.pods().inNamespace(spilo).list().getItems();
        List<Pod> primary =
                pods.stream()
                        .filter(pod ->
                                "master".equals(pod.getMetadata().getLabels().get("spilo-role")))
                        .toList();
        if (primary.stream().noneMatch(onOpenNode)) {
            pods.stream()
                    .filter(onOpenNode)
                    .filter(Namespaced::serves)
                    .findFirst()
                    .ifPresent(next -> {
                        label(next, "master");
                        primary.forEach(pod -> label(pod, "replica"));
                    });
        }
    }

    private void label(Pod pod, String role) {
        client.resource(pod)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"spilo-role\": \"%s\"}}}".formatted(role));
    }

    @Override
    public void close() {
        thread.close();
    }
}
