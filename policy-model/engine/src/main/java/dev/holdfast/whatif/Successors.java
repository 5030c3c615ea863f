package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.EmptiestNodes;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.PinnedMembers;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells what becomes of the pods that replace those which a drain evicts. kube-scheduler checks its
 * rules only when it binds a pod, so a pod may run where its successor cannot. For one thread.
 */
public final class Successors {
    /** The obstacles that outlast a drain. A successor gets its room and its volumes back. */
    private static final Set<Obstacle.Kind> RULES =
            EnumSet.of(
                    Obstacle.Kind.NodeAffinity,
                    Obstacle.Kind.Taint,
                    Obstacle.Kind.TopologySpread,
                    Obstacle.Kind.PodAffinity,
                    Obstacle.Kind.PodAntiAffinity);

    /** The cluster after the drain: no node is cordoned. */
    private final ClusterView view;

    private final NodeFit fit;
    private final Predicate<PodState> getsNewNode;

    /** The namespaces whose pending pods count as placed. */
    private final Set<String> settled = new HashSet<>();

    /**
     * @param getsNewNode tests whether an autoscaler adds a node for a pod
     */
    public Successors(ClusterView now, Predicate<PodState> getsNewNode) {
        ClusterView after = now;
        for (NodeState node : now.nodes()) {
            List<NodeState.Taint> lasting =
                    node.taints().stream().filter(NodeState.Taint::lasts).toList();
            if (!node.schedulable() || !lasting.equals(node.taints())) {
                after = after.apply(new Change.NodePut(WhatIf.uncordoned(node, lasting)));
            }
        }
        this.view = after;
        this.fit = new NodeFit(after);
        this.getsNewNode = getsNewNode;
    }

    /** Returns why a bound pod's successor would stay Pending although its node is back. */
    public Optional<Reason> staysPending(PodState pod) {
        @Nullable NodeState home = pod.node().map(view::node).orElse(null);
        if (home == null || !Recreation.of(view, pod).needsNode() || pod.terminating()) {
            return Optional.empty();
        }
        PodState next = Successor.of(view, pod);
        List<String> pins =
                pod.isOwnedBy("StatefulSet") ? PinnedMembers.nodes(view, next) : List.of();
        // A pinned member does not return to a node that its copies have left.
        NodeState place =
                pins.isEmpty() || pins.contains(home.name())
                        ? home
                        : requireNonNull(view.node(pins.getFirst()));
        if (!dependsOnOtherPods(next) && NodeFit.admits(view, next, place)) {
            return Optional.empty();
        }
        settlePendingPods(pod.namespace());
        return excludingRule(next, place, pins)
                .map(rule ->
                        Reason.of(
                                ReasonCode.STAYS_PENDING,
                                "%s would stay Pending even when %s is back: %s, and no other node takes it"
                                        .formatted(pod.key(), home.name(), rule.message()),
                                List.of(
                                        new Remedy.InWords(fix(rule, place)),
                                        new RiskRemedy.AcceptPending(
                                                AcceptedPauses.remedy(view, pod)))));
    }

    private Optional<Obstacle> excludingRule(PodState pod, NodeState home, List<String> pins) {
        return fit.obstacle(pod, home)
                .filter(rule -> RULES.contains(rule.kind()) && !getsAnotherNode(pod, rule, pins));
    }

    private static String fix(Obstacle rule, NodeState home) {
        return rule.kind() == Obstacle.Kind.TopologySpread && rule.subject().isEmpty()
                ? "relax the topologySpreadConstraints in the pod template, or run more of its pods in the domain with the fewest"
                : rule.fix(home.name());
    }

    private static boolean dependsOnOtherPods(PodState pod) {
        PodNeeds needs = pod.needs();
        return !needs.spread().isEmpty()
                || !needs.antiAffinity().isEmpty()
                || !needs.affinity().isEmpty();
    }

    /** A pod that only waits for a cordoned node will even out the spread again. */
    private void settlePendingPods(String namespace) {
        if (settled.add(namespace) && !view.pendingPods(namespace).isEmpty()) {
            EmptiestNodes.place(fit, view.pendingPods(namespace), view.nodes());
        }
    }

    private boolean getsAnotherNode(PodState pod, Obstacle atHome, List<String> pins) {
        boolean autoscaled = getsNewNode.test(pod);
        boolean newNodeHelps =
                atHome.kind() == Obstacle.Kind.Taint
                        || (pod.claims().isEmpty() && atHome.kind() != Obstacle.Kind.PodAffinity);
        return (autoscaled && newNodeHelps && pins.isEmpty())
                || view.nodes().stream()
                        .filter(node -> pins.isEmpty() || pins.contains(node.name()))
                        .anyMatch(node -> takes(node, pod, autoscaled));
    }

    private boolean takes(NodeState node, PodState pod, boolean autoscaled) {
        return fit.obstacle(pod, node)
                .map(obstacle ->
                        obstacle.kind() == Obstacle.Kind.Full
                                && (autoscaled
                                        || !fit.victims().on(pod, node, _ -> true).isEmpty()))
                .orElse(true);
    }

    /**
     * Returns the keys of the members that have no node while these nodes are cordoned, sorted.
     * They are placed as {@code plan --drain} places them. This looks at all pods and nodes.
     */
    public static List<String> waitingMembers(ClusterView view, List<String> nodes, Instant now) {
        List<NodeState> drained =
                nodes.stream().map(node -> requireNonNull(view.node(node), node)).toList();
        Map<Boolean, List<PodState>> byMembership =
                WhatIf.leaving(view, drained).stream()
                        .collect(Collectors.partitioningBy(pod -> !view.policiesOf(pod).isEmpty()));
        ClusterView after = WhatIf.drained(view, drained);
        NodeFit room = new NodeFit(after);
        EmptiestNodes.place(room, byMembership.getOrDefault(false, List.of()), after.nodes());
        List<String> stranded = new ArrayList<>();
        for (PodState member : byMembership.getOrDefault(true, List.of())) {
            PodState waiting = Successor.of(view, member);
            Optional<NodeState> next = PodPlaces.of(after, room, waiting, now).likely();
            if (next.isPresent()) {
                room.take(waiting, next.get());
                after = after.apply(new Change.PodPut(waiting.runningOn(next.get().name())));
            } else {
                stranded.add(member.key());
            }
        }
        return stranded;
    }
}
