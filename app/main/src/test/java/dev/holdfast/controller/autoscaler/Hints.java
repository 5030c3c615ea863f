package dev.holdfast.controller.autoscaler;

import dev.holdfast.fit.Occupant;
import dev.holdfast.guard.PodsByNode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.time.Instant;

/** The leader's rule for the hints to autoscalers, in a cluster whose view has all pods. */
public final class Hints {
    private Hints() {}

    /** Lists the pods of a node as the API server would. */
    public static PodsByNode listed(ClusterView view) {
        return node ->
                view.podsOn(node).stream()
                        .map(other -> new Occupant(other, false, 0, 0, Occupant.Attempt.NONE))
                        .toList();
    }

    /** Whether a pod gets a hint that keeps its node. */
    public static boolean keepNodeOf(ClusterView view, PodState pod, Instant now)
            throws IOException {
        return !HintNeed.of(view, pod, listed(view), _ -> false, now).hints().isEmpty();
    }
}
