package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.waves.StatelessWorkloads;
import dev.holdfast.reason.Kubectl;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Keeps the last Ready pod of each workload that has several, until another is Ready. */
record LastPods(DrainCluster cluster, StatelessWorkloads workloads) {
    /**
     * Those of these pods that must stay for now. Each workload keeps the pod on its last node, so
     * that two nodes never wait for each other.
     *
     * @param evicted the uids of the pods that go, which the watch may still have as Ready
     */
    List<DrainPod> among(List<DrainPod> due, Set<String> evicted) {
        Set<String> going = new HashSet<>(evicted);
        List<DrainPod> kept = new ArrayList<>();
        for (DrainPod pod :
                due.stream()
                        .sorted(Comparator.comparing(DrainPod::node).thenComparing(DrainPod::key))
                        .toList()) {
            going.add(pod.uid());
            if (pod.ready()
                    && workloads.keepsOne(pod.workload())
                    && cluster.podsOf(pod.workload()).stream()
                            .noneMatch(other -> other.ready() && !going.contains(other.uid()))) {
                going.remove(pod.uid());
                kept.add(pod);
            }
        }
        return kept;
    }

    /** Why a pod stays, and how that ends. */
    static String why(DrainPod pod) {
        return "%s is the last Ready pod of %s, and goes once another is Ready. To accept an outage instead: %s"
                .formatted(
                        pod.key(),
                        pod.workload(),
                        Kubectl.of(pod.namespace(), "delete", "pod", pod.name()));
    }
}
