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
 * Narrows the selectors of one namespace so that no pod can match two of them. They select
 * different pods already, but without the cluster nobody can see that.
 */
final class DisjointSelectors {
    /** A selector may have 64 requirements. */
    private static final int MOST = 48;

    private DisjointSelectors() {}

    /** Of two drafts the later one is narrowed, where that is possible. */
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

    /** What all pods of a draft meet, and no pod that the other can select. */
    private static Optional<Map<String, Object>> against(PolicyDraft draft, PolicyDraft other) {
        if (draft.selector().matchExpressions().size() >= MOST) {
            return Optional.empty();
        }
        Map<String, Set<String>> asked = asked(other.selector());
        // The lack of a key also tells it from the other databases of that operator.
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

    /** The labels that a selector asks for, with their values; none where any will do. */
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
