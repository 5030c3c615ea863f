package dev.holdfast.extender;

import dev.holdfast.view.PodState;
import java.util.Optional;

/**
 * A decoded <a
 * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/staging/src/k8s.io/kube-scheduler/extender/v1/types.go">ExtenderArgs</a>:
 * the pod, and the nodes that have passed kube-scheduler's own filters. {@code whole} is present if
 * the request had Node objects instead of names.
 */
record ExtenderArgs(
        PodState pod, NodeTable table, CandidateNodes nodes, Optional<WholeNodes> whole) {
    /** Returns a filter answer with Node objects instead of names, if the request had them. */
    ExtenderAnswer filtered(ExtenderAnswer answer) {
        return whole.map(list -> answer.toWholeNodes(list.inPlaceOfNames(answer.body())))
                .orElse(answer);
    }

    /** Marks a prioritize answer if the request had Node objects. Its body stays the same. */
    ExtenderAnswer scored(ExtenderAnswer answer) {
        return whole.isPresent() ? answer.toWholeNodes(answer.body()) : answer;
    }
}
