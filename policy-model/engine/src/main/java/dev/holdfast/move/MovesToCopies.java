package dev.holdfast.move;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.RemotePods;
import dev.holdfast.whatif.WayHome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the member of a policy that a restart would bring to a copy of its volumes, while its
 * database serves. It concerns only pods whose locality is switched on. For one view and one
 * thread.
 *
 * @param moves those of the same policy and view
 * @param isHeld tests the moves that the caller will not make. They are spared the last check
 */
public record MovesToCopies(ClusterView view, Moves moves, Predicate<Move> isHeld, Instant now) {
    /** Whether a member is remote although its locality is switched on. */
    public static boolean isWanted(ClusterView view, PodState pod) {
        return RemotePods.isRemote(view, pod) && PodLocality.of(view, pod) != DataLocality.Mode.Off;
    }

    /**
     * Returns the move to make now, or else why the first such member may not go. Empty if no
     * restart helps, or if each would stop the database.
     *
     * @param except the names of members to pass over
     */
    public Optional<MoveAnswer> next(Set<String> except) {
        Optional<MoveAnswer> first = Optional.empty();
        for (PodState pod : moves.members()) {
            Optional<MoveAnswer> answer = except.contains(pod.name()) ? Optional.empty() : of(pod);
            if (answer.filter(Move.class::isInstance).isPresent()) {
                return answer;
            }
            first = first.or(() -> answer);
        }
        return first;
    }

    private Optional<MoveAnswer> of(PodState pod) {
        if (!isWanted(view, pod) || !moves.isSteered(pod) || !Moves.isModelled(pod)) {
            return Optional.empty();
        }
        NodeState from = pod.node().map(view::node).orElseThrow();
        List<NodeState> homes = WayHome.nodesWithCopies(view, pod, now);
        // kube-scheduler may choose any of them.
        if (homes.isEmpty()
                || homes.stream()
                        .anyMatch(to ->
                                moves.changesRack(pod, from, to)
                                        || !moves.keepsGoals(pod, to.name()))) {
            return Optional.empty();
        }
        List<String> to = homes.stream().map(NodeState::name).toList();
        Optional<StayReason> obstacle = moves.obstacle(pod, to);
        if (obstacle.isPresent()) {
            return obstacle.filter(stay -> stay.cause() != StayReason.Cause.OUTAGE)
                    .map(MoveAnswer.class::cast);
        }
        Move move = new Move(pod, from.name(), to, Move.Aim.COPIES);
        // WayHome looks at every node, and a primary may stay remote for good.
        return isHeld.test(move) || WayHome.of(view, pod, now) instanceof WayHome.Restart
                ? Optional.of(move)
                : Optional.empty();
    }
}
