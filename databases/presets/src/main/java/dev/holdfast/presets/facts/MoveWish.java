package dev.holdfast.presets.facts;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * What the annotations {@link WellKnown#MOVE_BACK} say about restarts that make a database safer.
 */
public enum MoveWish {
    /** Each member's workload asks for them. */
    ASKED,
    /** Nobody has said anything, so members move with every caution. */
    UNSAID,
    /**
     * A workload, an operator's resource or the namespace opts out. Every value but true does that.
     */
    REFUSED;

    static final WorkloadAnnotation ANNOTATION = new WorkloadAnnotation(WellKnown.MOVE_BACK);

    /**
     * Returns the wish for the members of one database. A workload's own wish wins over its
     * namespace's.
     */
    public static MoveWish of(
            ClusterView view,
            PresetResources resources,
            String namespace,
            Collection<PodState> members) {
        Set<String> unmoved = view.facts(namespace).accepted().unmoved();
        List<String> values =
                members.stream()
                        .flatMap(pod -> ANNOTATION.of(view, resources, pod).stream())
                        .toList();
        if (!values.stream().allMatch("true"::equals)
                || !members.stream()
                        .flatMap(pod -> ANNOTATION.asLabels(view, resources, pod))
                        .allMatch("true"::equals)
                || members.stream().map(PodState::name).anyMatch(unmoved::contains)) {
            return REFUSED;
        }
        if (!values.isEmpty() && values.size() == members.size()) {
            return ASKED;
        }
        return view.optsOutOfMoves(namespace) ? REFUSED : UNSAID;
    }
}
