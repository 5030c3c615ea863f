package dev.holdfast.view;

import dev.holdfast.reason.NodeClosure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a storage system says about itself, and not about one volume.
 *
 * @param name of its profile
 * @param voters the nodes of which a majority must run for any volume to be served; none where the
 *     system has no quorum of its own
 * @param deletesPodsOf the kinds of owners whose pods it deletes from a dead node
 * @param failoverAdvice how to make it delete them, as sentences
 * @param budgets absent unless it lifts the PodDisruptionBudgets of its pods
 * @param hosts absent unless its profile names its pods
 * @param outside whether it may have hosts that are no nodes of the cluster
 */
public record StorageSystemState(
        String name,
        List<Voter> voters,
        Set<String> deletesPodsOf,
        Optional<String> failoverAdvice,
        Optional<Budgets> budgets,
        Optional<Hosts> hosts,
        boolean outside) {
    public StorageSystemState {
        voters = List.copyOf(voters);
        deletesPodsOf = Set.copyOf(deletesPodsOf);
    }

    /** A node of the system's quorum. */
    public record Voter(String node, State state) {
        /** {@code Unknown} also stands for a node that may have no vote. */
        public enum State {
            Up,
            Down,
            Unknown
        }
    }

    /**
     * When it lifts the budgets of its pods.
     *
     * @param prefix how their keys begin, with the namespace
     */
    public record Budgets(String prefix, List<BudgetCondition> needs) {
        public Budgets {
            needs = List.copyOf(needs);
        }
    }

    /**
     * Where it makes copies, and when: on the nodes of its pods.
     *
     * @param prefix how the names of these pods begin
     * @param toRebuildDetached how to switch {@link StorageHabit#REBUILDS_DETACHED} on, as a
     *     clause; absent if it has no such setting
     * @param toRebuildSooner how to shorten its wait for a failed copy, as a clause; absent if it
     *     does not wait
     */
    public record Hosts(
            String namespace,
            String prefix,
            Map<String, NodeClosure> closed,
            Set<StorageHabit> habits,
            Optional<String> toRebuildDetached,
            Optional<String> toRebuildSooner) {
        public Hosts {
            closed = Map.copyOf(closed);
            habits = Set.copyOf(habits);
        }

        /** Whether it does that with this volume. */
        public boolean does(StorageHabit habit, VolumeState.Copies.Listed volume) {
            return volume.traits().habits().getOrDefault(habit, habits.contains(habit));
        }

        /** Whether a pod serves the copies on its node. */
        public boolean has(PodState pod) {
            return pod.namespace().equals(namespace) && pod.name().startsWith(prefix);
        }

        /** The nodes that take copies now, in no order. */
        public Stream<NodeState> targets(ClusterView view) {
            return view.pods(namespace).stream()
                    .filter(pod -> pod.ready() && has(pod))
                    .flatMap(pod -> pod.node().map(view::node).stream())
                    .filter(node ->
                            node.ready() && node.schedulable() && !closed.containsKey(node.name()))
                    .distinct();
        }
    }

    /** How many voters must run; 0 without a quorum. */
    public int majority() {
        return voters.isEmpty() ? 0 : voters.size() / 2 + 1;
    }

    /** The nodes without any one of which the quorum may be lost. */
    public List<String> neededVoters(ClusterView view) {
        List<Voter> mayVote = voters.stream().filter(voter -> mayVote(view, voter)).toList();
        long up = mayVote.stream().filter(voter -> voter.state == Voter.State.Up).count();
        return mayVote.stream()
                .filter(voter -> up - (voter.state == Voter.State.Up ? 1 : 0) < majority())
                .map(Voter::node)
                .toList();
    }

    private boolean mayVote(ClusterView view, Voter voter) {
        @Nullable NodeState node = view.node(voter.node);
        return voter.state != Voter.State.Down && (node == null ? outside : node.ready());
    }

    /** Whether a node has a vote, or may have one. */
    public boolean hasVoter(String node) {
        return voters.stream().anyMatch(voter -> voter.node.equals(node));
    }

    /** This system while it does not run on a node. */
    public StorageSystemState without(String node) {
        return new StorageSystemState(
                name,
                voters.stream()
                        .map(voter ->
                                voter.node.equals(node) ? new Voter(node, Voter.State.Down) : voter)
                        .toList(),
                deletesPodsOf,
                failoverAdvice,
                budgets,
                hosts,
                outside);
    }
}
