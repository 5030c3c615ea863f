package dev.holdfast.admission;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Label selectors for the members that hold the same data as a pod. */
final class PeerSelectors {
    /** Limits the size of a selector that lists StatefulSet ordinals or template hashes. */
    static final int MAX_VALUES = 100;

    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    private PeerSelectors() {}

    /**
     * Returns a selector that also fits later members, or empty if labels cannot select them.
     *
     * @param leftOut excludes pods that are not to count
     */
    static Optional<LabelSelector> byLabels(
            PolicyMembers policy,
            Role role,
            PodState pod,
            List<LabelSelector.Requirement> leftOut) {
        // Canaries are scheduled together, and only kube-scheduler knows where it has just put one.
        if (KnownInitializer.isCanary(pod)) {
            String key = KnownInitializer.CANARY.databaseKey();
            return Optional.of(
                    new LabelSelector(Map.of(key, pod.labels().getOrDefault(key, "")), List.of()));
        }
        Map<String, String> labels = new TreeMap<>();
        List<LabelSelector.Requirement> expressions = new ArrayList<>(leftOut);
        role.selector()
                .ifPresent(selector -> {
                    labels.putAll(selector.matchLabels());
                    expressions.addAll(selector.matchExpressions());
                });
        labels.put(WellKnown.POLICY, policy.policy().label());
        Replication replication = role.replication();
        if (replication.sharing() == Replication.By.Pattern
                || replication.sharing() == Replication.By.Annotation) {
            return Optional.empty();
        }
        if (replication.sharing() == Replication.By.Labels) {
            for (String key : replication.labels()) {
                @Nullable String value = pod.labels().get(key);
                if (value == null) {
                    return Optional.empty();
                }
                labels.put(key, value);
            }
        }
        if (role.members().isPresent()) {
            List<String> ordinals = ordinals(role.members().get());
            if (ordinals.isEmpty() || !pod.labels().containsKey(WellKnown.POD_INDEX)) {
                return Optional.empty();
            }
            expressions.add(
                    new LabelSelector.Requirement(
                            WellKnown.POD_INDEX, LabelSelector.Operator.In, ordinals));
        }
        return Optional.of(new LabelSelector(labels, expressions));
    }

    /**
     * Returns a selector for a group that only names define. It lists the pods that the
     * StatefulSets have or want now, so a later member would be missing.
     */
    static Optional<LabelSelector> byNames(
            ClusterView view, PolicyMembers policy, RoleMembers role, PodState pod) {
        List<String> group = role.groupsOf(pod);
        if (group.isEmpty() || !pod.labels().containsKey(POD_NAME)) {
            return Optional.empty();
        }
        Stream<PodState> wanted =
                view.statefulSets(pod.namespace(), policy.policy().spec().selector()).stream()
                        .flatMap(set ->
                                IntStream.range(0, Math.min(set.replicas(), MAX_VALUES))
                                        .mapToObj(set::pod));
        List<String> names =
                Stream.concat(
                                Stream.concat(Stream.of(pod), role.all().values().stream()),
                                wanted.filter(other ->
                                        policy.rolesOf(other)
                                                .contains(policy.roles().indexOf(role))))
                        .filter(other -> role.groupsOf(other).equals(group))
                        .map(PodState::name)
                        .distinct()
                        .sorted()
                        .toList();
        return names.size() > MAX_VALUES
                ? Optional.empty()
                : Optional.of(
                        new LabelSelector(
                                Map.of(WellKnown.POLICY, policy.policy().label()),
                                List.of(
                                        new LabelSelector.Requirement(
                                                POD_NAME, LabelSelector.Operator.In, names))));
    }

    /**
     * Expands ranges such as {@code 0-2,5}. Returns an empty list if there are too many ordinals.
     */
    private static List<String> ordinals(Role.Members members) {
        List<String> ordinals = new ArrayList<>();
        for (String part : members.ordinals().split(",", -1)) {
            String[] ends = part.split("-", -1);
            int last = Integer.parseInt(ends[ends.length - 1]);
            for (int ordinal = Integer.parseInt(ends[0]); ordinal <= last; ordinal++) {
                if (ordinals.size() == MAX_VALUES) {
                    return List.of();
                }
                ordinals.add(String.valueOf(ordinal));
            }
        }
        return ordinals;
    }
}
