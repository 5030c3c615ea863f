package dev.holdfast.extender;

import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Optional;

/** How much work a verb may do. Both efforts give the same answer, if they give one. */
public enum WorkLimit {
    /** Some milliseconds, for an event loop. A verb that needs more gives no answer. */
    QUICK,
    /** Up to the engine's own limit, some tenths of a second. A verb always answers. */
    FULL;

    /** Where the pod may run; empty if that takes more than this effort. */
    Optional<PlacementDecision> decide(ClusterView view, PodState pod, Instant now) {
        return switch (this) {
            case QUICK -> Placement.ifQuick(view, pod, now);
            case FULL -> Optional.of(Placement.decide(view, pod, now));
        };
    }
}
