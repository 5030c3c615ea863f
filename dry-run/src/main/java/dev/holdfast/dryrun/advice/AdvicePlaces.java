package dev.holdfast.dryrun.advice;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import dev.holdfast.whatif.PodPlaces;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where members may run in the changed views of one search.
 *
 * @param start the view that all others were made from
 */
record AdvicePlaces(ClusterView start, Instant now) {

    /** Where a member's policy wants it in that view. */
    PodPlaces of(ClusterView view, PodState member) {
        return PodPlaces.of(view, new NodeFit(start).in(view, member.namespace()), member, now)
                .byPolicies();
    }

    /** The best node; empty when there is none. */
    Optional<NodeState> best(ClusterView view, PodState member) {
        return of(view, member).best();
    }

    /** The outermost domain value of a node as a remark, for example {@code zone a}. */
    static String zone(List<Domain> domains, NodeState node) {
        Domain outermost = domains.getFirst();
        @Nullable String value = Topology.valueOf(outermost, node);
        return value == null
                        || !Topology.hasLabel(outermost, node)
                        || value.equals(NewNode.ZONE)
                        || outermost.name().equals(Domain.NODE_NAME)
                ? ""
                : outermost.name() + " " + value;
    }
}
