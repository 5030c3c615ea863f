package dev.holdfast.controller.nominate;

import dev.holdfast.fit.NodeFit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What all pods of the cluster, bound or expected, request of each node. Safe for concurrent use.
 */
final class NodeResources {
    private final Map<String, WatchedPod> pods = new HashMap<>();
    private final Map<String, Map<String, Long>> used = new HashMap<>();
    private boolean listed;
    private long version;

    /** Rises with every change; 0 while not all pods are known. */
    synchronized long version() {
        return listed ? version : 0;
    }

    /** A pod of this uid, or null. */
    synchronized @Nullable WatchedPod pod(String uid) {
        return pods.get(uid);
    }

    /**
     * What is requested as it is now, to plan in.
     *
     * @param planned the uids of the pods to be planned: what they hold is free
     */
    synchronized NodeFit.Requested without(Collection<String> planned) {
        Map<String, Map<String, Long>> held = new HashMap<>();
        for (String uid : planned) {
            @Nullable WatchedPod pod = pods.get(uid);
            if (pod != null) {
                pod.place().ifPresent(node -> count(held, node, pod.requests(), 1));
            }
        }
        return (node, resource) ->
                usedOf(node, resource)
                        - held.getOrDefault(node, Map.of()).getOrDefault(resource, 0L);
    }

    private synchronized long usedOf(String node, String resource) {
        @Nullable Map<String, Long> amounts = used.get(node);
        return amounts == null ? 0 : amounts.getOrDefault(resource, 0L);
    }

    /** Enters a pod that was added or changed. */
    synchronized void put(WatchedPod pod) {
        forget(pods.put(pod.uid(), pod));
        pod.place().ifPresent(node -> count(used, node, pod.requests(), 1));
        version++;
    }

    /** Takes out the pod of this uid, which is gone. */
    synchronized void remove(String uid) {
        forget(pods.remove(uid));
        version++;
    }

    /** Nothing is known any more. */
    synchronized void clear() {
        pods.clear();
        used.clear();
        listed = false;
        version++;
    }

    /** All pods that there are have been put. */
    synchronized void markListed() {
        listed = true;
        version++;
    }

    private void forget(@Nullable WatchedPod before) {
        if (before != null) {
            before.place().ifPresent(node -> count(used, node, before.requests(), -1));
        }
    }

    private static void count(
            Map<String, Map<String, Long>> sums,
            String node,
            Map<String, Long> requests,
            int times) {
        Map<String, Long> sum = sums.computeIfAbsent(node, _ -> new HashMap<>());
        requests.forEach((resource, amount) -> {
            long now = sum.merge(resource, times * amount, Long::sum);
            if (now == 0) {
                sum.remove(resource);
            }
        });
        if (sum.isEmpty()) {
            sums.remove(node);
        }
    }
}
