package dev.holdfast.whatif;

import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;

/** What becomes of a pod that needs a node, according to a {@link Simulation}. */
public sealed interface PodOutcome {
    /** Returns the node where the pod runs afterwards, if that is one of the present nodes. */
    default Optional<NodeState> host() {
        return switch (this) {
            case Starts(NodeState node) -> Optional.of(node);
            case Preempts preempts -> Optional.of(preempts.node);
            case NeedsNewNode _, Pending _, NotRecreated _, Unknown _ -> Optional.empty();
        };
    }

    /** Whether a successor exists, and no present node is known to take it. */
    default boolean lacksNode() {
        return host().isEmpty() && !(this instanceof NotRecreated);
    }

    /** It starts beside the pods that the node has. */
    record Starts(NodeState node) implements PodOutcome {}

    /**
     * It starts once kube-scheduler has evicted pods of a lower priority.
     *
     * @param againstBudgets how many of them a PodDisruptionBudget would keep. kube-scheduler
     *     preempts them in any case
     */
    record Preempts(NodeState node, List<PodState> victims, int againstBudgets)
            implements PodOutcome {
        public boolean withinBudgets() {
            return againstBudgets == 0;
        }
    }

    /** No present node takes it, and a node autoscaler adds one. */
    record NeedsNewNode() implements PodOutcome {}

    /**
     * No node takes it.
     *
     * @param cause absent if no other node is left
     * @param afterWait the nodes that its policy allows once it has waited for maxWait
     */
    record Pending(Optional<Exclusion> cause, List<String> afterWait) implements PodOutcome {}

    /** It has no successor, or gets one only when its operator works again. */
    record NotRecreated(Recreation why) implements PodOutcome {}

    /**
     * It seems to stay Pending, but something that is not known or not modelled may give it a node.
     */
    record Unknown(Pending otherwise) implements PodOutcome {}

    /**
     * What keeps a pod from the nodes that come nearest to taking it.
     *
     * @param nodes sorted names; empty if the message is about all
     * @param obstacle absent if a policy refuses them, or a storage system is down
     * @param message a clause that names no node
     */
    record Exclusion(List<String> nodes, Optional<Obstacle> obstacle, String message) {
        Exclusion(List<String> nodes, Obstacle obstacle) {
            this(nodes, Optional.of(obstacle), obstacle.message());
        }

        /** Whether Kubernetes has an obstacle of this kind there. */
        public boolean is(Obstacle.Kind kind) {
            return obstacle.filter(its -> its.kind() == kind).isPresent();
        }
    }
}
