package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.Optional;

/** A pod on a node. */
record PlacedPod(PodState pod, NodeState node) {
    /** Empty for a pod that takes nothing of any node of the view. */
    static Optional<PlacedPod> of(ClusterView view, PodState pod) {
        return pod.node()
                .filter(_ -> !pod.finished())
                .map(name -> view.node(name))
                .map(node -> new PlacedPod(pod, node));
    }
}
