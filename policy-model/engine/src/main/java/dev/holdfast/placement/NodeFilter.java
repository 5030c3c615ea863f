package dev.holdfast.placement;

import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.VolumeInUse;
import java.util.List;
import java.util.Optional;

/**
 * Says which nodes a pod should not run on, and why. Nodes are given by their ids in the view.
 *
 * <p>A policy allows only the nodes where its goals fare best. Once the pod has waited for longer
 * than {@code maxWait}, or is a {@link NeededMember}, the best of the offered nodes are allowed.
 * During a rolling update, the allowed nodes can also depend on which are offered.
 */
public interface NodeFilter {
    /** The verdict on a node that is allowed. */
    int ALLOWED = 0;

    /** Returns {@link #ALLOWED}, or the number of a reason. */
    static byte verdict(Optional<ReasonCode> refusal) {
        return (byte) (refusal.isPresent() ? refusal.get().number() : ALLOWED);
    }

    /**
     * Judges the nodes that kube-scheduler offers together.
     *
     * @param nodes node ids, of which the first {@code into.length} are judged
     * @param into gets {@link #ALLOWED} or the {@link ReasonCode#number} of the first reason for
     *     each node
     */
    void verdicts(int[] nodes, byte[] into);

    /**
     * Returns the first reason against a node, as if kube-scheduler had offered all feasible nodes.
     */
    Optional<ReasonCode> refusal(int node);

    /** Explains a {@link #refusal} to people. The list is empty for a node that is allowed. */
    List<Reason> reasons(int node);

    /** Returns a volume of the pod that another pod uses on a refused node. */
    default Optional<VolumeInUse> refusedVolume() {
        return Optional.empty();
    }

    /** Returns why and until when an enforced policy keeps the pod Pending, if it does. */
    default Optional<PlacementHold> hold() {
        return Optional.empty();
    }
}
