package dev.holdfast.autoscaling;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.filter.CurrentCopy;
import dev.holdfast.placement.siblings.CurrentCopies;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.ListedNodes;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether a pod with the locality {@code Required} could start again if its node were
 * deleted. A node autoscaler does not know where the copies are, so it takes any free node for
 * enough.
 *
 * <p>The service does not watch all pods. The caller lists the pods of {@link #nodesToList}, and
 * passes them to {@link #objection}.
 */
public final class RoomBesideCopies {
    private final ClusterView view;
    private final PodState pod;

    /** The other pods that leave the same node and may take the room first. */
    private final List<PodState> competingPods;

    private RoomBesideCopies(ClusterView view, PodState pod) {
        this.view = view;
        this.pod = pod;
        List<NodeState> targets = otherCopyNodes(pod);
        Comparator<PodState> order =
                Comparator.comparing((PodState each) -> !each.terminating())
                        .thenComparing(PodState::key);
        this.competingPods =
                view.podsOn(pod.node().orElseThrow()).stream()
                        .filter(other ->
                                order.compare(other, pod) < 0
                                        && !other.finished()
                                        && !Collections.disjoint(targets, otherCopyNodes(other)))
                        .sorted(order)
                        .toList();
    }

    /**
     * Returns the question for a Ready pod that {@link #needsCopy}, and empty for any other pod.
     */
    public static Optional<RoomBesideCopies> of(ClusterView view, PodState pod) {
        return pod.ready() && pod.node().isPresent() && needsCopy(view, pod)
                ? Optional.of(new RoomBesideCopies(view, pod))
                : Optional.empty();
    }

    /** Whether Holdfast refuses a pod all nodes without a copy of its replicated volumes. */
    public static boolean needsCopy(ClusterView view, PodState pod) {
        return !PodLocality.enforced(view, pod).isEmpty();
    }

    private List<NodeState> otherCopyNodes(PodState leaving) {
        List<DataVolume> required = PodLocality.enforced(view, leaving);
        PodState successor = Successor.of(view, leaving);
        return CurrentCopies.of(view, required).common().stream()
                .map(id -> requireNonNull(view.node(id)))
                .filter(node ->
                        !leaving.isOn(node.name())
                                && CurrentCopy.refusal(view, required, node).isEmpty()
                                && NodeFit.admits(view, successor, node))
                .toList();
    }

    /** Returns the nodes whose pods {@link #objection} needs. */
    public List<String> nodesToList() {
        return Stream.concat(competingPods.stream(), Stream.of(pod))
                .flatMap(each -> otherCopyNodes(each).stream())
                .map(NodeState::name)
                .distinct()
                .toList();
    }

    /** Returns why the pod would stay Pending, or empty if another node with a copy has room. */
    public Optional<Reason> objection(Map<String, List<Occupant>> podsByNode) {
        ListedNodes room = new ListedNodes(view, podsByNode);
        for (PodState other : competingPods) {
            otherCopyNodes(other).stream()
                    .filter(node -> room.fits(other, node))
                    .findFirst()
                    .ifPresent(node -> room.take(other, node));
        }
        List<NodeState> targets = otherCopyNodes(pod);
        if (targets.stream().anyMatch(node -> room.fits(pod, node))) {
            return Optional.empty();
        }
        return Optional.of(
                Reason.of(
                        ReasonCode.STAYS_PENDING,
                        "%s would stay Pending once the autoscaler deletes %s: its locality is Required, and no other node with a current copy has free capacity for it"
                                .formatted(pod.key(), pod.node().orElseThrow()),
                        targets.isEmpty()
                                ? "add a copy on a node with free capacity"
                                : "free up CPU and memory on "
                                        + targets.getFirst().name()
                                        + ", or add a copy on a node with free capacity"));
    }
}
