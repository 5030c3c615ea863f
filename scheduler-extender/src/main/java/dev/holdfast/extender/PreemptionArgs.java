package dev.holdfast.extender;

import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * ExtenderPreemptionArgs of extender/v1: a pending pod, and the nodes on which kube-scheduler could
 * preempt other pods for it.
 */
record PreemptionArgs(PodState pod, List<Candidate> candidates) {
    PreemptionArgs {
        candidates = List.copyOf(candidates);
    }

    /** Returns the UIDs of the victims on all candidate nodes. */
    Set<String> victims() {
        return candidates.stream()
                .flatMap(each -> each.victims().stream())
                .collect(Collectors.toSet());
    }

    /**
     * A node and its victims.
     *
     * @param victims their UIDs; may be empty (Kubernetes 1.38 asks about such nodes)
     * @param violations how many of them a PodDisruptionBudget would keep
     */
    record Candidate(String node, List<String> victims, long violations) {
        Candidate {
            victims = List.copyOf(victims);
        }
    }
}
