package dev.holdfast.extender;

import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** extender/v1 ExtenderPreemptionArgs: a pod to be placed and where others could die for it. */
record PreemptionArgs(PodState pod, List<Candidate> candidates) {
    PreemptionArgs {
        candidates = List.copyOf(candidates);
    }

    /** The UIDs of those of all candidates. */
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
