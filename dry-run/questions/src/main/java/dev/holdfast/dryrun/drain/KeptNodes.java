package dev.holdfast.dryrun.drain;

import dev.holdfast.autoscaling.NodeRemoval;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Tells which of cluster-autoscaler's evictions Holdfast refuses, although it allows those of a
 * drain.
 */
final class KeptNodes {
    private KeptNodes() {}

    /**
     * Returns a sentence if the autoscaler wants to delete a member's node, and Holdfast keeps it.
     */
    static Optional<String> note(ClusterView view, PodState pod, Instant now) {
        return pod.node()
                .map(view::node)
                .filter(NodeState::isChosenByClusterAutoscaler)
                .flatMap(_ -> NodeRemoval.of(view, pod, now))
                .filter(removal -> {
                    NodeFit room = new NodeFit(view);
                    PodState next = Successor.of(view, pod);
                    return removal.targets().stream()
                            .noneMatch(node ->
                                    room.fits(next, Objects.requireNonNull(view.node(node))));
                })
                .map(removal ->
                        "Holdfast refuses the evictions of cluster-autoscaler. "
                                + removal.refusal()
                                + ".");
    }
}
