package dev.holdfast.placement.member;

import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A pod that is being placed by the rules of one policy, with all that those rules read.
 *
 * @param view the cluster, with the {@link ExpectedNodes} that an autoscaler may add
 * @param groups not empty. The first one's role has the rules about volumes
 * @param contents what the database has on each node
 * @param firstExpected ids from this one on are of nodes that are only expected
 * @param now seconds since the epoch
 * @param countsPending whether pending members that are tied to a zone count as being there
 */
public record MemberToPlace(
        ClusterView view,
        PolicyMembers policy,
        PodState pod,
        List<OwnGroup> groups,
        PodNodes nodes,
        OwnVolumes volumes,
        NodeTrait contents,
        int firstExpected,
        long now,
        boolean countsPending) {
    /**
     * Collects the facts about a member.
     *
     * @param placed has at least one role
     * @param expected nodes that an autoscaler may add, and that the pod can wait for
     */
    public static MemberToPlace of(
            ClusterView real,
            PolicyMembers policy,
            InitializedMember placed,
            List<NodeState> expected,
            long now) {
        ClusterView view = expected.isEmpty() ? real : real.withNodes(expected);
        PodState pod = placed.member();
        BitSet lost = PodNodes.lost(view, policy.policy(), now);
        PodNodes nodes = new PodNodes(view, policy.policy(), lost, now);
        List<OwnGroup> groups = new ArrayList<>();
        for (int index : placed.roles()) {
            RoleContext role = RoleContext.placing(view, policy, index, lost);
            OtherMembers.of(role, nodes, pod)
                    .forEach(others -> groups.add(new OwnGroup(role, pod, others)));
        }
        return new MemberToPlace(
                view,
                policy,
                pod,
                groups,
                nodes,
                new OwnVolumes(groups.getFirst().context(), pod, lost),
                DatabaseOnNodes.of(groups, pod),
                real.nodeBound(),
                now,
                /* countsPending= */ true);
    }

    /** Returns this member with {@link #countsPending} off. */
    public MemberToPlace ignoringPending() {
        return new MemberToPlace(
                view,
                policy,
                pod,
                groups,
                nodes,
                volumes,
                contents,
                firstExpected,
                now,
                /* countsPending= */ false);
    }

    /**
     * Returns this member as if the {@link OutgoingPods} of its replica groups were gone, or empty
     * if there are none.
     */
    public Optional<MemberToPlace> afterRollout() {
        List<OwnGroup> lasting = new ArrayList<>();
        boolean rolling = false;
        for (OwnGroup group : groups) {
            Optional<OtherMembers> others = group.others().afterRollout(pod, now);
            rolling |= others.isPresent();
            lasting.add(new OwnGroup(group.context(), pod, others.orElse(group.others())));
        }
        return rolling
                ? Optional.of(
                        new MemberToPlace(
                                view,
                                policy,
                                pod,
                                lasting,
                                nodes,
                                volumes,
                                DatabaseOnNodes.of(lasting, pod),
                                firstExpected,
                                now,
                                countsPending))
                : Optional.empty();
    }

    public RoleContext firstRole() {
        return groups.getFirst().context();
    }

    /** Whether the policy refuses nodes for this member, and does not only warn. */
    public boolean isEnforced() {
        return policy.isEnforced() && !firstRole().role().onlyWarns();
    }

    /** Whether its volumes or its affinity leave it only one zone or node. */
    public boolean hasOnlyOnePlace() {
        return OtherMembers.onlyPlace(firstRole(), nodes, pod, Set.of()) != null;
    }

    /** Returns the trait of a rule that reads a node's failure domains, taints or conditions. */
    public NodeTrait nodeClass() {
        return new NodeTrait.ItsClass(nodes.classes());
    }

    /** Returns the number of a node's class, by which {@link PodNodes} is asked. */
    public int classOf(int node) {
        return nodes.classes().of(node);
    }

    /** Whether a node is not there, and only stands for those that may come. */
    public boolean isExpected(int node) {
        return node >= firstExpected;
    }

    /** Whether kube-scheduler may offer a node now, as far as its state says. */
    public boolean isAvailable(int node) {
        @Nullable NodeState state = view.node(node);
        return state != null && !isExpected(node) && state.ready() && state.schedulable();
    }
}
