package dev.holdfast.replica;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the claims that a scale-down has left behind. After a StatefulSet goes from five
 * replicas to three, the claims {@code data-db-3} and {@code data-db-4} remain, but their members
 * are not missing: they have left the database.
 *
 * <p>This applies only to policies that Holdfast generated from a preset, where the workload's spec
 * says who the members are. A policy that a user wrote may expect more members than the workload
 * has.
 *
 * <p>A PVC beyond the size of an operator's pool, or of a pool that is gone, has left only if its
 * number is higher than every pod's, and the pool has no surplus pods.
 */
public final class FormerMembers {
    private FormerMembers() {}

    /** Returns the names of the claims of a policy's former members, sorted. */
    public static List<String> claims(ClusterView view, PolicyMembers policy) {
        if (!policy.policy().generated()) {
            return List.of();
        }
        return view.idleClaims(policy.policy().namespace()).stream()
                .filter(claim -> hasLeft(view, policy, claim))
                .map(ClaimState::name)
                .sorted()
                .toList();
    }

    /**
     * Returns whether a claim that no pod mounts belongs to a former member. False while a
     * DataReport still names that member.
     */
    static boolean hasLeft(ClusterView view, PolicyMembers policy, ClaimState claim) {
        if (!policy.policy().generated()) {
            return false;
        }
        Optional<ClaimOwner> owner = ClaimOwner.of(view, claim.namespace(), claim.name());
        boolean left =
                policy.policy().formerClaims().contains(claim.name())
                        || owner.filter(its ->
                                        !its.isWanted()
                                                && policy.selects(its.pod())
                                                && !isStopped(view, policy, its.statefulSet()))
                                .isPresent();
        return left && !isReported(view, claim);
    }

    /** Returns whether a DataReport names a pod whose name is the end of the claim's name. */
    private static boolean isReported(ClusterView view, ClaimState claim) {
        String name = claim.name();
        int from = 0;
        do {
            if (!view.reportsOf(PodState.pending(claim.namespace(), name.substring(from)))
                    .isEmpty()) {
                return true;
            }
            from = name.indexOf('-', from) + 1;
        } while (from > 0);
        return false;
    }

    /**
     * Returns whether a StatefulSet with zero replicas is only stopped, so that its members still
     * count. They have left if other StatefulSets go on with the same data, unless an operator owns
     * this one: it may be stopping them one by one.
     */
    public static boolean isStopped(
            ClusterView view, PolicyMembers policy, StatefulSetState statefulSet) {
        if (statefulSet.replicas() > 0) {
            return false;
        }
        PodState pod = statefulSet.pod(0);
        List<PodState> others =
                view.statefulSets(pod.namespace(), policy.policy().spec().selector()).stream()
                        .filter(other -> other.replicas() > 0)
                        .map(other -> other.pod(0))
                        .toList();
        return statefulSet.ownerKind().isPresent()
                || others.isEmpty()
                || !policy.rolesOf(pod).stream()
                        .map(policy.roles()::get)
                        .allMatch(role -> hasSameDataAsOneOf(role, pod, others));
    }

    private static boolean hasSameDataAsOneOf(
            RoleMembers role, PodState pod, List<PodState> others) {
        return others.stream()
                .anyMatch(other ->
                        role.matches(other)
                                && role.groupsOf(other).containsAll(role.groupsOf(pod)));
    }
}
