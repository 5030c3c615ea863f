package dev.holdfast.controller.member;

import dev.holdfast.placement.PinnedMembers;
import dev.holdfast.replica.DataPins;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Times the deletion of pending members whose pins are outdated, and keeps it from repeating
 * without end. For one thread.
 */
final class Repinning {
    /** The least age of a pod with outdated pins before the leader deletes it. */
    static final Duration SETTLED = Duration.ofSeconds(30);

    /**
     * An instance that has not yet seen the new copy may write the old pins again. Pins that return
     * more often are not Holdfast's.
     */
    static final int MAX_PODS = 3;

    private static final int MAX_MEMBERS = 10_000;

    /** The UIDs of a member's pods that were deleted with these pins, and data on these nodes. */
    private record Deleted(List<String> pins, List<String> data, Set<String> uids) {}

    private final SequencedMap<String, Deleted> byMember = new LinkedHashMap<>();

    /**
     * Whether a pod has been unschedulable for long enough, and no node is being cleared for it.
     */
    static boolean isDue(PodState pod, Instant now) {
        return pod.attempted()
                && pod.reservedNode().isEmpty()
                && now.getEpochSecond() - pod.created() >= SETTLED.toSeconds();
    }

    /** Counts the deletion of a pod; false if its predecessors were deleted in vain. */
    boolean mayDelete(ClusterView view, PodState pod) {
        if (byMember.size() > MAX_MEMBERS) {
            byMember.pollFirstEntry();
        }
        Deleted anew =
                new Deleted(
                        DataPins.of(view, pod), PinnedMembers.nodes(view, pod), new HashSet<>());
        Set<String> uids =
                byMember.merge(
                                pod.key(),
                                anew,
                                (old, _) ->
                                        old.pins.equals(anew.pins) && old.data.equals(anew.data)
                                                ? old
                                                : anew)
                        .uids;
        if (uids.size() < MAX_PODS) {
            uids.add(pod.uid());
        }
        return uids.contains(pod.uid());
    }

    /** Takes note that a member has a node, so that later deletions are counted anew. */
    void bound(PodState pod) {
        byMember.remove(pod.key());
    }
}
