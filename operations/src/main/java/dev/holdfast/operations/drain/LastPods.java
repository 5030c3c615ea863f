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

/** Keeps the last Ready pod of each workload that has several, until another is Ready. */
record LastPods(DrainCluster cluster, StatelessWorkloads workloads) {
    /**
     * Those of these pods that must stay for now. Each workload keeps the pod on its last node, so
     * that two nodes never wait for each other.
     *
     * @param evicted the uids of the pods that go, which the watch may still have as Ready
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

    /** Why a pod stays, and how that ends. */
    static String why(PodState pod) {
        return "%s is the last Ready pod of %s, and goes once another is Ready. To accept an outage instead: %s"
                .formatted(pod.key(), workload(pod), Kubectl.delete(pod.namespace(), pod.name()));
    }
}
