package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.SingleNodeFit;
import dev.holdfast.fit.Victims;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@link Simulation} of a few nodes whose pods were just listed. The service uses it, because
 * it does not watch all pods. {@link NextNodes} says which nodes are worth listing. For one thread.
 */
public final class ListedNodes {
    private final ClusterView view;
    private final Map<String, List<Occupant>> podsByNode;

    public ListedNodes(ClusterView view, Map<String, List<Occupant>> podsByNode) {
        this.view = view;
        this.podsByNode = new HashMap<>(podsByNode);
    }

    /** Whether a pod gets a node, if need be by preemption. */
    public boolean fits(PodState pod, NodeState node) {
        return new SingleNodeFit(
                        node,
                        podsOn(node).stream()
                                .filter(other ->
                                        !other.leaves()
                                                && !Victims.mayYield(view, other.pod(), pod))
                                .toList())
                .fits(pod);
    }

    /**
     * Whether a pod fits on a node beside all its pods. kube-scheduler preempts nothing while
     * another node is free.
     */
    public boolean isFree(PodState pod, NodeState node) {
        return new SingleNodeFit(node, podsOn(node)).fits(pod);
    }

    /** Counts the successor of a pod as on a node. */
    public void take(PodState pod, NodeState node) {
        List<Occupant> pods = new ArrayList<>(podsOn(node));
        pods.add(new Occupant(pod.madeAnew(), false, 0, 0, Occupant.Attempt.NONE));
        podsByNode.put(node.name(), pods);
    }

    private List<Occupant> podsOn(NodeState node) {
        return requireNonNull(podsByNode.get(node.name()), node.name());
    }
}
