package dev.holdfast.extender;

import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.placement.WorkLimit;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The questions that the extender asks of the engine. Tests of the protocol give made-up answers.
 */
@FunctionalInterface
public interface PlacementRules {
    /** The rules of {@code policy-model}. */
    PlacementRules ENGINE = Placement::decide;

    /**
     * Decides about all nodes for a pod, or returns empty if that needs more work than the limit
     * allows.
     */
    Optional<PlacementDecision> decide(
            WorkLimit limit, ClusterView view, PodState pod, Instant now);

    /** Whether the victims' databases can spare all of these pods at once. */
    default boolean mayPreempt(ClusterView view, List<PodState> victims, Instant now) {
        return GuardedRoles.mayPreempt(view, victims, now);
    }
}
