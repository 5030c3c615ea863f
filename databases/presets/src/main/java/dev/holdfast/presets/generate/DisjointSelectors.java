package dev.holdfast.presets.generate;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.check.SelectorOverlap;
import dev.holdfast.presets.discovery.JudgedView;
import dev.holdfast.presets.discovery.SelectorSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Two generated policies of one namespace select different pods today, but their selectors may
 * still allow a pod that matches both. A check that sees only the policies, and not the cluster,
 * cannot rule out an overlap. This class adds {@code DoesNotExist} or {@code NotIn} requirements,
 * where labels allow it, so that no pod can match two of the selectors.
 */
final class DisjointSelectors {
    /** A selector with so many requirements gets no more. The limit of a policy is 64. */
    private static final int MOST = 48;

    private DisjointSelectors() {}

    /**
     * Narrows the later draft of each overlapping pair, or else the earlier one, where that is
     * possible.
     */
    static void narrow(List<PolicyDraft> drafts) {
        Map<String, List<PolicyDraft>> earlier = new HashMap<>();
        for (PolicyDraft draft : drafts) {
            List<PolicyDraft> others =
                    earlier.computeIfAbsent(draft.namespace(), _ -> new ArrayList<>());
            for (PolicyDraft other : others) {
                if (SelectorOverlap.possible(draft.selector(), other.selector())) {
                    against(draft, other)
                            .ifPresentOrElse(
                                    draft::require,
                                    () -> against(other, draft).ifPresent(other::require));
                }
            }
            others.add(draft);
        }
    }

    /**
     * Finds a requirement that all pods of {@code draft} meet, and no pod that {@code other} can
     * select.
     */
    private static Optional<Map<String, Object>> against(PolicyDraft draft, PolicyDraft other) {
        if (draft.selector().matchExpressions().size() >= MOST) {
            return Optional.empty();
        }
        Map<String, Set<String>> asked = asked(other.selector());
        // DoesNotExist is tried first, because it also excludes the other databases of the same
        // operator.
        return asked.keySet().stream()
                .filter(key -> draft.valuesOf(key).isEmpty())
                .map(key -> SelectorSearch.requirement(key, "DoesNotExist", Set.of()))
                .findFirst()
                .or(() ->
                        asked.entrySet().stream()
                                .filter(it -> !it.getValue().isEmpty())
                                .filter(it ->
                                        draft.valuesOf(it.getKey()).stream()
                                                .noneMatch(it.getValue()::contains))
                                .map(it ->
                                        SelectorSearch.requirement(
                                                it.getKey(), "NotIn", it.getValue()))
                                .findFirst());
    }

    /**
     * Returns the labels that a selector requires, each with its allowed values. No values means
     * that any will do.
     */
    private static Map<String, Set<String>> asked(LabelSelector selector) {
        Map<String, Set<String>> asked = new TreeMap<>();
        for (LabelSelector.Requirement requirement : selector.matchExpressions()) {
            switch (requirement.operator()) {
                case In, Exists ->
                        asked.put(requirement.key(), new TreeSet<>(requirement.values()));
                case NotIn, DoesNotExist -> {}
            }
        }
        selector.matchLabels().forEach((key, value) -> asked.put(key, Set.of(value)));
        asked.keySet().removeIf(key -> key.startsWith(JudgedView.MARK));
        return asked;
    }
}
