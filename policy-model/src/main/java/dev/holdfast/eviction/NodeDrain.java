package dev.holdfast.eviction;

import dev.holdfast.eviction.GroupEviction.Back;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Whether a node may be drained. */
public final class NodeDrain {
    private NodeDrain() {}

    /**
     * Whether a drain leaves a pod running: a static pod, or one of a DaemonSet. It stops with the
     * restart that follows, and comes back on the same node. A hot-plugged disk is left, too: its
     * eviction would take it from the running machine.
     */
    public static boolean leaves(PodState pod) {
        return pod.belongsToNode() || pod.followsItsMachine();
    }

    /** Whether an eviction moves a pod's virtual machine to another node, and does not stop it. */
    public static boolean migrates(ClusterView view, PodState pod) {
        return view.facts(pod.namespace()).migrating().contains(pod.name());
    }

    /** The node owns the mirror of a static pod. */
    static boolean isStatic(PodState pod) {
        return pod.isOwnedBy("Node");
    }

    /**
     * The members go at the same time, and the copies of volumes on the node go with them.
     *
     * @param copies of the same view
     * @param going the members on this node and on all that are drained with it, also those that a
     *     drain {@link #leaves}
     */
    public static EvictionAnswer of(
            ClusterView view, StorageDrain copies, String node, List<PodState> going, Instant now) {
        EvictionAnswer answer = ofMembers(view, going, now);
        if (answer.result() != EvictionResult.REFUSED) {
            // Both may find the same cause, in other words.
            EvictionAnswer stored = copies.ofNode(node, going, now);
            if (answer.allowed() || stored.result() == EvictionResult.REFUSED) {
                answer = answer.and(stored);
            } else {
                answer = answer.and(copies.ofUnknownCopies(List.of(node), going));
            }
        } else if (answer.reasons().stream().anyMatch(NodeDrain::offersPause)) {
            // Nobody should accept a pause, and only then hear that the copies keep the node.
            EvictionAnswer stored = copies.ofNode(node, going, now);
            if (stored.result() == EvictionResult.REFUSED
                    && !stored.reasons().stream().allMatch(NodeDrain::offersPause)) {
                answer = answer.and(stored);
            }
        }
        return copies.withoutVainExemptions(answer, List.of(node)).and(copies.ofOtherVolumes(node));
    }

    private static boolean offersPause(Reason reason) {
        return reason.remedies().stream().anyMatch(RiskRemedy.AcceptPause.class::isInstance);
    }

    /** The part of {@link #of} that leaves out the copies on the node. */
    public static EvictionAnswer ofMembers(ClusterView view, List<PodState> going, Instant now) {
        return Eviction.together(view, going, now, Back.AFTER_DRAIN);
    }

    /**
     * As {@link #of}, for nodes that are drained together. No member can start on one of them.
     *
     * @param asked says which copies of a view matter
     * @param replace whether they never come back, so that the data on their disks is lost
     */
    public static EvictionAnswer together(
            ClusterView view,
            Function<ClusterView, StorageDrain> asked,
            List<String> nodes,
            List<PodState> going,
            Instant now,
            boolean replace) {
        if (nodes.size() == 1 && !replace) {
            return of(view, asked.apply(view), nodes.getFirst(), going, now);
        }
        ClusterView cordoned = view;
        for (String name : nodes) {
            NodeState node = Objects.requireNonNull(view.node(name), name);
            cordoned = cordoned.apply(new Change.NodePut(node.cordoned()));
        }
        StorageDrain copies = asked.apply(cordoned);
        return copies.withoutVainExemptions(
                JointDrain.none(cordoned, copies, now, replace).with(nodes, going).answer(), nodes);
    }
}
