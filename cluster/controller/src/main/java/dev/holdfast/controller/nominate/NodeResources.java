package dev.holdfast.controller.nominate;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.view.NodeRequests;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What all pods of the cluster, bound or expected, request of each node. Safe for concurrent use.
 */
final class NodeResources {
    private final Map<String, WatchedPod> pods = new HashMap<>();
    private NodeRequests used = NodeRequests.NONE;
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
        NodeRequests others = used;
        for (String uid : planned) {
            others = plus(others, pods.get(uid), -1);
        }
        return others::on;
    }

    /** Enters a pod that was added or changed. */
    synchronized void put(WatchedPod pod) {
        used = plus(plus(used, pods.put(pod.uid(), pod), -1), pod, 1);
        version++;
    }

    /** Takes out the pod of this uid, which is gone. */
    synchronized void remove(String uid) {
        used = plus(used, pods.remove(uid), -1);
        version++;
    }

    /** Nothing is known any more. */
    synchronized void clear() {
        pods.clear();
        used = NodeRequests.NONE;
        listed = false;
        version++;
    }

    /** All pods that there are have been put. */
    synchronized void markListed() {
        listed = true;
        version++;
    }

    private static NodeRequests plus(NodeRequests sums, @Nullable WatchedPod pod, int sign) {
        return pod == null
                ? sums
                : pod.place().map(node -> sums.plus(node, pod.requests(), sign)).orElse(sums);
    }
}
