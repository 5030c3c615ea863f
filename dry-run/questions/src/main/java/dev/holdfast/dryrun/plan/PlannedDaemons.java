package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.whatif.WhatIf;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Puts the pods of a manifest's DaemonSets on their nodes. They come before all other pods, because
 * they have no choice.
 */
record PlannedDaemons(PlannedAdmission admission, PlanObjections objections, StepLimit stepLimit) {
    /**
     * Returns the view with a DaemonSet's pod on each Ready node that it selects, in place of its
     * old pods.
     *
     * @param admitted its pod as the API server would store it
     */
    ClusterView placed(ClusterView view, PlannedWorkload daemonSet, PodState admitted) {
        PodState template = daemonSet.daemon().orElseThrow();
        PodState selecting =
                view.listed()
                                .about(ListedFact.NamespaceLabels.class, template.namespace())
                                .limit(1)
                                .anyMatch(ListedFact.NamespaceLabels::limitsDaemons)
                        ? PodAdmission.withNamespaceSelector(view, template)
                        : template;
        stepLimit.countNodeTests(view, admitted, 2 * view.nodeCount());
        ClusterView after = view;
        Set<String> served = new HashSet<>();
        Set<String> outdated =
                daemonSet.outdated().stream().map(PodState::name).collect(Collectors.toSet());
        for (PodState old : daemonSet.leaving()) {
            if (!outdated.contains(old.name())
                    && old.node()
                            .map(view::node)
                            .filter(selecting.constraints().affinity()::matches)
                            .isPresent()) {
                served.add(old.node().orElseThrow());
            } else {
                after = after.apply(new Change.PodGone(old.namespace(), old.name()));
            }
        }
        // The DaemonSet controller adds tolerations for a cordon and for a node under pressure.
        List<NodeState> nodes =
                view.nodes().stream()
                        .filter(node -> !served.contains(node.name()))
                        .map(node ->
                                WhatIf.uncordoned(
                                        node,
                                        node.taints().stream()
                                                .filter(NodeState.Taint::lasts)
                                                .toList()))
                        .filter(node -> NodeFit.admits(view, selecting, node))
                        .toList();
        if (nodes.isEmpty() && served.isEmpty() && !daemonSet.leaving().isEmpty()) {
            objections.podMayNotStart(
                    "DaemonSet %s would select no node, and lose all its pods"
                            .formatted(daemonSet.key()),
                    ToDo.of(
                            "correct its nodeSelector, affinity and tolerations, or label the nodes first"));
        }
        NodeFit.notModelled(view, admitted).forEach(objections::notModelled);
        NodeFit room = new NodeFit(after);
        Map<Boolean, List<NodeState>> fitting =
                nodes.stream()
                        .collect(Collectors.partitioningBy(node -> room.fits(admitted, node)));
        List<NodeState> taking = fitting.getOrDefault(true, List.of());
        object(
                admitted,
                room,
                fitting.getOrDefault(false, List.of()),
                "DaemonSet " + daemonSet.key() + " has no pod",
                Optional.empty());
        if (daemonSet.surges()) {
            NodeFit besideOld = new NodeFit(view);
            object(
                    admitted,
                    besideOld,
                    taking.stream().filter(node -> !besideOld.fits(admitted, node)).toList(),
                    "the rolling update of DaemonSet "
                            + daemonSet.key()
                            + " would hang while its old pod runs",
                    Optional.of(ToDo.of("give it maxSurge: 0 and maxUnavailable: 1")));
        }
        return started(after, daemonSet, admitted, taking);
    }

    /**
     * Adds one objection for all nodes on which the pod does not fit, with the reason of the first.
     */
    private void object(
            PodState pod, NodeFit room, List<NodeState> nodes, String what, Optional<ToDo> help) {
        if (!nodes.isEmpty()) {
            objections.addForPods(
                    !pod.needs().mayPreempt(),
                    "%s on %s: %s"
                            .formatted(
                                    what,
                                    nodes.getFirst().name()
                                            + (nodes.size() == 1
                                                    ? ""
                                                    : " and "
                                                            + Wording.count(
                                                                    nodes.size() - 1,
                                                                    "other node")),
                                    room.obstacle(pod, nodes.getFirst()).orElseThrow().message()),
                    help.or(() ->
                            room.obstacle(pod, nodes.getFirst())
                                    .map(obstacle ->
                                            ToDo.of(obstacle.fix(nodes.getFirst().name())))));
        }
    }

    /**
     * Adds the DaemonSet's pod to each of these nodes, and checks that admission would accept them.
     */
    private ClusterView started(
            ClusterView view, PlannedWorkload daemonSet, PodState admitted, List<NodeState> nodes) {
        stepLimit.countNewPods(admitted, nodes.size());
        ClusterView after = view;
        @Nullable PodState last = null;
        for (NodeState node : nodes) {
            last =
                    admitted.with(next -> next.name = daemonSet.name() + "-" + node.name())
                            .runningOn(node.name());
            after = after.apply(new Change.PodPut(last));
        }
        // A quota that allows the last pod allows them all.
        if (last != null) {
            objections.assume(admission.assumption());
            admission
                    .refusal(after, last)
                    .ifPresent(why ->
                            objections.podCannotStart(
                                    "the API server would refuse a pod of DaemonSet %s: %s"
                                            .formatted(daemonSet.key(), why),
                                    PlannedAdmission.CHANGE_POD_OR_RULE));
        }
        return after;
    }
}
