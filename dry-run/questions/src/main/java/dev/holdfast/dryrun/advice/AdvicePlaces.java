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
 * Finds the node that a policy would choose for a member, while the search for advice tries changes
 * on copies of the cluster's view.
 *
 * @param start the unchanged view, from which the free room of the nodes is computed
 */
record AdvicePlaces(ClusterView start, Instant now) {

    /** Returns what the member's policies say about each node in a changed view. */
    PodPlaces of(ClusterView view, PodState member) {
        return PodPlaces.of(view, new NodeFit(start).in(view, member.namespace()), member, now)
                .byPolicies();
    }

    /** Returns the best node for a member in a changed view, or empty if none is allowed. */
    Optional<NodeState> best(ClusterView view, PodState member) {
        return of(view, member).best();
    }

    /**
     * Returns a remark such as {@code zone a} for the node's outermost failure domain, or an empty
     * text if it has none.
     */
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
