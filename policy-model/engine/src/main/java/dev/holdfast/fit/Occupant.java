package dev.holdfast.fit;

import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;

/**
 * A pod of any namespace and scheduler that is bound to a node or waits for one, with what the
 * check of a binding needs to know about it.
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

    /** Returns the pod's UID. */
    public String uid() {
        return pod.uid();
    }

    /** Returns the pod's {@code spec.priority}. */
    public int priority() {
        return pod.needs().priority().value();
    }

    /** Whether the pod is terminating or was preempted, so that its room is about to be free. */
    public boolean leaves() {
        return preempted || pod.terminating();
    }

    /**
     * Whether a node's labels, taints and kinds of resources suit this pod. The taints of cordoned
     * or starting nodes do not count, because the watch may not show yet that those taints are
     * gone.
     */
    public boolean mayUse(NodeState node) {
        return pod.constraints().affinity().matches(node)
                && pod.constraints()
                        .tolerates(node.taints().stream().filter(NodeState.Taint::lasts).toList())
                && new FreeRoom(node, _ -> 0).lacking(pod.needs().requests()).isEmpty();
    }
}
