package dev.holdfast.presets.format;

import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.expression.Expression;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Operators such as CloudNativePG and Strimzi make their pods without a StatefulSet, so only their
 * own resource says how many there should be. A pool is the entry of a preset that tells where, for
 * example in {@code spec.instances}. A stored generated policy takes its size from there.
 *
 * @param resource each such object of the namespace has a pool
 * @param parts a path in the object: each item there is a pool instead
 * @param values paths in the part, or else in the object, by the names that expressions use
 * @param replicas how many pods; without a number there is no pool
 * @param selector the labels by which the pods of the pool are known
 * @param labels further labels of its pods. With these they are known before the first one exists.
 */
public record Pool(
        Preset.Resource resource,
        Optional<String> parts,
        Map<String, String> values,
        Expression replicas,
        @Schema.Required Map<String, String> selector,
        Map<String, String> labels) {
    public Pool {
        values = Map.copyOf(values);
        selector = Map.copyOf(selector);
        labels = Map.copyOf(labels);
    }

    /**
     * A pool as one object in the cluster defines it, with its size and labels filled in.
     *
     * @param object the name of the resource
     */
    public record Sized(
            String object,
            long replicas,
            Map<String, String> selector,
            Map<String, String> labels) {
        /** Whether a pod or a claim with these labels is of this pool. */
        public boolean has(Map<String, String> its) {
            return its.entrySet().containsAll(selector.entrySet());
        }

        /** Makes up a pending pod of this pool, as far as the resource tells. */
        public PodState pod(PresetResources.Kind kind, String namespace) {
            return PodState.pending(namespace, object)
                    .with(pod -> {
                        pod.labels = allLabels();
                        pod.owner = Optional.of(new PodState.Owner(kind.kind(), object));
                    });
        }

        /** The labels of the pool's pods, as far as they are known. */
        public Map<String, String> allLabels() {
            Map<String, String> all = new HashMap<>(labels);
            all.putAll(selector);
            return all;
        }
    }

    /** The pools of one object. */
    public List<Sized> of(String name, Map<?, ?> object) {
        List<Sized> pools = new ArrayList<>();
        for (Object part :
                parts.map(path -> ValuePath.of(path).readAll(object)).orElse(List.of(object))) {
            ExpressionNames names = key -> value(key, part).or(() -> value(key, object));
            Map<String, String> known = filled(selector, names);
            // A pool needs a known size, and a value for each label of its selector.
            if (replicas.value(names).orElse("") instanceof Long count
                    && count >= 0
                    && !known.containsValue("")) {
                pools.add(new Sized(name, count, known, filled(labels, names)));
            }
        }
        return pools;
    }

    /**
     * Returns each field that the pool reads of an object, as the chain of paths that leads there.
     */
    public Stream<List<ValuePath>> ways() {
        return values.values().stream()
                .map(ValuePath::of)
                .flatMap(path ->
                        Stream.concat(
                                Stream.of(List.of(path)),
                                parts.stream().map(part -> List.of(ValuePath.of(part), path))));
    }

    private Optional<Object> value(String name, Object tree) {
        return Optional.ofNullable(values.get(name))
                .map(path ->
                        ValuePath.of(path).readAll(tree).stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(",")))
                .filter(text -> !text.isEmpty())
                .map(SourceValues::typed);
    }

    private static Map<String, String> filled(Map<String, String> labels, ExpressionNames names) {
        Map<String, String> filled = new HashMap<>(labels);
        filled.replaceAll((_, value) -> TextTemplate.text(value, names));
        return filled;
    }
}
