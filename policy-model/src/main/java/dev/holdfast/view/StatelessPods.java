package dev.holdfast.view;

import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Map;

/**
 * The pods that are most of a cluster and of its events, and on which no answer about a database
 * depends.
 */
public final class StatelessPods {
    /** Their pods are exporters, routers and agents, unless they have a disk. */
    public static final List<String> OWNERS = List.of("ReplicaSet", "DaemonSet", "Job");

    private StatelessPods() {}

    /**
     * Whether nothing on a pod or in a view ties it to data. A preset may still read it, and its
     * Deployment may have an annotation.
     */
    public static boolean includes(ClusterView view, PodState pod) {
        return pod.claims().isEmpty()
                && pod.owner().filter(owner -> OWNERS.contains(owner.kind())).isPresent()
                && !pod.needs().storesOnNode()
                && !pod.needs().notModelled().contains(PodNeeds.HOST_DATA)
                && !hasOwnKey(pod.labels())
                && !hasOwnKey(pod.annotations())
                && view.policiesOf(pod).isEmpty()
                && view.pending(pod.namespace()).isEmpty()
                && view.reportsOf(pod).isEmpty();
    }

    private static boolean hasOwnKey(Map<String, String> keys) {
        return keys.entrySet().stream().anyMatch(each -> each.getKey().contains(WellKnown.OWN));
    }
}
