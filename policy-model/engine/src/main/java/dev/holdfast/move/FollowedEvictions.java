package dev.holdfast.move;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.NodeFilter;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Tells whether a drain moves the copy of a volume just by evicting its member: the pod starts on
 * another node, and the {@link FollowingCopy} is made there. For one thread.
 */
public final class FollowedEvictions {
    private final ClusterView view;
    private final Supplier<NodeFit> fit;

    public FollowedEvictions(ClusterView view) {
        this.view = view;
        this.fit = new Lazy<>(() -> new NodeFit(view));
    }

    /**
     * Returns a node on which a volume gets a copy in this way. The node can take the pod and the
     * copy, and no goal is worse with the member there. If the member has left already, it is the
     * member's node.
     *
     * @param isDrained tests the names of the nodes of the drain
     */
    public Optional<String> target(VolumeState volume, Predicate<String> isDrained) {
        List<PodState> users = volume.needs().follows() ? view.usersOf(volume.name()) : List.of();
        if (users.size() != 1
                || view.policiesOf(users.getFirst()).isEmpty()
                || Recreation.of(view, users.getFirst()) != Recreation.AT_ONCE) {
            return Optional.empty();
        }
        PodState pod = users.getFirst();
        List<FollowingCopy> copies = FollowingCopy.among(view, DataVolume.allOf(view, pod));
        return copies.stream()
                .filter(copy -> copy.volume().equals(Optional.of(volume)))
                .findFirst()
                .flatMap(copy ->
                        pod.node().filter(isDrained.negate()).isPresent()
                                ? pod.node().map(view::node).filter(copy::reaches)
                                : nextNode(pod, copies, isDrained))
                .map(NodeState::name);
    }

    /** Returns a node that takes the pod and all its following copies. */
    private Optional<NodeState> nextNode(
            PodState pod, List<FollowingCopy> copies, Predicate<String> isDrained) {
        PodState next = Successor.of(view, pod);
        NodeFilter policy =
                Placement.decide(view.apply(new Change.PodPut(next)), next, view.time())
                        .objections();
        Moves moves =
                new Moves(view, view.policiesOf(pod).getFirst(), fit.get()::takes, view.time());
        return IntStream.of(view.matching(next.constraints().affinity()))
                .filter(id -> policy.refusal(id).isEmpty())
                .mapToObj(id -> requireNonNull(view.node(id)))
                .filter(node ->
                        !isDrained.test(node.name())
                                && Moves.isOpen(next, node)
                                && copies.stream().allMatch(copy -> copy.reaches(node))
                                && fit.get().takes(next, node)
                                && moves.keepsMargins(pod, node.name()))
                .findFirst();
    }
}
