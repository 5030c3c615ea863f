package dev.holdfast.operations.drain;

import dev.holdfast.view.NodeState.Drained;
import java.time.Instant;
import java.util.Optional;

/**
 * What a drain needs to know of a Node.
 *
 * @param outages how often this process has seen it turn NotReady
 * @param attached how many volumes are attached to it
 * @param othersCordon whether its managedFields name somebody else for the cordon. Only {@link
 *     DrainCluster#read} tells
 */
record DrainNode(
        String name,
        String zone,
        Instant created,
        Life life,
        boolean ready,
        int outages,
        int attached,
        boolean unschedulable,
        boolean othersCordon,
        Optional<DrainAnnotation> mark,
        Drained hold) {
    /**
     * What changes when a node restarts or is recreated.
     *
     * @param boot {@code status.nodeInfo.bootID}; may be empty
     * @param readySince the last transition of its condition Ready
     */
    record Life(String uid, String boot, String readySince) {}

    /** Whether a drain cordoned it, and nobody else has since. */
    boolean hasOurCordon() {
        return unschedulable && !othersCordon && mark.filter(DrainAnnotation::cordoned).isPresent();
    }

    /** Whether it takes pods. */
    boolean serves() {
        return ready && !unschedulable;
    }

    /** Whether a drain has begun with it, and has not finished it. */
    boolean isInWave() {
        return mark.filter(it -> !it.isDone()).isPresent();
    }

    DrainNode with(boolean cordon, Optional<DrainAnnotation> next, Drained members) {
        return new DrainNode(
                name,
                zone,
                created,
                life,
                ready,
                outages,
                attached,
                cordon,
                othersCordon,
                next,
                members);
    }
}
