package dev.holdfast.view;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.check.SelectorOverlap;
import java.util.Comparator;
import java.util.List;

/** A policy that the leader keeps gives way to a person's, so that no pod ever has both. */
final class PolicyPrecedence {
    private PolicyPrecedence() {}

    /** Whether a person's policy selects one of its pods, or of its StatefulSets. */
    static boolean yields(NextView view, DataPlacementPolicy kept) {
        String namespace = kept.namespace();
        LabelSelector own = kept.spec().selector();
        return view.policies.valuesOf(namespace).stream()
                .filter(other -> !other.policy().generated())
                .map(other -> other.policy().spec().selector())
                .filter(other -> SelectorOverlap.possible(own, other))
                .anyMatch(other ->
                        view.pods(namespace, own).stream()
                                        .filter(PolicyMembers::counts)
                                        .anyMatch(pod -> other.matches(pod.labels()))
                                || view.statefulSets(namespace, own).stream()
                                        .anyMatch(set -> other.matches(set.templateLabels())));
    }

    /**
     * Leaves one of the leader's policies of a pod, and none beside a person's. This also covers a
     * pod that is not in the view yet.
     */
    static void among(List<PolicyMembers> ofPod) {
        if (ofPod.size() > 1) {
            PolicyMembers first =
                    ofPod.stream()
                            .min(Comparator.comparing(PolicyPrecedence::isKept))
                            .orElseThrow();
            String name = first.policy().name();
            ofPod.removeIf(other -> isKept(other) && !other.policy().name().equals(name));
        }
    }

    static boolean isKept(PolicyMembers members) {
        return members.policy().kept().isPresent();
    }
}
