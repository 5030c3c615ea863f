package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A node's pods, and the pods that may join them. The node's pods are read last, so a pod that is
 * bound meanwhile is in at least one of the lists.
 *
 * @param pending the pods without a node, in all namespaces
 * @param reservations the reservations of this node, for the pods of any scheduler
 * @param pods those that are bound to the node, or whose binding this instance has just allowed
 */
record NodeSnapshot(
        NodeState node,
        Instant takenAt,
        List<UnboundPods.Pending> pending,
        List<ReservedRoom.Reservation> reservations,
        List<Occupant> pods) {
    boolean isReservedFor(Occupant pod) {
        return reservations.stream()
                .anyMatch(reservation -> reservation.pod().uid().equals(pod.uid()));
    }

    /** Joins two lists of pods, and keeps the first pod of each UID. */
    static List<Occupant> union(List<Occupant> some, Stream<Occupant> more) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(some.stream(), more).filter(each -> seen.add(each.uid())).toList();
    }
}
