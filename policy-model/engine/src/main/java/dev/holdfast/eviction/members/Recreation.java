package dev.holdfast.eviction.members;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.PodCreator;
import java.util.List;
import java.util.Optional;

/**
 * Whether something makes a successor for a pod that stops. Drains, plans and moves all ask here.
 */
public enum Recreation {
    /** Its controller makes one at once, which may get another node. */
    AT_ONCE,
    /** It belongs to its node, and comes back only there. */
    WITH_NODE,
    NO_CONTROLLER,
    OPERATOR_DOWN,
    OPERATOR_PAUSED;

    /** Returns what becomes of a pod. Longhorn makes one InstanceManager for each node. */
    public static Recreation of(ClusterView view, PodState pod) {
        if (DrainedPods.staysOnNode(pod) || pod.isOwnedBy("InstanceManager")) {
            return WITH_NODE;
        }
        if (pod.owner().isEmpty() || pod.isOwnedBy("Pod")) {
            return NO_CONTROLLER;
        }
        return operator(view, pod)
                .map(operator ->
                        operator.paused()
                                ? OPERATOR_PAUSED
                                : isDown(view, operator) ? OPERATOR_DOWN : AT_ONCE)
                .orElse(AT_ONCE);
    }

    /** Whether a successor will ask for a node, now or once its operator works again. */
    public boolean needsNode() {
        return this != WITH_NODE && this != NO_CONTROLLER;
    }

    /** Returns a clause that says who recreates the pod, or why nothing does. */
    public String text() {
        return switch (this) {
            case AT_ONCE -> "its controller recreates it";
            case WITH_NODE -> "it runs only on its node";
            case NO_CONTROLLER -> "no controller recreates it";
            case OPERATOR_DOWN -> "only its operator recreates it, and that has no Ready pod";
            case OPERATOR_PAUSED ->
                    "only its operator recreates it, and that is paused for this database";
        };
    }

    /**
     * Returns the operator that would create a pod's successor; empty if a controller of Kubernetes
     * does.
     */
    public static Optional<PodCreator> operator(ClusterView view, PodState pod) {
        return pod.isOwnedBy("StatefulSet") || pod.isOwnedBy("ReplicaSet")
                ? Optional.empty()
                : Optional.ofNullable(
                        view.facts(pod.namespace()).needs().creators().get(pod.name()));
    }

    private static boolean isDown(ClusterView view, PodCreator operator) {
        LabelSelector selector = new LabelSelector(operator.labels(), List.of());
        return view.shared(
                Boolean.class,
                operator,
                () ->
                        areDown(
                                view,
                                view.namespaces().stream()
                                        .flatMap(namespace ->
                                                view.pods(namespace, selector).stream())
                                        .toList()));
    }

    /**
     * Whether an operator is down, judged by its pods. One without any may run outside the cluster.
     */
    public static boolean areDown(ClusterView view, List<PodState> operators) {
        List<PodState> unfinished = operators.stream().filter(pod -> !pod.finished()).toList();
        return !unfinished.isEmpty()
                && unfinished.stream()
                        .noneMatch(pod ->
                                pod.ready()
                                        && !pod.terminating()
                                        && pod.node()
                                                .map(view::node)
                                                .map(NodeState::ready)
                                                .orElse(true));
    }
}
