package dev.holdfast.controller.webhook;

import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Knows which of some CSI drivers the members of enforced policies use. A driver counts at once. It
 * is forgotten only by a {@link #recount}, so that the restart of a single member rewrites no
 * webhook entry. For one thread.
 */
final class EnforcedDrivers {
    private final Set<String> wanted;
    private Set<String> used = Set.of();

    EnforcedDrivers(Set<String> wanted) {
        this.wanted = wanted;
    }

    Set<String> used() {
        return used;
    }

    /** Looks at namespaces that have changed, and returns whether a driver was added. */
    boolean add(ClusterView view, Collection<String> namespaces) {
        if (used.size() == wanted.size()) {
            return false;
        }
        Set<String> all = new HashSet<>(used);
        namespaces.forEach(namespace ->
                view.policies(namespace).forEach(policy -> addDrivers(view, policy, all)));
        boolean added = all.size() > used.size();
        used = Set.copyOf(all);
        return added;
    }

    void recount(ClusterView view) {
        Set<String> all = new HashSet<>();
        view.forEachPolicy(policy -> addDrivers(view, policy, all));
        used = Set.copyOf(all);
    }

    private void addDrivers(ClusterView view, PolicyMembers policy, Set<String> all) {
        if (all.size() < wanted.size() && policy.isEnforced()) {
            policy.members().stream()
                    .flatMap(pod -> UsableNodes.drivers(view, pod).stream())
                    .filter(wanted::contains)
                    .forEach(all::add);
        }
    }
}
