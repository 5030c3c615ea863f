package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Decides whether nodes may be drained and restarted. This is the entry point for {@code
 * drain-check} and {@code drain}.
 *
 * <p>It combines two questions: may the databases' pods on the node go ({@link Eviction}), and may
 * the copies of volumes on its disks go ({@link StorageDrain})? For example, a node without any
 * database pod must stay if it has the last healthy replica of a volume that a pod elsewhere uses.
 *
 * <p>A refusal may offer two ways out. A person can accept a pause, which is the downtime of a
 * database until the node is back. Or a person can exempt a pod from the eviction webhook.
 */
public final class NodeDrain {
    private NodeDrain() {}

    /**
     * Judges one node. Its members go at the same time, and the copies of volumes on it go with
     * them.
     *
     * @param copies judges the copies of volumes in the same view
     * @param going the members on this node and on all nodes that are drained with it, also static
     *     pods and those of DaemonSets
     */
    public static EvictionAnswer of(
            ClusterView view, StorageDrain copies, String node, List<PodState> going, Instant now) {
        EvictionAnswer answer = Eviction.of(view, going, PodAction.DRAIN, now);
        if (answer.result() != EvictionResult.REFUSED) {
            EvictionAnswer ofCopies = copies.ofNode(node, going, now);
            if (answer.allowed() || ofCopies.result() == EvictionResult.REFUSED) {
                answer = answer.and(ofCopies);
            } else {
                // The members' answer is unknown, and the copies' answer would word the same causes
                // again. Only other databases add something.
                answer = answer.and(copies.ofUnknownCopies(List.of(node), going));
            }
        } else if (copies.withoutUselessExemptions(answer, List.of(node)).reasons().stream()
                .anyMatch(reason -> offersPause(reason) || Exemption.isOfferedBy(reason))) {
            // Nobody should accept an outage, and only then hear that the copies keep the node.
            EvictionAnswer ofCopies = copies.ofNode(node, going, now);
            if (ofCopies.result() == EvictionResult.REFUSED
                    && !ofCopies.reasons().stream().allMatch(NodeDrain::offersPause)) {
                answer = answer.and(ofCopies);
            }
        }
        return copies.withoutUselessExemptions(answer, List.of(node))
                .and(copies.ofOtherVolumes(node));
    }

    private static boolean offersPause(Reason reason) {
        return reason.remedies().stream().anyMatch(RiskRemedy.AcceptPause.class::isInstance);
    }

    /**
     * Judges nodes that are drained at the same time. No member can start on one of them.
     *
     * @param copiesIn creates the judge of copies for a view
     * @param replace whether they never come back, so that the data on their disks is lost
     */
    public static EvictionAnswer together(
            ClusterView view,
            Function<ClusterView, StorageDrain> copiesIn,
            List<String> nodes,
            List<PodState> going,
            Instant now,
            boolean replace) {
        if (nodes.size() == 1 && !replace) {
            return of(view, copiesIn.apply(view), nodes.getFirst(), going, now);
        }
        ClusterView cordoned =
                view.applyEach(
                        nodes,
                        name ->
                                new Change.NodePut(
                                        Objects.requireNonNull(view.node(name), name).cordoned()));
        StorageDrain copies = copiesIn.apply(cordoned);
        return copies.withoutUselessExemptions(
                JointDrain.none(cordoned, copies, now, replace).with(nodes, going).answer(), nodes);
    }
}
