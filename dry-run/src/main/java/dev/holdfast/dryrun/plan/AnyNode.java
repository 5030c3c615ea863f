package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tries every node for members of a policy that only warns, because kube-scheduler may use any. For
 * one question and one thread.
 */
final class AnyNode {
    /** So many places are tried; each costs a millisecond or less. */
    private static final int MOST = 1_000;

    private final String policy;
    private final PlanScope scope;
    private final PlannedCopies copies;
    private int tried;

    /**
     * @param policy {@code namespace/name}
     * @param scope its lost nodes are lost after the members were placed
     */
    AnyNode(String policy, PlanScope scope, PlannedCopies copies) {
        this.copies = copies;
        this.policy = policy;
        this.scope = scope;
    }

    /**
     * Whether the goals hold wherever these members run; false also when there are too many places
     * to tell.
     *
     * @param view all members wait there whose nodes kube-scheduler may choose, of other policies,
     *     too
     */
    boolean isSafe(ClusterView view, List<PodState> members) {
        return isSafe(view, new NodeFit(view), members);
    }

    private boolean isSafe(ClusterView view, NodeFit atFirst, List<PodState> members) {
        if (members.isEmpty()) {
            PlannedState state = new PlannedState(view, copies, scope);
            Predicate<ClusterView> holds = each -> GoalChanges.hold(each, policy, scope);
            return holds.test(state.atBest()) && state.staysTrue(policy, holds);
        }
        PodState member = members.getFirst();
        NodeFit room = atFirst.in(view, member.namespace());
        // Room that others have now may be free by then.
        List<NodeState> nodes =
                view.nodes().stream()
                        .filter(node ->
                                room.obstacle(member, node)
                                        .filter(one -> one.kind() != Obstacle.Kind.Full)
                                        .isEmpty())
                        .toList();
        if (copies.hasChoices() && members.size() == 1 && scope.lost().isEmpty()) {
            nodes = copies.distinctNodes(view, view.policy(policy).orElseThrow(), nodes, 1);
        }
        for (NodeState node : nodes) {
            // To try the places of copies takes a look at every node.
            tried += copies.hasChoices() ? 1 + view.nodeCount() / 100 : 1;
            if (tried > MOST
                    || !isSafe(
                            view.apply(new Change.PodPut(member.runningOn(node.name()))),
                            atFirst,
                            members.subList(1, members.size()))) {
                return false;
            }
        }
        return !nodes.isEmpty();
    }
}
