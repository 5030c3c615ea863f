package dev.holdfast.view;

import dev.holdfast.collection.PersistentMap;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds the policies that may concern a pod by the pod's labels, so that no event or call tries the
 * selectors of all policies of a namespace. Immutable.
 *
 * @param names the set of policies under each label. Each selector of a policy puts it under one of
 *     the labels that it requires, or under the empty label if it requires none
 */
record PolicyIndex(PersistentMap<Label, PersistentMap<String, String>> names) {
    static final PolicyIndex EMPTY = new PolicyIndex(PersistentMap.empty());

    record Label(String namespace, String key, String value) {
        static Label any(String namespace) {
            return new Label(namespace, "", "");
        }
    }

    PolicyIndex with(DataPlacementPolicy policy) {
        PolicyIndex next = this;
        for (LabelSelector selector : selectors(policy)) {
            Label rarest =
                    labels(policy.namespace(), selector)
                            .min(Comparator.comparingInt(label -> under(label).size()))
                            .orElse(Label.any(policy.namespace()));
            next = next.put(rarest, next.under(rarest).with(policy.name(), policy.name()));
        }
        return next;
    }

    PolicyIndex without(DataPlacementPolicy policy) {
        List<Label> labels = new ArrayList<>(List.of(Label.any(policy.namespace())));
        selectors(policy).forEach(its -> labels(policy.namespace(), its).forEach(labels::add));
        PolicyIndex next = this;
        for (Label label : labels) {
            next = next.put(label, next.under(label).without(policy.name()));
        }
        return next;
    }

    /** The names of all policies with a selector that may match a pod, and perhaps of others. */
    SortedSet<String> candidates(PodState pod) {
        SortedSet<String> found = new TreeSet<>();
        BiConsumer<String, String> add = (name, _) -> found.add(name);
        under(Label.any(pod.namespace())).forEach(add);
        pod.labels()
                .forEach(
                        (key, value) -> under(new Label(pod.namespace(), key, value)).forEach(add));
        return found;
    }

    private static List<LabelSelector> selectors(DataPlacementPolicy policy) {
        List<LabelSelector> all = new ArrayList<>(List.of(policy.spec().selector()));
        policy.spec().roles().forEach(role -> role.initializers().ifPresent(all::add));
        return all;
    }

    private static Stream<Label> labels(String namespace, LabelSelector selector) {
        return selector.matchLabels().entrySet().stream()
                .map(label -> new Label(namespace, label.getKey(), label.getValue()));
    }

    private PersistentMap<String, String> under(Label label) {
        return Objects.requireNonNullElse(names.get(label), PersistentMap.empty());
    }

    private PolicyIndex put(Label label, PersistentMap<String, String> policies) {
        return new PolicyIndex(
                policies.isEmpty() ? names.without(label) : names.with(label, policies));
    }
}
