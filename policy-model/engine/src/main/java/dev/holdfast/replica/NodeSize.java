package dev.holdfast.replica;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells whether a node could take a pod if it were empty. A pod that asks for a GPU, for example,
 * cannot fail over to a node without one.
 *
 * <p>A resource that the node lacks counts as 0, unless a DeviceClass provides it. This check, like
 * that of the template's {@code nodeName}, affects only results about failures, not placements or
 * evictions.
 */
public final class NodeSize {
    private NodeSize() {}

    /**
     * Whether the node's allocatable resources cover the pod's requests. A node without {@code
     * allocatable} does.
     */
    static boolean holds(ClusterView view, PodState pod, NodeState node) {
        return lacking(view, pod, node).findAny().isEmpty();
    }

    /** Returns the resources of which the node has less than the pod requests, in no order. */
    public static Stream<String> lacking(ClusterView view, PodState pod, NodeState node) {
        Map<String, Long> allocatable = node.allocatable();
        return allocatable.isEmpty()
                ? Stream.empty()
                : pod.needs().requests().entrySet().stream()
                        .filter(request ->
                                request.getValue() > allocatable.getOrDefault(request.getKey(), 0L)
                                        && (allocatable.containsKey(request.getKey())
                                                || !isDevice(view, pod, request.getKey())))
                        .map(Map.Entry::getKey);
    }

    /** Returns a cache key that is equal for pods that the same nodes hold. */
    static Object key(ClusterView view, PodState pod) {
        Map<String, Long> requests = pod.needs().requests();
        return List.of(
                requests,
                requests.keySet().stream()
                        .filter(resource -> isDevice(view, pod, resource))
                        .sorted()
                        .toList());
    }

    /**
     * Whether a DeviceClass serves an extended resource, or the pod runs with it on a node that
     * does not list it.
     */
    public static boolean isDevice(ClusterView view, PodState pod, String resource) {
        return resource.contains("/")
                && (view.listed()
                                .about(ListedFact.DeviceResource.class, resource)
                                .findAny()
                                .isPresent()
                        || pod.node()
                                .map(view::node)
                                .filter(node ->
                                        pod.ready()
                                                && !node.allocatable().isEmpty()
                                                && !node.allocatable().containsKey(resource))
                                .isPresent());
    }
}
