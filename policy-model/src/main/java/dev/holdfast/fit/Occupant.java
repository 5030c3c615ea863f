package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A pod of any namespace and scheduler that has room on a node, or wants some.
 *
 * @param preempted a scheduler has chosen it as a victim
 * @param deadline when its grace period ends, seconds since the epoch; 0 unless it terminates
 * @param boundAt when it got its node, seconds since the epoch; 0 if it has none
 * @param attempt how its scheduler's last attempt ended
 */
public record Occupant(
        PodState pod, boolean preempted, long deadline, long boundAt, Attempt attempt) {
    /** The result of a scheduling attempt, as the condition PodScheduled reports it. */
    public enum Attempt {
        NONE,
        GATED,
        /** Unschedulable, and some node was full, cordoned, or had a pod that excludes this pod. */
        NO_ROOM,
        /** Unschedulable for other properties of the nodes, such as their labels or taints. */
        NO_NODE,
        /** Unschedulable before any node was tried, for example because a claim is missing. */
        REJECTED,
        /** The attempt ended with an error, such as a refused binding. */
        FAILED;

        /** Whether the scheduler waits for a change in the cluster before it tries again. */
        public boolean isUnschedulable() {
            return this == NO_ROOM || this == NO_NODE || this == REJECTED;
        }
    }

    /** That of its pod. */
    public String uid() {
        return pod.uid();
    }

    /** Its {@code spec.priority}. */
    public int priority() {
        return pod.needs().priority().value();
    }

    /** Whether its room is about to come free. */
    public boolean leaves() {
        return preempted || pod.terminating();
    }

    /** Whether a node has room for it beside these pods. */
    public boolean fits(NodeState node, List<Occupant> others) {
        return requestsFit(node, others)
                && others.stream().noneMatch(other -> clashes(other, node));
    }

    /** Whether a node has the resources that this pod requests, beside those of other pods. */
    public boolean requestsFit(NodeState node, List<Occupant> others) {
        return hasRoom(node, others, pod.needs().requests());
    }

    /** Whether it takes something that another pod would then lack on a node with these pods. */
    public boolean keepsOut(Occupant other, NodeState node, List<Occupant> there) {
        Map<String, Long> shared = new HashMap<>(other.pod.needs().requests());
        shared.keySet().retainAll(pod.needs().requests().keySet());
        return clashes(other, node)
                || !hasRoom(node, Stream.concat(there.stream(), Stream.of(this)).toList(), shared);
    }

    /**
     * Whether a node's labels, taints and kinds of resources suit this pod. The taints of cordoned
     * or starting nodes do not count, because they may just have been removed.
     */
    public boolean mayUse(NodeState node) {
        return pod.constraints().affinity().matches(node)
                && pod.constraints()
                        .tolerates(node.taints().stream().filter(NodeState.Taint::lasts).toList())
                && new FreeRoom(node, _ -> 0).lacking(pod.needs().requests()).isEmpty();
    }

    /** A resource that the node does not list is left to whoever manages it, as a kubelet does. */
    private static boolean hasRoom(
            NodeState node, List<Occupant> there, Map<String, Long> requests) {
        Map<String, Long> listed = new HashMap<>(requests);
        listed.keySet().retainAll(node.allocatable().keySet());
        return new FreeRoom(
                        node,
                        resource ->
                                there.stream()
                                        .mapToLong(each ->
                                                each.pod
                                                        .needs()
                                                        .requests()
                                                        .getOrDefault(resource, 0L))
                                        .sum())
                .lacking(listed)
                .isEmpty();
    }

    private boolean clashes(Occupant other, NodeState node) {
        return pod.needs().sharesPortWith(other.pod.needs())
                || repels(other, node)
                || other.repels(this, node);
    }

    private boolean repels(Occupant other, NodeState node) {
        return pod.needs().apart().stream()
                .anyMatch(term ->
                        node.labels().containsKey(term.topologyKey())
                                && term.matches(ClusterView.EMPTY, pod.namespace(), other.pod)
                                        .orElse(false));
    }
}
