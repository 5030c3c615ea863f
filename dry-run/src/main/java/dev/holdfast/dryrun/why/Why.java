package dev.holdfast.dryrun.why;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.preset.Databases;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * On which nodes a pod may run, and why not on the others.
 *
 * @param pod {@code namespace/name}
 * @param applies whether a policy covers the pod; if not, every node is allowed
 * @param enforced whether the policy refuses nodes, or only warns
 * @param nodes sorted by name
 * @param volumes where the pod's data is
 * @param assumed what a preset assumes, where no policy covers the pod
 */
public record Why(
        String pod,
        boolean applies,
        boolean enforced,
        List<OfNode> nodes,
        List<VolumeCopies> volumes,
        Optional<String> assumed,
        Lint findings) {
    public Why {
        nodes = List.copyOf(nodes);
        volumes = List.copyOf(volumes);
    }

    /**
     * The answer for one node, whether the policy refuses nodes or only warns.
     *
     * @param allowedAfterWait whether it is allowed once the pod has waited for longer than {@code
     *     maxWait}
     * @param score 0 to 10, higher is better
     * @param reasons why it is not allowed
     * @param passed how the goals stand with the pod there
     */
    public record OfNode(
            String name,
            boolean allowed,
            boolean allowedAfterWait,
            int score,
            List<Reason> reasons,
            List<String> passed) {
        public OfNode {
            reasons = List.copyOf(reasons);
            passed = List.copyOf(passed);
        }
    }

    /** The answer for every node. */
    public static Why of(Databases databases, PodState pod, Instant now) {
        ClusterView view = databases.view();
        PlacementDecision decision = Placement.decide(view, pod, now);
        List<OfNode> nodes = new ArrayList<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                boolean allowed = decision.refusal(id).isEmpty();
                nodes.add(
                        new OfNode(
                                node.name(),
                                allowed,
                                allowed || decision.allowedAfterWait(id),
                                decision.score(id),
                                decision.reasons(id),
                                decision.passed(id)));
            }
        }
        nodes.sort(Comparator.comparing(OfNode::name));
        return new Why(
                pod.key(),
                decision.applies(),
                decision.enforced(),
                nodes,
                VolumeCopies.of(view, pod),
                databases.assumed(pod),
                Lint.of(view, pod).without(databases.known().keySet()));
    }

    /** The answer for people: nodes with the same reason share a line. */
    public Lines lines() {
        Lines lines = new Lines();
        if (!applies) {
            return lines.add("", "No policy covers " + pod + ": every node is allowed.");
        }
        if (nodes.stream().anyMatch(OfNode::allowed)) {
            lines.add("", allowed());
        } else {
            lines.verdict(allowed(), Result.FAIL);
        }
        List<Refusal> refusals = refusals();
        if (!refusals.isEmpty()) {
            lines.gap()
                    .table(
                            List.of("NOT ON", "BECAUSE", ""),
                            1,
                            refusals.stream()
                                    .map(each -> List.of(each.nodes(), each.because(), each.code()))
                                    .toList());
        }
        List<String> later =
                names(
                        nodes.stream()
                                .filter(node -> !node.allowed() && node.allowedAfterWait())
                                .toList());
        lines.gap();
        if (!later.isEmpty()) {
            lines.add("", "After maxWait it may also run on: " + NodeNames.of(later));
        }
        if (!enforced && assumed.isEmpty()) {
            lines.add("", "The policy only warns: kube-scheduler may use the other nodes too.");
        }
        assumed.ifPresent(text -> lines.add("", text));
        volumes.forEach(volume -> lines.add("", volume.text()));
        return lines;
    }

    /** Where the pod may run, as a sentence. */
    public String allowed() {
        List<String> allowed = names(nodes.stream().filter(OfNode::allowed).toList());
        return allowed.isEmpty()
                ? pod + " may run on no node."
                : pod + " may run on: " + NodeNames.of(allowed);
    }

    /** Nodes that are refused for the same reason. */
    public record Refusal(String nodes, String because, String code) {}

    /** Why the pod may not run on the other nodes. */
    public List<Refusal> refusals() {
        Map<List<String>, List<OfNode>> refused = new LinkedHashMap<>();
        for (OfNode node : nodes) {
            for (Reason reason : node.reasons()) {
                refused.computeIfAbsent(because(node, reason), _ -> new ArrayList<>()).add(node);
            }
        }
        List<Refusal> refusals = new ArrayList<>();
        refused.forEach((because, those) ->
                refusals.add(
                        new Refusal(NodeNames.of(names(those)), because.get(0), because.get(1))));
        return refusals;
    }

    /** Without the node's own name, so that equal reasons are equal. */
    private static List<String> because(OfNode node, Reason reason) {
        return List.of(withoutName(node.name(), reason.message()), reason.code().code());
    }

    /** A sentence about a node that is the same for others. */
    public static String withoutName(String node, String message) {
        return message.startsWith(node + " ")
                ? "the node" + message.substring(node.length())
                : message;
    }

    private static List<String> names(List<OfNode> nodes) {
        return nodes.stream().map(OfNode::name).toList();
    }
}
