package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Pods that are no members of a database, but that its clients or its failover depend on, such as a
 * PgBouncer or the operator. Their loss changes the answers of {@code survive}. No webhook refuses
 * anything for them.
 *
 * @param what their name for messages
 * @param like a regular expression that must match a part of a pod's name, or of a label's value
 */
public record NeededPods(
        String what, Purpose purpose, String namespace, LabelSelector selector, String like) {
    /** When they are needed. */
    public enum Purpose {
        /** Always. One pod is enough. */
        CLIENTS,
        /** To promote a standby. One pod is enough. */
        PROMOTION,
        /** To attach a volume elsewhere. A majority must run. */
        RESTART
    }

    /** Returns the matching pods that are no members of the database, sorted by name. */
    public List<PodState> in(ClusterView view, PolicyMembers database) {
        if (!view.hasPods(namespace)) {
            return List.of();
        }
        Predicate<String> fits = Pattern.compile(like).asPredicate();
        return view.pods(namespace, selector).stream()
                .filter(pod -> PolicyMembers.counts(pod) && !pod.finished())
                .filter(pod ->
                        fits.test(pod.name()) || pod.labels().values().stream().anyMatch(fits))
                .filter(pod ->
                        !namespace.equals(database.policy().namespace())
                                || database.roles().stream()
                                        .noneMatch(role -> role.all().containsKey(pod.name())))
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    /** Returns the kinds of pods that a policy's database depends on. */
    public static List<NeededPods> of(ClusterView view, PolicyMembers policy) {
        return view.facts(policy.policy().namespace())
                .needs()
                .pods()
                .getOrDefault(policy.policy().key(), List.of());
    }
}
