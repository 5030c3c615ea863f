package dev.holdfast.view;

import dev.holdfast.collection.Grouped;
import dev.holdfast.policy.LabelSelector;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An index from labels to the names of one namespace's pods and StatefulSets. With hundreds of
 * policies in a namespace, it saves trying each selector on each pod.
 *
 * <p>Entries are never removed, so it returns candidates, which the caller checks against the real
 * object.
 */
record LabelSearch(Names pods, Names statefulSets) {
    static LabelSearch of(List<PodState> pods, List<StatefulSetState> statefulSets) {
        Names.Builder ofPods = new Names.Builder();
        pods.forEach(pod -> ofPods.add(pod.labels(), pod.name()));
        Names.Builder ofSets = new Names.Builder();
        statefulSets.forEach(set -> ofSets.add(set.templateLabels(), set.name()));
        return new LabelSearch(ofPods.build(), ofSets.build());
    }

    LabelSearch with(PodState pod) {
        return new LabelSearch(pods.with(pod.labels(), pod.name()), statefulSets);
    }

    LabelSearch with(StatefulSetState set) {
        return new LabelSearch(pods, statefulSets.with(set.templateLabels(), set.name()));
    }

    /**
     * The names of objects by their labels.
     *
     * @param first the objects from when the index was built, by label key and value; never changed
     * @param later the objects that were added since, by {@code key=value}
     */
    record Names(Map<String, Map<String, Set<String>>> first, Grouped<String> later) {
        /** The names of all that the selector may select; null where it asks for no label. */
        @Nullable Set<String> candidates(LabelSelector selector) {
            return rarest(selector).map(this::of).orElse(null);
        }

        /** Returns the selector's required label that the fewest objects have. */
        private Optional<Map.Entry<String, String>> rarest(LabelSelector selector) {
            return selector.matchLabels().entrySet().stream()
                    .min(
                            Comparator.comparingInt(
                                    label -> atFirst(label).size() + later.size(text(label))));
        }

        private Set<String> of(Map.Entry<String, String> label) {
            Set<String> names = new HashSet<>(atFirst(label));
            names.addAll(later.valuesOf(text(label)));
            return names;
        }

        private Set<String> atFirst(Map.Entry<String, String> label) {
            return first.getOrDefault(label.getKey(), Map.of())
                    .getOrDefault(label.getValue(), Set.of());
        }

        private Names with(Map<String, String> labels, String name) {
            Grouped<String> more = later;
            for (Map.Entry<String, String> label : labels.entrySet()) {
                if (!atFirst(label).contains(name)) {
                    more = more.with(text(label), name, name);
                }
            }
            return new Names(first, more);
        }

        private static String text(Map.Entry<String, String> label) {
            return label.getKey() + "=" + label.getValue();
        }

        private static final class Builder {
            private final Map<String, Map<String, Set<String>>> names = new HashMap<>();

            void add(Map<String, String> labels, String name) {
                labels.forEach((key, value) ->
                        names.computeIfAbsent(key, _ -> new HashMap<>())
                                .computeIfAbsent(value, _ -> HashSet.newHashSet(2))
                                .add(name));
            }

            Names build() {
                return new Names(names, Grouped.empty());
            }
        }
    }
}
