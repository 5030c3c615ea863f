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
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a drained pod starts again once its node is back. kube-scheduler checks its rules
 * only when it binds a pod, so a pod may run where its successor cannot. For one thread.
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
        return fit.obstacle(next, place)
                .filter(rule ->
                        RULES.contains(rule.kind()) && !getsAnotherNode(pod, next, rule, pins))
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

    private static String fix(Obstacle rule, NodeState home) {
        return rule.kind() == Obstacle.Kind.TopologySpread && rule.subject().isEmpty()
                ? "relax the topologySpreadConstraints in the pod template, or run more of its pods in the domain with the fewest"
                : rule.fix(home.name());
    }

    static boolean dependsOnOtherPods(PodState pod) {
        PodNeeds needs = pod.needs();
        return !needs.spread().isEmpty()
                || !needs.antiAffinity().isEmpty()
                || !needs.affinity().isEmpty();
    }

    /** A pod that only waits for a cordoned node will even out the spread again. */
    private void settlePendingPods(String namespace) {
        if (settled.add(namespace) && !view.pendingPods(namespace).isEmpty()) {
            var _ = EmptiestNodes.place(fit, view.pendingPods(namespace), view.nodes());
        }
    }

    private boolean getsAnotherNode(
            PodState pod, PodState next, Obstacle atHome, List<String> pins) {
        boolean autoscaled = getsNewNode.test(pod);
        boolean newNodeHelps =
                atHome.kind() == Obstacle.Kind.Taint
                        || (pod.claims().isEmpty() && atHome.kind() != Obstacle.Kind.PodAffinity);
        if (autoscaled && newNodeHelps && pins.isEmpty()) {
            return true;
        }
        Simulation back = new Simulation(view, fit, Simulation.Surroundings.NONE, view.time());
        PodOutcome outcome = back.outcome(next, back.places(next));
        if (outcome instanceof PodOutcome.Pending pending) {
            return !pending.afterWait().isEmpty()
                    || (autoscaled
                            && pending.cause()
                                    .filter(cause -> cause.is(Obstacle.Kind.Full))
                                    .isPresent());
        }
        return outcome.host()
                        .filter(node -> pins.isEmpty() || pins.contains(node.name()))
                        .isPresent()
                || pins.stream().anyMatch(pin -> fit.fits(next, requireNonNull(view.node(pin))));
    }
}
