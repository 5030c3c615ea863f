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

/** The rules that exclude nodes for one pod, whatever they would be worth. */
final class Exclusions {
    /** No rule excludes the node: it is a place, of some value. */
    static final byte PLACE = 0;

    private final ClusterView view;
    private final List<RoleValue> roles;
    private final BitSet lost;
    private final VolumeRules volumes;

    /** The nodes that the pod's own affinity, and those of its volumes, match; null for all. */
    private final @Nullable BitSet chosen;

    private final @Nullable BitSet attachable;
    private final byte[] ofClass;

    Exclusions(
            ClusterView view,
            List<RoleValue> roles,
            PodNodes nodes,
            BitSet lost,
            VolumeRules volumes,
            PodState pod,
            OptionalInt home) {
        this.view = view;
        this.roles = roles;
        this.lost = lost;
        this.volumes = volumes;
        this.chosen = nodes.matching(List.of(pod.constraints().affinity()));
        this.attachable = nodes.matching(UsableNodes.volumeAffinities(view, pod));
        boolean groupKnown =
                roles.stream().noneMatch(each -> each.role().members().groupsOf(pod).isEmpty());
        this.ofClass = new byte[nodes.classes().count()];
        for (int nodeClass = 0; nodeClass < ofClass.length; nodeClass++) {
            ofClass[nodeClass] = exclusionOf(nodeClass, nodes, pod, groupKnown);
            if (ofClass[nodeClass] == PLACE
                    && home.isPresent()
                    && home.getAsInt() != nodes.classes().cell(nodeClass)) {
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
        return groupKnown ? PLACE : number(ReasonCode.GROUP_UNKNOWN);
    }

    /** The nodes that affinities leave; null for all. */
    @Nullable BitSet matched() {
        if (chosen == null || attachable == null) {
            return chosen == null ? attachable : chosen;
        }
        BitSet both = (BitSet) chosen.clone();
        both.and(attachable);
        return both;
    }

    /** Nodes that may differ from their class: lost ones, and the smaller side of each affinity. */
    BitSet exceptions() {
        BitSet exceptions = (BitSet) lost.clone();
        for (@Nullable BitSet matched : Arrays.asList(chosen, attachable)) {
            BitSet fewer = matched == null ? new BitSet() : (BitSet) matched.clone();
            if (fewer.cardinality() > view.nodeBound() / 2) {
                fewer.flip(0, view.nodeBound());
            }
            exceptions.or(fewer);
        }
        return exceptions;
    }

    /** What excludes a whole class of nodes: {@link #PLACE}, or the number of the reason. */
    byte ofClass(int nodeClass) {
        return ofClass[nodeClass];
    }

    /**
     * What excludes a node by itself: {@link #PLACE}, or the number of the reason.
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
        if (chosen != null && !chosen.get(node)) {
            return number(ReasonCode.NOT_FOR_POD);
        }
        return ofClass[nodeClass];
    }

    /** What excludes a node and all that are alike; members that wait may keep their room. */
    byte ofAlike(int node, boolean keepRoom) {
        return volumes.isOutside(node)
                ? number(ReasonCode.COPIES_OUTSIDE)
                : ofRequired(node, keepRoom);
    }

    /** What a Required dataLocality or spread has against a node. */
    byte ofRequired(int node, boolean keepRoom) {
        @Nullable NodeState state = view.node(node);
        @Nullable ReasonCode reason = state == null ? null : volumes.refusal(state);
        if (reason != null) {
            return number(reason);
        }
        for (RoleValue value : roles) {
            for (Failover.Cap cap : value.role().caps()) {
                if (value.inSameValue(cap.domain(), node, keepRoom) >= cap.max()) {
                    return number(ReasonCode.SPREAD);
                }
            }
        }
        return PLACE;
    }

    static byte number(ReasonCode reason) {
        return (byte) reason.number();
    }
}
