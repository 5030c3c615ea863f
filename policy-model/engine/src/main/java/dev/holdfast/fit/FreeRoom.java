package dev.holdfast.fit;

import dev.holdfast.view.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What is left of one node's resources, and whether a pod's requests fit there. Amounts are in
 * thousandths of a resource's unit.
 *
 * @param used what the pods on the node request, by resource
 */
record FreeRoom(NodeState node, ToLongFunction<String> used) {
    private static final List<String> COMPARED = List.of("cpu", "memory", "pods");

    /** What the node has for pods; 0 of a resource that it does not list. */
    long allocatable(String resource) {
        return node.allocatable().getOrDefault(resource, 0L);
    }

    /** What no pod requests; negative on a node that is overbooked. */
    long left(String resource) {
        return allocatable(resource) - used.applyAsLong(resource);
    }

    /** The first resource by name of which too little is left; empty when the requests fit. */
    Optional<String> lacking(Map<String, Long> requests) {
        @Nullable String first = null;
        for (Map.Entry<String, Long> request : requests.entrySet()) {
            String resource = request.getKey();
            if (left(resource) < request.getValue()
                    && (first == null || resource.compareTo(first) < 0)) {
                first = resource;
            }
        }
        return Optional.ofNullable(first);
    }

    /** The share that is left of the scarcest of CPU, memory and pods; 1 on an empty node. */
    double share() {
        double least = 1;
        for (String resource : COMPARED) {
            long all = allocatable(resource);
            if (all > 0) {
                least = Math.min(least, (double) left(resource) / all);
            }
        }
        return least;
    }
}
