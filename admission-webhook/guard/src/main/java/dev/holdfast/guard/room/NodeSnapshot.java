package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@link SharedNodes} knows about a node when it checks whether a binding still has room
 * there: the pods on the node, and the pods that another scheduler may bind to it next. A pod that
 * is bound while the snapshot is taken is in at least one of the lists.
 *
 * @param pending the pods without a node, in all namespaces
 * @param reservations the room on this node that is kept for nominated pods
 * @param pods the pods that are bound to the node, or whose binding this instance has just allowed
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

    /** Adds assumed or nominated pods to a node's listed pods, without counting a UID twice. */
    static List<Occupant> union(List<Occupant> some, Stream<Occupant> more) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(some.stream(), more).filter(each -> seen.add(each.uid())).toList();
    }
}
