package dev.holdfast.placement;

import dev.holdfast.quorum.Failover;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The hard rules that make a node infeasible for a member, however well its goals would fare there:
 * affinities, taints, missing labels or drivers, and a {@code Required} spread or locality.
 *
 * <p>A verdict is {@link #FEASIBLE}, or the number of a {@link ReasonCode}. A node class is a set
 * of nodes with equal failure domains, taints and conditions, which is checked only once.
 */
final class Exclusions {
    /** The verdict on a node that no rule excludes. */
    static final byte FEASIBLE = 0;

    private final ClusterView view;
    private final List<RoleValue> roles;
    private final BitSet lost;
    private final VolumeRules volumes;

    /**
     * The nodes that the pod's node affinity matches, or null for all. {@code attachable} is that
     * for its volumes.
     */
    private final @Nullable BitSet selectedByPod;

    private final @Nullable BitSet attachable;
    private final byte[] ofClass;

    Exclusions(
            ClusterView view,
            List<RoleValue> roles,
            PodNodes nodes,
            BitSet lost,
            VolumeRules volumes,
            PodState pod,
            OptionalInt requiredCell) {
        this.view = view;
        this.roles = roles;
        this.lost = lost;
        this.volumes = volumes;
        this.selectedByPod = nodes.matching(List.of(pod.constraints().affinity()));
        this.attachable = nodes.matching(UsableNodes.volumeAffinities(view, pod));
        boolean groupKnown =
                roles.stream().noneMatch(each -> each.role().members().groupsOf(pod).isEmpty());
        this.ofClass = new byte[nodes.classes().count()];
        for (int nodeClass = 0; nodeClass < ofClass.length; nodeClass++) {
            ofClass[nodeClass] = exclusionOf(nodeClass, nodes, pod, groupKnown);
            if (ofClass[nodeClass] == FEASIBLE
                    && requiredCell.isPresent()
                    && requiredCell.getAsInt() != nodes.classes().cell(nodeClass)) {
                ofClass[nodeClass] = number(ReasonCode.DRAINED_ELSEWHERE);
            }
        }
    }

    private static byte exclusionOf(
            int nodeClass, PodNodes nodes, PodState pod, boolean groupKnown) {
        if (!nodes.isLabelled(nodeClass)) {
            return number(ReasonCode.DOMAIN_LABEL_MISSING);
        }
        if (!nodes.tolerates(pod, nodeClass)) {
            return number(ReasonCode.NOT_FOR_POD);
        }
        if (nodes.lacksDriver(pod, nodeClass)) {
            return number(ReasonCode.STORAGE_DOWN);
        }
        return groupKnown ? FEASIBLE : number(ReasonCode.GROUP_UNKNOWN);
    }

    /**
     * Returns the nodes that both the pod's and its volumes' affinities match, or null for all
     * nodes.
     */
    @Nullable BitSet matched() {
        if (selectedByPod == null || attachable == null) {
            return selectedByPod == null ? attachable : selectedByPod;
        }
        BitSet both = (BitSet) selectedByPod.clone();
        both.and(attachable);
        return both;
    }

    /**
     * Returns the nodes that must be checked one by one, because their verdict may differ from the
     * rest of their class. If an affinity matches 3 of 1,000 nodes, these are the 3. If it matches
     * 997, they are the other 3.
     */
    BitSet exceptions() {
        BitSet exceptions = (BitSet) lost.clone();
        for (@Nullable BitSet matched : Arrays.asList(selectedByPod, attachable)) {
            BitSet fewer = matched == null ? new BitSet() : (BitSet) matched.clone();
            if (fewer.cardinality() > view.nodeBound() / 2) {
                fewer.flip(0, view.nodeBound());
            }
            exceptions.or(fewer);
        }
        return exceptions;
    }

    /** Returns the verdict that holds for all nodes of a class. */
    byte ofClass(int nodeClass) {
        return ofClass[nodeClass];
    }

    /**
     * Returns the verdict on one node, without regard to the other members.
     *
     * @param nodeClass its class
     */
    byte of(int node, int nodeClass) {
        if (nodeClass < 0) {
            return number(ReasonCode.NODE_UNKNOWN);
        }
        if (lost.get(node)) {
            return number(ReasonCode.NODE_LOST);
        }
        if (attachable != null && !attachable.get(node)) {
            return number(ReasonCode.VOLUME_ELSEWHERE);
        }
        if (selectedByPod != null && !selectedByPod.get(node)) {
            return number(ReasonCode.NOT_FOR_POD);
        }
        return ofClass[nodeClass];
    }

    /**
     * Returns the verdict that depends on copies and other members. With {@code countsPending},
     * pending members that are tied to a zone count as there.
     */
    byte ofAlike(int node, boolean countsPending) {
        return volumes.isOutside(node)
                ? number(ReasonCode.COPIES_OUTSIDE)
                : ofRequired(node, countsPending);
    }

    /** Returns the verdict of a {@code Required} locality or spread on a node. */
    byte ofRequired(int node, boolean countsPending) {
        @Nullable NodeState state = view.node(node);
        @Nullable ReasonCode reason = state == null ? null : volumes.refusal(state);
        if (reason != null) {
            return number(reason);
        }
        for (RoleValue value : roles) {
            for (Failover.Cap cap : value.role().caps()) {
                if (value.membersNear(cap.domain(), node, countsPending) >= cap.max()) {
                    return number(ReasonCode.SPREAD);
                }
            }
        }
        return FEASIBLE;
    }

    static byte number(ReasonCode reason) {
        return (byte) reason.number();
    }
}
