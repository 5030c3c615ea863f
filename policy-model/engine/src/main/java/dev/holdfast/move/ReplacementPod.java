package dev.holdfast.move;

import dev.holdfast.status.DataDistance;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pod that a controller has made in the place of one that was evicted to place it better.
 *
 * @param local whether its node is known to have a current copy of its volumes
 */
public record ReplacementPod(PodState pod, boolean local) {
    /**
     * Finds the pod with the evicted one's name, or else the youngest, because the pods of a
     * Deployment get new names. Empty while there is none.
     *
     * @param uid that of the evicted pod
     * @param candidates the pods that could stand in for it
     */
    public static Optional<ReplacementPod> of(
            ClusterView view, String name, String uid, Stream<PodState> candidates) {
        return candidates
                .filter(pod -> !pod.uid().equals(uid) && !pod.terminating() && !pod.finished())
                .filter(pod -> pod.name().equals(name) || pod.ordinal().isEmpty())
                .max(
                        Comparator.comparing((PodState pod) -> pod.name().equals(name))
                                .thenComparingLong(PodState::created))
                .map(pod -> of(view, pod));
    }

    /** Returns a known pod as a later view has its copies. */
    public static ReplacementPod of(ClusterView view, PodState pod) {
        return new ReplacementPod(
                pod, DataDistance.of(view, pod).equals(Optional.of(DataDistance.BESIDE)));
    }
}
