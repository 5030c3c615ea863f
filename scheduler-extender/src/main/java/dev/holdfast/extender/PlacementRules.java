package dev.holdfast.extender;

import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Optional;

/** The rules for placing a pod, as far as this protocol needs them. */
@FunctionalInterface
interface PlacementRules {
    /** What the policies say about every node; empty if that takes more than the effort. */
    Optional<PlacementDecision> decide(ClusterView view, PodState pod, WorkLimit effort);
}
