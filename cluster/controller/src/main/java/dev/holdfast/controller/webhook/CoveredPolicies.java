package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The policies for whose pods the API server is to call the webhooks. */
record CoveredPolicies(List<DataPlacementPolicy> all) {
    /** Leaves out the namespaces that Holdfast needs to start while no instance runs. */
    static CoveredPolicies of(List<DataPlacementPolicy> policies, WebhookSettings settings) {
        return new CoveredPolicies(
                policies.stream().filter(policy -> settings.prepares(policy.namespace())).toList());
    }

    static boolean isEnforced(DataPlacementPolicy policy) {
        return policy.spec().enforcement() == PolicySpec.Enforcement.Enforce;
    }

    List<DataPlacementPolicy> enforced() {
        return all.stream().filter(CoveredPolicies::isEnforced).toList();
    }

    SortedSet<String> enforcedNamespaces() {
        return namespaces(CoveredPolicies::isEnforced);
    }

    /** The namespaces that have such a policy, and no enforced one. */
    SortedSet<String> warnedNamespaces(Predicate<DataPlacementPolicy> wanted) {
        SortedSet<String> warned = namespaces(wanted);
        warned.removeAll(enforcedNamespaces());
        return warned;
    }

    /** The namespaces that have such a policy. */
    SortedSet<String> namespaces(Predicate<DataPlacementPolicy> wanted) {
        SortedSet<String> namespaces = new TreeSet<>();
        all.stream().filter(wanted).forEach(policy -> namespaces.add(policy.namespace()));
        return namespaces;
    }
}
