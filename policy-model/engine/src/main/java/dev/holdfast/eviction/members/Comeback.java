package dev.holdfast.eviction.members;

import dev.holdfast.view.PodState;

/** Whether and where the pods of a database start again after they are evicted or deleted. */
enum Comeback {
    /** On the same node, as after a restart. */
    HERE,

    /** On another node, after a restart on a node that takes no pods. */
    RESTARTED_ELSEWHERE,
    /** On another node. */
    ELSEWHERE,
    /** On another node, or on the same node once it is back if their pause is accepted. */
    AFTER_EVICTION,
    /**
     * As {@code AFTER_EVICTION}, but static pods and those of DaemonSets come back with their node.
     */
    AFTER_DRAIN,
    /** Nowhere, as in a scale-down. Their volumes go, too. */
    NEVER;

    /** Whether a pod is not evicted, and only stops while its node restarts. */
    boolean isWithNode(PodState pod) {
        return this == AFTER_DRAIN && DrainedPods.staysOnNode(pod);
    }

    /**
     * Whether an accepted pause counts. Only a drain may use one: a move or an autoscaler would not
     * bring the member back.
     */
    boolean allowsPause() {
        return this == AFTER_EVICTION || this == AFTER_DRAIN;
    }
}
