package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.policy.Domain;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks that a plan's yes does not depend on luck. If a policy only warns, kube-scheduler may put
 * its pods on any node that fits, whatever Holdfast prefers. So this class tries all combinations
 * of nodes, and says yes only if the goals hold in each. Use an instance for one policy of one
 * question.
 */
final class AnyNode {
    /** Limits the placements that are tried. Each costs a millisecond or less. */
    private static final int MAX_TRIES = 1_000;

    private final String policy;
    private final PlannedState plan;
    private int tried;

    /**
     * @param policy {@code namespace/name}
     * @param plan the nodes that it loses are removed after the members were placed
     */
    AnyNode(String policy, PlannedState plan) {
        this.policy = policy;
        this.plan = plan;
    }

    /**
     * Returns whether the goals hold wherever these members run. Also false if there are too many
     * combinations to tell.
     *
     * @param view a view in which all pods whose nodes kube-scheduler may choose are Pending,
     *     including those of other policies
     */
    boolean isSafe(ClusterView view, List<PodState> members) {
        return plan.stepLimit().hasPlenty() && isSafe(view, new NodeFit(view), members);
    }

    /** Tries each node for the first member, and recurses for the rest. */
    private boolean isSafe(ClusterView view, NodeFit initialRoom, List<PodState> members) {
        if (members.isEmpty()) {
            return plan.with(view)
                    .isAlwaysTrue(policy, each -> GoalChanges.hold(each, policy, plan.scope()));
        }
        PlannedCopies copies = plan.copies();
        PodState member = members.getFirst();
        plan.stepLimit().countNodeTests(view, member, view.nodeCount());
        NodeFit room = initialRoom.in(view, member.namespace());
        // Room that others have now may be free by then.
        List<NodeState> nodes =
                view.nodes().stream()
                        .filter(node ->
                                room.obstacle(member, node)
                                        .filter(one -> one.kind() != Obstacle.Kind.Full)
                                        .isEmpty())
                        .toList();
        PolicyMembers own = view.policy(policy).orElseThrow();
        nodes =
                new WorstCopies(copies)
                        .distinctNodes(
                                view,
                                own,
                                nodes,
                                1,
                                differences(view, own, room, members.subList(1, members.size())));
        for (NodeState node : nodes) {
            // To try the places of copies takes a look at every node.
            tried += copies.hasChoices() ? 1 + view.nodeCount() / 100 : 1;
            if (tried > MAX_TRIES
                    || !plan.stepLimit().hasPlenty()
                    || !isSafe(
                            view.apply(new Change.PodPut(member.runningOn(node.name()))),
                            initialRoom,
                            members.subList(1, members.size()))) {
                return false;
            }
        }
        return !nodes.isEmpty();
    }

    /** Whether it has stopped because there are too many combinations. */
    boolean gaveUp() {
        return tried > MAX_TRIES || !plan.stepLimit().hasPlenty();
    }

    /**
     * Returns what tells two nodes apart besides their domains: a member that runs there, their
     * loss, and what they mean to the pods that are still to be placed.
     */
    private Function<NodeState, Object> differences(
            ClusterView view, PolicyMembers own, NodeFit room, List<PodState> later) {
        Set<String> occupied = PodState.nodesOf(own.members());
        Set<String> keys = new TreeSet<>();
        for (PodState pod : own.members()) {
            pod.needs().spread().forEach(spread -> keys.add(spread.topologyKey()));
            Stream.concat(pod.needs().antiAffinity().stream(), pod.needs().affinity().stream())
                    .forEach(term -> keys.add(term.topologyKey()));
        }
        keys.remove(Domain.NODE.key());
        Map<String, List<Object>> marks = new HashMap<>();
        for (NodeState node : view.nodes()) {
            List<Object> its =
                    new ArrayList<>(
                            List.of(
                                    occupied.contains(node.name()) ? node.name() : "",
                                    plan.scope().lost().contains(node)));
            keys.forEach(key -> its.add(node.labels().getOrDefault(key, "")));
            marks.put(node.name(), its);
        }
        Set<Object> seen = new HashSet<>();
        for (PodState pod : later) {
            if (seen.add(
                    List.of(
                            pod.needs(),
                            pod.constraints(),
                            pod.labels(),
                            UsableNodes.volumeAffinities(view, pod)))) {
                plan.stepLimit().countNodeTests(view, pod, view.nodeCount());
                view.nodes()
                        .forEach(node ->
                                Objects.requireNonNull(marks.get(node.name()))
                                        .add(room.obstacle(pod, node).map(Obstacle::kind)));
            }
        }
        return node -> marks.getOrDefault(node.name(), List.of());
    }
}
