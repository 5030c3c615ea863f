package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.replica.FollowingCopy;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Prefers the nodes whose disks can take the {@link FollowingCopy} of the pod's volumes. Elsewhere
 * the pod would stay remote. The value is the number of such volumes that would be local there.
 */
final class RoomForCopy implements Criterion<Long> {
    @Override
    public Measure<Long> measure(ScoredPod pod) {
        List<BitSet> reached =
                pod.following().stream().map(copy -> copy.nodes().reached()).toList();
        return new Measure<>(
                reached.stream().<NodeTrait>map(NodeTrait.IsAmong::new).toList(),
                node -> reached.stream().filter(nodes -> nodes.get(node)).count());
    }

    @Override
    public Optional<Preference> reason(Long value, Long other) {
        return value > other ? Optional.of(Preference.ROOM_FOR_COPY) : Optional.empty();
    }

    @Override
    public Long none() {
        return 0L;
    }

    /**
     * Pods that are scored together all see the same free space, so an emptier node may still win.
     */
    @Override
    public OptionalInt lead(ScoredPod pod) {
        return OptionalInt.of(Points.SMALLEST_LEAD);
    }
}
