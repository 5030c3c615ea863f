package dev.holdfast.dryrun.plan;

import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tests whether Holdfast guards a pod while a manifest is applied: its policy is enforced, and the
 * manifest leaves that policy as it is. A policy of the manifest may be applied after the
 * StatefulSet.
 *
 * @param before the cluster without the manifest
 * @param applied with its objects
 */
record StoredGuards(ClusterView before, ClusterView applied) implements Predicate<PodState> {
    @Override
    public boolean test(PodState pod) {
        List<PolicyMembers> stored = GuardedRoles.enforcing(before, pod);
        return GuardedRoles.enforcing(applied, pod).stream()
                .filter(after ->
                        after.policy().generatedState().isEmpty()
                                || !endsProtection(pod.namespace()))
                .anyMatch(after ->
                        stored.stream()
                                .anyMatch(
                                        old -> old.policy().spec().equals(after.policy().spec())));
    }

    /**
     * Whether the manifest gives a namespace the label that turns its generated policies off, or
     * into warnings.
     */
    private boolean endsProtection(String namespace) {
        return applied.listed()
                .about(ListedFact.NamespaceLabels.class, namespace)
                .findFirst()
                .map(its -> its.labels().get(WellKnown.PROTECT))
                .filter(value -> !value.equalsIgnoreCase(Enforcement.Enforce.name()))
                .isPresent();
    }
}
