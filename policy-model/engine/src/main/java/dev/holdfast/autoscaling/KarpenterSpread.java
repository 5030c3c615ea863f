package dev.holdfast.autoscaling;

import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.policy.Domain;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.pod.PodTrait;
import java.util.List;

/**
 * Finds the members that Karpenter could pack into one zone or onto one node. Its consolidation
 * keeps a pod's spread constraints, also soft ones, and knows nothing else about a database. A
 * member lacks them if it is older than its policy, as all are on the day of installation.
 */
public final class KarpenterSpread {
    private static final String POOL = "karpenter.sh/nodepool";

    private KarpenterSpread() {}

    /** Whether Karpenter has made a node. */
    public static boolean manages(NodeState node) {
        return node.labels().containsKey(POOL);
    }

    /**
     * Whether an enforced member lacks a constraint for a domain in which its volumes let it move.
     */
    public static boolean isLackedBy(ClusterView view, PodState pod) {
        if (UsableNodes.volumesFixNode(view, pod)) {
            return false;
        }
        return GuardedRoles.enforcing(view, pod).stream()
                .anyMatch(policy ->
                        policy.rolesOf(pod).stream()
                                .map(role -> policy.roles().get(role).role())
                                .filter(role -> role.replication().factor() > 1)
                                .flatMap(role -> role.spread().stream())
                                .anyMatch(spread -> lacks(view, policy, pod, spread.domain())));
    }

    private static boolean lacks(
            ClusterView view, PolicyMembers policy, PodState pod, String domain) {
        if (domain.equals(Domain.NODE_NAME)) {
            return !pod.has(PodTrait.SPREAD_OVER_NODES);
        }
        return !pod.has(PodTrait.SPREAD_OVER_DOMAINS)
                && !UsableNodes.volumesFixZone(view, pod)
                && policy.policy().spec().domainIndex(domain).stream()
                        .anyMatch(index -> !view.topology(policy.policy()).isUnlabelled(index));
    }

    /**
     * Returns the names of a policy's members that lack a constraint and run on Karpenter's nodes.
     */
    public static List<String> membersWithout(ClusterView view, PolicyMembers policy) {
        return policy.members().stream()
                .filter(pod ->
                        pod.node().map(view::node).filter(KarpenterSpread::manages).isPresent()
                                && isLackedBy(view, pod))
                .map(PodState::name)
                .distinct()
                .sorted()
                .toList();
    }
}
