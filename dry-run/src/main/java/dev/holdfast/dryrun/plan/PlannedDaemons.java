package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WhatIf;
import java.util.Optional;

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
        ClusterView after = view;
        for (PodState old : view.pods(template.namespace())) {
            if (old.owner().equals(template.owner())) {
                after = after.apply(new Change.PodGone(old.namespace(), old.name()));
            }
        }
        NodeFit room = new NodeFit(after);
        String name = template.owner().orElseThrow().name();
        NodeFit.notModelled(view, template).forEach(objections::notModelled);
        for (NodeState node : view.nodes()) {
            // The DaemonSet controller adds tolerations for a cordon and for a node under pressure.
            NodeState open =
                    WhatIf.uncordoned(
                            node, node.taints().stream().filter(NodeState.Taint::lasts).toList());
            PodState pod = template.with(next -> next.name = name + "-" + node.name());
            if (NodeFit.admits(view, pod, open)) {
                Optional<String> refusal = admission.refusal(after, pod);
                Optional<String> problem =
                        refusal.or(() -> room.obstacle(pod, open).map(Obstacle::message));
                if (problem.isPresent()) {
                    objections.addForPods(
                            refusal.isPresent() || !pod.needs().mayPreempt(),
                            "DaemonSet %s/%s has no pod on %s: %s"
                                    .formatted(pod.namespace(), name, node.name(), problem.get()),
                            Optional.empty());
                } else {
                    after = after.apply(new Change.PodPut(pod.runningOn(node.name())));
                }
            }
        }
        return after;
    }
}
