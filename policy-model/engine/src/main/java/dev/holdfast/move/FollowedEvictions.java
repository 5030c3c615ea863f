package dev.holdfast.move;

import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.placement.nodes.Lazy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.whatif.NextNodes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
        NextNodes next = NextNodes.after(view, pod, view.time());
        Moves moves =
                new Moves(view, view.policiesOf(pod).getFirst(), fit.get()::takes, view.time());
        return next.allowed()
                .filter(node ->
                        !isDrained.test(node.name())
                                && copies.stream().allMatch(copy -> copy.reaches(node))
                                && fit.get().takes(next.pod(), node)
                                && moves.keepsMargins(pod, node.name()))
                .findFirst();
    }
}
