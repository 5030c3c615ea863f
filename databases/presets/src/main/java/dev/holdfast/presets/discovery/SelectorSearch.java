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

/**
 * A policy selects pods only by their labels, but Holdfast may have recognised a database's pods by
 * something else, such as their image. This class finds a label selector for such pods. It uses
 * only labels that outlast restarts, upgrades and failovers.
 */
public final class SelectorSearch {
    /** Labels that differ from pod to pod, or change with each upgrade. */
    private static final Set<String> UNSTABLE_LABELS =
            Set.of(
                    "controller-revision-hash",
                    "pod-template-hash",
                    "rollouts-pod-template-hash",
                    "pod-template-generation",
                    "statefulset.kubernetes.io/pod-name",
                    WellKnown.POD_INDEX,
                    "app.kubernetes.io/version",
                    "app.kubernetes.io/managed-by",
                    "helm.sh/chart",
                    "chart",
                    "heritage",
                    "version");

    /**
     * The most labels, requirements or values to use. A selector may have 64 requirements with 128
     * values each.
     */
    private static final int MOST = 32;

    private final List<Map<String, String>> inside;

    /**
     * Prepares a search for these pods. A StatefulSet's pod counts with the labels of its template,
     * so that missing pods match too.
     */
    SelectorSearch(ClusterView view, Collection<PodState> pods) {
        this.inside = pods.stream().map(pod -> lasting(view, pod)).distinct().toList();
    }

    /** The labels of a pod that a selector may rely on. */
    public static Map<String, String> lasting(ClusterView view, PodState pod) {
        Map<String, String> labels = new TreeMap<>(pod.labels());
        labels.keySet().removeIf(SelectorSearch::isUnstable);
        Workload.statefulSet(view, pod)
                .map(StatefulSetState::templateLabels)
                .ifPresent(template -> labels.entrySet().retainAll(template.entrySet()));
        return labels;
    }

    private static boolean isUnstable(String key) {
        // Holdfast and Kubernetes add labels to a pod that has a policy or a node.
        return UNSTABLE_LABELS.contains(key)
                || LabelSyntax.changes(key)
                || key.startsWith("holdfast.dev/")
                || key.startsWith("topology.kubernetes.io/");
    }

    /** Returns a selector of the labels that all the pods have. */
    Map<String, Object> common() {
        Map<String, String> common = new TreeMap<>(inside.getFirst());
        inside.forEach(labels -> common.entrySet().retainAll(labels.entrySet()));
        // A pod may have any number of labels.
        common.keySet().retainAll(common.keySet().stream().limit(MOST).collect(Collectors.toSet()));
        return Map.of("matchLabels", common);
    }

    /**
     * Narrows a selector of the wanted pods until it selects none of {@code others}.
     *
     * @param all the wanted pods
     * @return empty when no labels tell the wanted pods from the others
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

    /**
     * Finds a requirement that the wanted pods meet and the labels {@code other} do not: {@code In}
     * on a label that all wanted pods have, or else {@code NotIn} on a value that none of them has.
     */
    private Optional<Map<String, Object>> against(
            Map<String, String> other, Collection<PodState> all) {
        // "/" stands for a missing label, because no label can have that value.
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
                                .filter(label -> !isUnstable(label.getKey()))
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
