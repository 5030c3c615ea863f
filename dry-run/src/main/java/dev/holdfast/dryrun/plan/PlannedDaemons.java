package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WhatIf;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts the pods of a manifest's DaemonSets on their nodes. They come before all other pods, because
 * they have no choice.
 */
record PlannedDaemons(PlannedAdmission admission, PlanObjections objections) {
    /**
     * Returns the view with a DaemonSet's pod on each Ready node that it selects, in place of its
     * old pods.
     */
    ClusterView placed(ClusterView view, PodState template) {
        PodState admitted = PodAdmission.admitted(view, template);
        ClusterView after = view;
        Set<String> served = new HashSet<>();
        for (PodState old : view.pods(template.namespace())) {
            if (old.owner().equals(template.owner())
                    && old.node().isPresent()
                    && isUnchanged(old, template)) {
                served.add(old.node().get());
            } else if (old.owner().equals(template.owner())) {
                after = after.apply(new Change.PodGone(old.namespace(), old.name()));
            }
        }
        NodeFit room = new NodeFit(after);
        String name = template.owner().orElseThrow().name();
        NodeFit.notModelled(view, admitted).forEach(objections::notModelled);
        @Nullable PodState last = null;
        for (NodeState node : view.nodes()) {
            // The DaemonSet controller adds tolerations for a cordon and for a node under pressure.
            NodeState open =
                    WhatIf.uncordoned(
                            node, node.taints().stream().filter(NodeState.Taint::lasts).toList());
            if (!served.contains(node.name()) && NodeFit.admits(view, template, open)) {
                room.obstacle(admitted, open)
                        .ifPresent(obstacle ->
                                objections.addForPods(
                                        !admitted.needs().mayPreempt(),
                                        "DaemonSet %s/%s has no pod on %s: %s"
                                                .formatted(
                                                        template.namespace(),
                                                        name,
                                                        node.name(),
                                                        obstacle.message()),
                                        Optional.empty()));
                if (room.fits(admitted, open)) {
                    last =
                            admitted.with(next -> next.name = name + "-" + node.name())
                                    .runningOn(node.name());
                    after = after.apply(new Change.PodPut(last));
                }
            }
        }
        // A quota that allows the last pod allows them all.
        if (last != null) {
            objections.assume(admission.assumption());
            admission
                    .refusal(after, last)
                    .ifPresent(why ->
                            objections.addForPods(
                                    true,
                                    "the API server would refuse a pod of DaemonSet %s/%s: %s"
                                            .formatted(template.namespace(), name, why),
                                    Optional.empty()));
        }
        return after;
    }

    /** The controller pins each pod to its node, so the node affinity is not compared. */
    private static boolean isUnchanged(PodState old, PodState template) {
        return old.needs().resources().mayComeFrom(template.needs().resources())
                && !old.differsFrom(template.with(next -> next.constraints = old.constraints()));
    }
}
