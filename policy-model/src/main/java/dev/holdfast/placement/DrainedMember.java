package dev.holdfast.placement;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.Optional;
import java.util.OptionalInt;

/** A member that {@code holdfast drain} has evicted waits for the zone and the rack that it had. */
final class DrainedMember {
    private DrainedMember() {}

    /**
     * The cell that a pod must start in; empty when no drain holds it.
     *
     * @param now seconds since the epoch
     */
    static OptionalInt home(ClusterView view, PolicyMembers policy, PodState pod, long now) {
        Optional<NodeState> from = view.drainedFrom(pod, now);
        if (from.isEmpty() || from.get().isOutOfService() || !policy.enforces(pod)) {
            return OptionalInt.empty();
        }
        int cell = view.topology(policy.policy()).cell(view.nodeId(from.get().name()));
        return cell < 0 || NeededMember.isNeeded(view, policy, pod)
                ? OptionalInt.empty()
                : OptionalInt.of(cell);
    }
}
