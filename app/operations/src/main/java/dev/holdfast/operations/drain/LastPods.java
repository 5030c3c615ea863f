package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.waves.StatelessWorkloads;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a drain from evicting the last Ready pod of a replicated workload, such as a Deployment
 * with two replicas that both run in one wave. That pod stays until a replacement is Ready, even
 * without a PodDisruptionBudget.
 */
record LastPods(DrainCluster cluster, StatelessWorkloads workloads) {
    /**
     * Returns those of the pods to evict that must stay for now. Each workload keeps the pod on its
     * last node by name, so that two nodes never wait for each other.
     *
     * @param evicted the UIDs of pods that were evicted already, which the watch may still show as
     *     Ready
     */
    List<PodState> among(List<PodState> due, Set<String> evicted) {
        Set<String> going = new HashSet<>(evicted);
        List<PodState> kept = new ArrayList<>();
        Map<String, Map<String, List<PodState>>> ready = new HashMap<>();
        for (PodState pod :
                due.stream()
                        .sorted(
                                Comparator.comparing((PodState pod) -> pod.node().orElseThrow())
                                        .thenComparing(PodState::key))
                        .toList()) {
            going.add(pod.uid());
            if (pod.ready()
                    && workloads.keepsOne(workload(pod))
                    && ready
                            .computeIfAbsent(pod.namespace(), this::readyByWorkload)
                            .getOrDefault(workload(pod), List.of())
                            .stream()
                            .allMatch(other -> going.contains(other.uid()))) {
                going.remove(pod.uid());
                kept.add(pod);
            }
        }
        return kept;
    }

    private Map<String, List<PodState>> readyByWorkload(String namespace) {
        return cluster.view().pods(namespace).stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .collect(Collectors.groupingBy(LastPods::workload));
    }

    private static String workload(PodState pod) {
        return StatelessWorkloads.key(pod).orElse("");
    }

    /** Returns the message that says why a pod stays, and how to end that. */
    static String why(PodState pod) {
        return "%s is the last Ready pod of %s, and is evicted once another is Ready. To accept an outage instead: %s"
                .formatted(pod.key(), workload(pod), Kubectl.delete(pod.namespace(), pod.name()));
    }
}
