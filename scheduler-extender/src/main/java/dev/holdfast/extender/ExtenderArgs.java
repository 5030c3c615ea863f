package dev.holdfast.extender;

import dev.holdfast.view.PodState;
import java.util.Optional;

/**
 * extender/v1 ExtenderArgs: a pod to be placed and the names of the nodes that it fits so far. Go
 * sends it without json tags, hence the capitals of its keys.
 */
record ExtenderArgs(PodState pod, CandidateNodes nodes, Optional<WholeNodes> whole) {
    /** An answer of filter in the form of the call. */
    ExtenderAnswer filtered(ExtenderAnswer answer) {
        return whole.map(list -> answer.toWholeNodes(list.inPlaceOfNames(answer.body())))
                .orElse(answer);
    }

    /** An answer of prioritize, which has one form. */
    ExtenderAnswer scored(ExtenderAnswer answer) {
        return whole.isPresent() ? answer.toWholeNodes(answer.body()) : answer;
    }
}
