package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Pods that the clients or the failover of a database go through. They change answers where they
 * are seen, and the guard refuses nothing for them.
 *
 * @param what for people
 * @param like a regular expression for a part of their names, or of the value of a label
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

    /** Those of a view that are no members of the database, by name. */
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

    /** Those that the database of a policy needs. */
    public static List<NeededPods> of(ClusterView view, PolicyMembers policy) {
        return view.facts(policy.policy().namespace())
                .needs()
                .pods()
                .getOrDefault(policy.policy().key(), List.of());
    }
}
