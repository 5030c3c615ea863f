package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeTrait;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Among the pod's copies, prefers those that let the most pending siblings start beside their own
 * copies, and still apart.
 */
final class PendingSiblings implements Criterion<Boolean> {

    @Override
    public Measure<Boolean> measure(ScoredPod pod) {
        Set<Integer> leavingRoom = pod.siblings().nodes().get().leavingRoom();
        return new Measure<>(List.of(NodeTrait.eachOf(leavingRoom)), leavingRoom::contains);
    }

    @Override
    public Optional<Preference> reason(Boolean value, Boolean other) {
        return value && !other ? Optional.of(Preference.LEAVES_ROOM) : Optional.empty();
    }

    @Override
    public Boolean none() {
        return false;
    }

    @Override
    public OptionalInt lead(ScoredPod pod) {
        return Points.leadOfCopies(pod);
    }
}
