package dev.holdfast.eviction.members;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.PodCreator;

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
        return PodCreator.of(view, pod)
                .map(operator ->
                        operator.paused()
                                ? OPERATOR_PAUSED
                                : operator.isDown(view) ? OPERATOR_DOWN : AT_ONCE)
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
}
