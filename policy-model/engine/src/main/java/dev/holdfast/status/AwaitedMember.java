package dev.holdfast.status;

import dev.holdfast.reason.Remedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognizes a database that waits for a member on a dead node. For example, Patroni promotes no
 * standby that is too far behind the dead primary. To wait for the standbys is then no advice.
 */
public final class AwaitedMember {

    private AwaitedMember() {}

    /**
     * Returns the advice if a member's node is down, and all other members run without being Ready.
     */
    public static Optional<Remedy.ReviveMember> among(
            ClusterView view, Collection<PodState> members) {
        Predicate<PodState> onDeadNode =
                pod -> pod.node().map(view::node).filter(node -> !node.ready()).isPresent();
        List<PodState> dead = members.stream().filter(onDeadNode).toList();
        List<PodState> others = members.stream().filter(onDeadNode.negate()).toList();
        if (dead.size() != 1
                || others.isEmpty()
                || !others.stream().allMatch(AwaitedMember::runsUnready)) {
            return Optional.empty();
        }
        return Optional.of(
                new Remedy.ReviveMember(
                        dead.getFirst().name(),
                        dead.getFirst().node().orElseThrow(),
                        others.stream().map(PodState::name).sorted().toList()));
    }

    private static boolean runsUnready(PodState pod) {
        return pod.node().isPresent() && !pod.ready() && !pod.starting() && !pod.terminating();
    }
}
