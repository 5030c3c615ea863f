package dev.holdfast.placement;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Where a pod may run: the policies' answer for every node. */
public final class Placement {
    private Placement() {}

    private record Question(PodState pod, long second) {}

    /**
     * What the policies say about every node for a pod. Asked again about the same pod, view and
     * second, it is the same decision; several threads may ask it.
     *
     * @param pod the pod to be placed, which may be newer than the view
     * @param now compared with the pod's age and the time since when nodes are NotReady
     */
    public static PlacementDecision decide(ClusterView view, PodState pod, Instant now) {
        return view.remembered(
                PlacementDecision.class,
                new Question(pod, now.getEpochSecond()),
                asked -> decided(view, asked.pod, asked.second));
    }

    private static PlacementDecision decided(ClusterView view, PodState pod, long now) {
        List<PolicyPlacement> policies = new ArrayList<>();
        boolean waited = false;
        for (PolicyMembers policy : view.policies(pod.namespace())) {
            List<Integer> roles = policy.rolesOf(pod);
            PodState member = pod;
            if (roles.isEmpty()) {
                InitializedMember found = InitializedMember.of(view, policy, pod);
                roles = found.roles();
                member = found.member();
            }
            if (!roles.isEmpty()) {
                policies.add(new PolicyPlacement(view, policy, roles, member, now));
                long wait = policy.policy().spec().maxWaitSeconds();
                waited |= pod.created() > 0 && now - pod.created() > wait;
            }
        }
        return new PolicyDecisions(view, List.copyOf(policies), waited);
    }
}
