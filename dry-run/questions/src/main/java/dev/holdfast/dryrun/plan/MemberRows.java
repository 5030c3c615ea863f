package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Refusal;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import dev.holdfast.whatif.PodPlaces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the rows of a plan's table of pods.
 *
 * @param view has the policies, whose failure domains the rows name
 */
record MemberRows(Planning plan, ClusterView view, PlanObjections objections) {
    /** Returns the row of a pod that gets a node in the plan. */
    Member started(PodState pod, String node, List<Refusal> refused) {
        Optional<String> before = before(pod);
        return placed(
                pod,
                before.isEmpty() ? Move.NEW : before.get().equals(node) ? Move.KEEP : Move.MOVED,
                node,
                refused);
    }

    /** Returns the node that a pod has without the plan. */
    Optional<String> before(PodState pod) {
        @Nullable PodState was = plan.situation().view().pod(pod.namespace(), pod.name());
        return was == null ? Optional.empty() : was.node();
    }

    Member placed(PodState pod, Move change, String node, List<Refusal> refused) {
        return new Member(
                pod.key(),
                change,
                Optional.of(node),
                before(pod).filter(from -> !from.equals(node)),
                domains(pod, node),
                Optional.empty(),
                listed(refused));
    }

    Member notStarted(PodState pod, Optional<String> because, List<Refusal> refused) {
        return new Member(
                pod.key(),
                Move.NONE,
                Optional.empty(),
                before(pod),
                Map.of(),
                because,
                listed(refused));
    }

    /** A member that gets a node needs no check of all others, once the plan is very large. */
    List<Refusal> refusalsToList(PodPlaces places, NodeState chosen) {
        if (plan.stepLimit().mayCheckToList(places.nodes().size())) {
            return NodeRefusals.of(places, node -> !node.equals(chosen));
        }
        objections.note(
                "The plan is large, so it lists no refused nodes for the later members that get a node.");
        return List.of();
    }

    /** In a very long answer, one reason and one node stand for all. */
    private List<Refusal> listed(List<Refusal> refused) {
        if (refused.isEmpty() || plan.stepLimit().mayList(refused)) {
            return refused;
        }
        objections.note(
                "The result is long, so the later members have only one of their refused nodes.");
        Refusal one = refused.getFirst();
        return List.of(
                new Refusal(
                        one.nodes().subList(0, 1),
                        one.code(),
                        one.message(),
                        one.field(),
                        one.observed(),
                        one.limit(),
                        one.fixes()));
    }

    /** Returns the zone and the other failure domains of a pod's node, by their names. */
    private Map<String, String> domains(PodState pod, String name) {
        Map<String, String> values = new LinkedHashMap<>();
        int id = view.nodeId(name);
        @Nullable NodeState node = id < 0 ? null : view.node(id);
        List<Domain> domains =
                view.policiesOf(pod).stream()
                        .findFirst()
                        .map(policy -> policy.policy().spec().domains())
                        .orElse(List.of(Domain.ZONE));
        for (Domain domain : domains) {
            @Nullable String value =
                    node == null || !Topology.hasLabel(domain, node)
                            ? null
                            : Topology.valueOf(domain, node);
            if (value != null && !domain.name().equals(Domain.NODE_NAME)) {
                values.put(domain.name(), value);
            }
        }
        return values;
    }
}
