package dev.holdfast.view.database;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An operator that creates the pods of a database itself, as CloudNativePG and Strimzi do. Without
 * it, a pod that stops stays down.
 *
 * @param labels those of the operator's own pods, in any namespace
 * @param paused whether the database's resource tells the operator to leave it alone
 */
public record PodCreator(Map<String, String> labels, boolean paused) {
    public PodCreator {
        labels = Map.copyOf(labels);
    }

    /**
     * Whether these pods show the operator as down: some are its own, and none of those runs. An
     * operator may run outside the cluster.
     */
    public boolean isDownAmong(List<PodState> pods, ClusterView view) {
        List<PodState> own =
                pods.stream()
                        .filter(pod ->
                                !pod.finished()
                                        && pod.labels().entrySet().containsAll(labels.entrySet()))
                        .toList();
        return !own.isEmpty()
                && own.stream()
                        .noneMatch(pod ->
                                pod.ready()
                                        && !pod.terminating()
                                        && pod.node()
                                                .map(view::node)
                                                .map(NodeState::ready)
                                                .orElse(true));
    }

    /** Whether the pods of a view show the operator as down. */
    public boolean isDown(ClusterView view) {
        LabelSelector selector = new LabelSelector(labels, List.of());
        return view.shared(
                Boolean.class,
                this,
                () ->
                        isDownAmong(
                                view.namespaces().stream()
                                        .flatMap(namespace ->
                                                view.pods(namespace, selector).stream())
                                        .toList(),
                                view));
    }

    /**
     * Returns the operator that would create a pod's successor; empty if a controller of Kubernetes
     * does.
     */
    public static Optional<PodCreator> of(ClusterView view, PodState pod) {
        Map<String, PodCreator> creators = view.facts(pod.namespace()).needs().creators();
        return pod.isOwnedBy("StatefulSet") || pod.isOwnedBy("ReplicaSet")
                ? Optional.empty()
                : Optional.ofNullable(creators.get(pod.name()));
    }
}
