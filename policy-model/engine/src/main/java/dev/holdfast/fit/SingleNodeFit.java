package dev.holdfast.fit;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks {@link NodeFit} about one node whose pods were just listed. The check of a binding uses it,
 * because an instance does not watch all pods. Only resources, host ports and anti-affinity are
 * checked: the scheduler has checked the rest. For one thread.
 */
public final class SingleNodeFit {
    /** The list has the node's pods of all namespaces. */
    private static final ClusterView NO_OTHER_PODS =
            ClusterView.EMPTY.apply(new Change.ListedPut(List.of(new ListedFact.Listing())));

    private final NodeState node;
    private final NodeFit fit = new NodeFit(NO_OTHER_PODS);

    public SingleNodeFit(NodeState node, List<Occupant> podsOnNode) {
        this.node = node;
        // A recreated pod replaces its predecessor of the same name.
        podsOnNode.stream()
                .map(Occupant::pod)
                .sorted(Comparator.comparingLong(PodState::created))
                .forEach(other -> fit.take(other, node));
    }

    /** Whether a pod can run beside the node's other pods. */
    public boolean fits(PodState pod) {
        return hasRoom(pod, pod.needs().requests()) && !fit.conflicts(pod, node);
    }

    /** Whether a pod fits, and leaves a share of each resource that it requests free. */
    public boolean fitsWithSpare(PodState pod, double share) {
        Map<String, Long> requests = new HashMap<>(pod.needs().requests());
        requests.replaceAll((resource, amount) ->
                amount + (long) (share * node.allocatable().getOrDefault(resource, 0L)));
        return hasRoom(pod, requests) && !fit.conflicts(pod, node);
    }

    /**
     * Whether a new pod takes a resource or a port that a nominated pod needs, or repels that pod.
     */
    public boolean keepsOut(Occupant newPod, PodState nominated) {
        Map<String, Long> contested = plus(nominated, 1, newPod.pod());
        contested.keySet().retainAll(newPod.pod().needs().requests().keySet());
        return new SingleNodeFit(node, List.of(newPod)).fit.conflicts(nominated, node)
                || !hasRoom(nominated, contested);
    }

    /** Whether so many pods like an example have room now, and would lack it beside a new pod. */
    public boolean takesRoomOf(PodState newPod, int count, PodState example) {
        return !hasRoom(newPod, plus(example, count, newPod))
                && hasRoom(newPod, plus(example, count - 1, example));
    }

    /** Sums the requests of several equal pods and another pod, for the resources of the first. */
    private static Map<String, Long> plus(PodState pod, int count, PodState other) {
        Map<String, Long> sum = new HashMap<>(pod.needs().requests());
        sum.replaceAll((resource, amount) ->
                count * amount + other.needs().requests().getOrDefault(resource, 0L));
        return sum;
    }

    /** As a kubelet does, this ignores a resource that the node does not list. */
    private boolean hasRoom(PodState pod, Map<String, Long> requests) {
        Map<String, Long> listed = new HashMap<>(requests);
        listed.keySet().retainAll(node.allocatable().keySet());
        return fit.roomFor(pod, node).lacking(listed).isEmpty();
    }
}
