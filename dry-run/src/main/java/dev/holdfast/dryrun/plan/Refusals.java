package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Refusal;
import dev.holdfast.dryrun.whatif.NodeRoom;
import dev.holdfast.dryrun.whatif.NodeRoom.Lack;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Why nodes are not used for a pod: those with the same reason together. */
final class Refusals {
    private Refusals() {}

    /**
     * The reasons: of the policy where it has one, else of Kubernetes.
     *
     * @param nodes sorted by name
     */
    static List<Refusal> of(
            ClusterView view,
            List<NodeState> nodes,
            NodeRoom room,
            PodState pod,
            PlacementDecision decision) {
        Map<Refusal, List<String>> found = new LinkedHashMap<>();
        for (NodeState node : nodes) {
            List<Reason> reasons = decision.reasons(view.nodeId(node.name()));
            Optional<Refusal> refusal =
                    reasons.isEmpty()
                            ? room.lack(pod, node).map(Refusals::refusal)
                            : Optional.of(refusal(node, reasons.getFirst()));
            refusal.ifPresent(
                    one -> found.computeIfAbsent(one, _ -> new ArrayList<>()).add(node.name()));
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

    private static Refusal refusal(NodeState node, Reason reason) {
        return new Refusal(
                List.of(),
                Optional.of(reason.code().code()),
                Why.withoutName(node.name(), reason.message()),
                Optional.of(reason.field()).filter(field -> !field.isEmpty()),
                Optional.empty(),
                Optional.empty(),
                reason.fixes());
    }

    private static Refusal refusal(Lack lack) {
        return new Refusal(
                List.of(),
                Optional.empty(),
                lack.message(),
                Optional.empty(),
                lack.observed(),
                lack.limit(),
                List.of(lack.fix()));
    }
}
