package dev.holdfast.presets.discovery;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.check.LabelSyntax;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a label selector for pods that were chosen by something else, such as their image. */
public final class SelectorSearch {
    /** They differ from pod to pod, or change with each upgrade. */
    private static final Set<String> PASSING =
            Set.of(
                    "controller-revision-hash",
                    "pod-template-hash",
                    "pod-template-generation",
                    "statefulset.kubernetes.io/pod-name",
                    WellKnown.POD_INDEX,
                    "app.kubernetes.io/version",
                    "app.kubernetes.io/managed-by",
                    "helm.sh/chart",
                    "chart",
                    "heritage",
                    "version");

    /** A selector may have 64 requirements with 128 values each. */
    private static final int MOST = 32;

    private final List<Map<String, String>> inside;

    /** Of these pods. Those of a StatefulSet count by its template, as its missing pods do. */
    SelectorSearch(ClusterView view, Collection<PodState> pods) {
        this.inside = pods.stream().map(pod -> lasting(view, pod)).distinct().toList();
    }

    /** The labels of a pod that a selector may rely on. */
    public static Map<String, String> lasting(ClusterView view, PodState pod) {
        Map<String, String> labels = new TreeMap<>(pod.labels());
        labels.keySet().removeIf(SelectorSearch::passes);
        Workload.statefulSet(view, pod)
                .map(StatefulSetState::templateLabels)
                .ifPresent(template -> labels.entrySet().retainAll(template.entrySet()));
        return labels;
    }

    private static boolean passes(String key) {
        // Holdfast and Kubernetes add labels to a pod that has a policy or a node.
        return PASSING.contains(key)
                || LabelSyntax.changes(key)
                || key.startsWith("holdfast.dev/")
                || key.startsWith("topology.kubernetes.io/");
    }

    /** The labels that they all have, as a selector. */
    Map<String, Object> common() {
        Map<String, String> common = new TreeMap<>(inside.getFirst());
        inside.forEach(labels -> common.entrySet().retainAll(labels.entrySet()));
        // A pod may have any number of labels.
        common.keySet().retainAll(common.keySet().stream().limit(MOST).collect(Collectors.toSet()));
        return Map.of("matchLabels", common);
    }

    /**
     * A selector of them, made so narrow that it selects none of the others.
     *
     * @param all the pods themselves
     * @return empty when no labels tell them apart
     */
    Optional<Map<String, Object>> without(
            Map<String, Object> selector, Collection<PodState> others, Collection<PodState> all) {
        Map<String, Object> narrowed = selector;
        LabelSelector read = PolicyTree.decodedSelector(narrowed);
        for (PodState other : others) {
            if (read.matches(other.labels())) {
                Optional<Map<String, Object>> requirement = against(other.labels(), all);
                if (requirement.isEmpty() || read.matchExpressions().size() >= MOST) {
                    return Optional.empty();
                }
                narrowed = and(narrowed, requirement.get());
                read = PolicyTree.decodedSelector(narrowed);
            }
        }
        return Optional.of(narrowed);
    }

    private Optional<Map<String, Object>> against(
            Map<String, String> other, Collection<PodState> all) {
        Stream<Map<String, Object>> in =
                inside.getFirst().keySet().stream()
                        .filter(key -> inside.stream().allMatch(labels -> labels.containsKey(key)))
                        .filter(key ->
                                values(key).size() <= MOST
                                        && !values(key).contains(other.getOrDefault(key, "/")))
                        .map(key -> requirement(key, "In", values(key)));
        Stream<Map<String, Object>> notIn =
                new TreeMap<>(other)
                        .entrySet().stream()
                                .filter(label -> !passes(label.getKey()))
                                .filter(label ->
                                        all.stream()
                                                .noneMatch(pod ->
                                                        label.getValue()
                                                                .equals(
                                                                        pod.labels()
                                                                                .get(
                                                                                        label
                                                                                                .getKey()))))
                                .map(label ->
                                        requirement(
                                                label.getKey(), "NotIn", Set.of(label.getValue())));
        return Stream.concat(in, notIn).findFirst();
    }

    private Set<String> values(String key) {
        Set<String> values = new TreeSet<>();
        inside.forEach(labels -> values.add(labels.getOrDefault(key, "")));
        return values;
    }

    public static Map<String, Object> requirement(String key, String operator, Set<String> values) {
        Map<String, Object> requirement = new LinkedHashMap<>();
        requirement.put("key", key);
        requirement.put("operator", operator);
        if (!values.isEmpty()) {
            requirement.put("values", List.copyOf(values));
        }
        return requirement;
    }

    public static Map<String, Object> and(
            Map<String, Object> selector, Map<String, Object> requirement) {
        List<Object> all = new ArrayList<>();
        if (selector.get("matchExpressions") instanceof List<?> given) {
            all.addAll(given);
        }
        all.add(requirement);
        return PolicyTree.merged(selector, Map.of("matchExpressions", all));
    }
}
