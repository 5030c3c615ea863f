package dev.holdfast.placement.member;

import dev.holdfast.placement.member.OtherMembers.Placed;
import dev.holdfast.placement.member.OtherMembers.Spot;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.function.Predicate;

/**
 * One replica group of the member that is being placed: the pods that hold the same data. A member
 * has one for each of its roles, or several if it holds several shards.
 */
public record OwnGroup(RoleContext context, PodState pod, OtherMembers others) {
    /**
     * Counts the other members in the same zone, rack or node as a node; {@code domain} says which.
     * With {@code orWait}, pending members that are tied to it count, too.
     */
    public int membersNear(int domain, int node, boolean orWait) {
        return membersNear(domain, node, other -> orWait || !other.waits());
    }

    private int membersNear(int domain, int node, Predicate<Placed> counts) {
        if (context.topology().isUnlabelled(domain)) {
            return 0;
        }
        int site = siteOf(domain, new Spot.OnNode(node));
        int count = 0;
        for (Placed other : others.placed()) {
            if (siteOf(domain, other.spot()) == site && counts.test(other)) {
                count++;
            }
        }
        return count;
    }

    /**
     * Counts the other members in a node's domain that pass a test, without a terminating pod that
     * this pod replaces.
     */
    public int peers(int domain, int node, Predicate<PodState> counts) {
        return membersNear(
                domain, node, other -> !precedes(other.pod()) && counts.test(other.pod()));
    }

    /** Whether another member is terminating, and this pod is its replacement. */
    public boolean precedes(PodState other) {
        return other.terminating()
                && other.ordinal().isEmpty()
                && (other.workload().equals(pod.workload())
                        || (!pod.claims().isEmpty() && other.claims().equals(pod.claims())));
    }

    /** Returns the id of the zone, rack or node that a spot is in; {@code domain} says which. */
    public int siteOf(int domain, Spot spot) {
        Topology topology = context.topology();
        boolean ofNodes = topology.isNode(domain);
        if (spot instanceof Spot.OnNode(int id)) {
            return ofNodes ? id : topology.value(domain, id);
        }
        int cell = cellOf(spot);
        return ofNodes || cell < 0 ? Topology.ABSENT : topology.valueOfCell(domain, cell);
    }

    /** Returns the number that {@link Topology} gives to the zone and rack of a spot. */
    public int cellOf(Spot spot) {
        return switch (spot) {
            case Spot.OnNode(int id) -> context.topology().cell(id);
            case Spot.InCell(int cell) -> cell;
            case Spot.InEmptyZone _ -> Topology.UNKNOWN;
        };
    }
}
