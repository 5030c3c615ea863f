package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Refusal;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.NodeState;
import dev.holdfast.whatif.PodPlaces;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lists for a planned pod why each node was refused. Nodes with the same reason are grouped, as in
 * kube-scheduler's events.
 */
final class NodeRefusals {
    private NodeRefusals() {}

    /**
     * Returns the groups. A node gets the reason of the policy if there is one, and otherwise that
     * of Kubernetes.
     */
    static List<Refusal> of(PodPlaces places) {
        return of(places, _ -> true);
    }

    /**
     * @param listed tests whether an obstacle on a node counts. That of a node which a pod gets by
     *     preemption does not
     */
    static List<Refusal> of(PodPlaces places, Predicate<NodeState> listed) {
        Map<Refusal, List<String>> found = new LinkedHashMap<>();
        for (PodPlaces.OfNode node : places.nodes()) {
            Optional<Refusal> refusal =
                    places.reasons(node).stream()
                            .findFirst()
                            .map(reason -> refusal(reason, places.message(node, reason)))
                            .or(() ->
                                    node.obstacle()
                                            .filter(_ -> listed.test(node.node()))
                                            .map(NodeRefusals::refusal));
            refusal.ifPresent(one ->
                    found.computeIfAbsent(one, _ -> new ArrayList<>()).add(node.node().name()));
        }
        List<Refusal> refusals = new ArrayList<>();
        found.forEach((one, names) ->
                refusals.add(
                        new Refusal(
                                names,
                                one.code(),
                                one.message(),
                                one.field(),
                                one.observed(),
                                one.limit(),
                                one.fixes())));
        return refusals;
    }

    private static Refusal refusal(Reason reason, String message) {
        return new Refusal(
                List.of(),
                Optional.of(reason.code().code()),
                message,
                Optional.of(reason.field()).filter(field -> !field.isEmpty()),
                Optional.empty(),
                Optional.empty(),
                reason.fixes());
    }

    private static Refusal refusal(Obstacle obstacle) {
        return new Refusal(
                List.of(),
                Optional.empty(),
                obstacle.message(),
                Optional.empty(),
                obstacle.observed(),
                obstacle.limit(),
                List.of(obstacle.fix("the node")));
    }
}
