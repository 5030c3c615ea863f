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
import java.util.stream.Stream;

/**
 * Moves budgets after a cordon as Zalando's operator and Longhorn do, by their sources. It checks
 * no condition but a Ready standby.
 */
final class StandInOperators implements AutoCloseable {
    private static final String MANAGER =
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: instance-manager-%1$s
              labels: {longhorn.io/node: %1$s}
              ownerReferences: [{apiVersion: example.org/v1, kind: InstanceManager, name: %1$s, uid: %1$s, controller: true}]
            spec: {nodeName: %1$s, containers: [{name: main, image: longhorn}]}
            """;
    private static final String BUDGET =
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: instance-manager-%1$s}
            spec: {minAvailable: 1, selector: {matchLabels: {longhorn.io/node: %1$s}}}
            """;
    private static final String LONGHORN = "longhorn-system";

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
        cordoned.forEach((node, closed) -> {
            if (closed) {
                client.resource(BUDGET.formatted(node)).inNamespace(LONGHORN).delete();
            } else {
                Stream.of(MANAGER, BUDGET)
                        .map(yaml -> client.resource(yaml.formatted(node)).inNamespace(LONGHORN))
                        .filter(object -> object.get() == null)
                        .forEach(object -> object.create());
            }
        });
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
