package dev.holdfast.view.rules;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.List;

/**
 * Finds the enforced policies that may refuse nodes to a pod. A pod without such a policy never has
 * to wait for Holdfast.
 */
public final class RefusingPolicies {
    private RefusingPolicies() {}

    /**
     * Returns the enforced policies that place a pod, as a member or as the initializer of a claim,
     * sorted by name. A canary has none, because it never waits.
     */
    public static List<PolicyMembers> of(ClusterView view, PodState pod) {
        List<PolicyMembers> found = view.candidatePolicies(pod);
        found.removeIf(members ->
                !(PendingPolicy.refuses(members.policy().spec(), pod)
                                || (!KnownInitializer.isCanary(pod)
                                        && members.enforcesAny(members.rolesInitializedBy(pod))))
                        || !(members.rolesOf(pod).isEmpty() || members.enforces(pod)));
        return found;
    }

    /** Whether a policy that is still loading may refuse nodes to the pod. */
    public static boolean areLoading(ClusterView view, PodState pod) {
        return view.pending(pod.namespace()).stream().anyMatch(policy -> policy.mayRefuse(pod));
    }

    /** Whether any policy, loaded or not, may refuse nodes to the pod. */
    public static boolean exist(ClusterView view, PodState pod) {
        return areLoading(view, pod) || !of(view, pod).isEmpty();
    }
}
