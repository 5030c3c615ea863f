package dev.holdfast.dryrun.lint;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds a policy whose selector matches no pod, which protects nothing. The finding suggests the
 * likely mistake: a wrong namespace, or the labels that the pods really have.
 */
final class SelectedPods {
    private static final int MOST_LABELS = 3;

    /** Ranks a label whose key the selector names, with another value, before all others. */
    private static final int MEANT = 1 << 16;

    private SelectedPods() {}

    /**
     * Returns a finding if a policy selects no pod although there are pods. It is an error, unless
     * a StatefulSet is going to create matching pods.
     */
    static Optional<PolicyFinding> none(ClusterView view, PolicyMembers members) {
        // Most policies have members; the pods of all namespaces are looked at for the others only.
        if (members.roles().stream().anyMatch(role -> !role.all().isEmpty())
                || StoppedDatabase.of(view, members).isPresent()) {
            return Optional.empty();
        }
        DataPlacementPolicy policy = members.policy();
        LabelSelector selector = policy.spec().selector();
        Map<String, Integer> labels = new HashMap<>();
        TreeMap<String, Integer> elsewhere = new TreeMap<>();
        List<String> selected = new ArrayList<>();
        view.forEachPod(pod -> {
            if (members.selects(pod)) {
                selected.add(pod.name());
            } else if (selector.matches(pod.labels())) {
                elsewhere.merge(pod.namespace(), 1, Integer::sum);
            } else if (pod.namespace().equals(policy.namespace())) {
                pod.labels()
                        .forEach((key, value) ->
                                labels.merge(
                                        key + "=" + value,
                                        selector.matchLabels().containsKey(key) ? MEANT : 1,
                                        Integer::sum));
            }
        });
        if (!selected.isEmpty() || (labels.isEmpty() && elsewhere.isEmpty())) {
            return Optional.empty();
        }
        boolean awaited =
                IntStream.range(0, members.roles().size())
                        .anyMatch(role -> Survival.isInUse(view, members, role));
        String hint =
                elsewhere.isEmpty()
                        ? "pods there have " + String.join(", ", mostLikely(labels))
                        : "pods of namespace "
                                + String.join(", ", elsewhere.keySet())
                                + " would match: is the policy in the wrong namespace?";
        return Optional.of(
                new PolicyFinding(
                        PolicyCode.NO_PODS.id(),
                        awaited ? Severity.Warned : Severity.Refused,
                        "spec.selector",
                        "matches no pod in namespace " + policy.namespace() + "; " + hint));
    }

    private static List<String> mostLikely(Map<String, Integer> labels) {
        return labels.entrySet().stream()
                .sorted(
                        Map.Entry.<String, Integer>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry.comparingByKey()))
                .limit(MOST_LABELS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
