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
 * Who has left a database, although a claim is still there. For a generated policy the owner's spec
 * says who the members are. A person's policy may mean more members than that.
 */
public final class FormerMembers {
    private FormerMembers() {}

    /** The names of the claims that are taken as those of former members, sorted. */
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

    /** For a claim that no pod mounts. A report that still names its member wins. */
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

    /** A member's name is the end of its claim's. */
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
     * Whether a StatefulSet has no replicas, and its members still count. They do not if other
     * StatefulSets go on with the same data. An operator may be in the middle of a stop, though.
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
                        .allMatch(role -> share(role, pod, others));
    }

    private static boolean share(RoleMembers role, PodState pod, List<PodState> others) {
        return others.stream()
                .anyMatch(other ->
                        role.matches(other)
                                && role.groupsOf(other).containsAll(role.groupsOf(pod)));
    }
}
