package dev.holdfast.view;

import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.StorageCommands;
import dev.holdfast.view.database.BudgetCondition;
import dev.holdfast.view.storage.StorageHabit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a storage system, such as Longhorn or Portworx, that apply to all its volumes.
 *
 * @param name the name of its storage profile
 * @param voters the nodes of its own quorum: unless a majority of them runs, no volume is served.
 *     Empty if the system has no quorum
 * @param deletesPodsOf the kinds of owners whose pods the system force-deletes from a dead node, so
 *     that they can restart elsewhere
 * @param failoverAdvice sentences that tell a user how to switch that on
 * @param budgets absent unless the system itself removes the PodDisruptionBudgets of its pods
 * @param hosts absent unless its profile names the pods that serve copies
 * @param outside whether it may keep copies on machines that are not nodes of the cluster
 * @param closed the names of the nodes on which it puts no new copies
 * @param affinityAdvice a sentence on its own way to correct the node affinity of a
 *     PersistentVolume whose copies have moved
 */
public record StorageSystemState(
        String name,
        List<Voter> voters,
        Set<String> deletesPodsOf,
        Optional<String> failoverAdvice,
        Optional<Budgets> budgets,
        Optional<Hosts> hosts,
        boolean outside,
        Set<String> closed,
        Optional<String> affinityAdvice) {
    public StorageSystemState {
        voters = List.copyOf(voters);
        deletesPodsOf = Set.copyOf(deletesPodsOf);
        closed = Set.copyOf(closed);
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
     * The PodDisruptionBudgets with which the system protects its own pods.
     *
     * @param prefix the start of their {@code namespace/name}
     * @param needs what must hold before the system removes a node's budget
     */
    public record Budgets(String prefix, List<BudgetCondition> needs) {
        public Budgets {
            needs = List.copyOf(needs);
        }
    }

    /**
     * Where and when the system creates copies. A node can get a copy only if one of the system's
     * pods runs there.
     *
     * @param prefix how the names of these pods begin
     * @param closed by node name, why the system puts no new copies on that node
     * @param changedDisks by node name, its disks that were wiped and must be added anew
     * @param commands absent if they are not known
     * @param settings what messages call the setting that causes a habit, whether it is on or not
     * @param toRebuildDetached how to switch {@link StorageHabit#REBUILDS_DETACHED} on, as a
     *     clause; absent if it has no such setting
     * @param toRebuildSooner how to shorten its wait for a failed copy, as a clause; absent if it
     *     does not wait
     */
    public record Hosts(
            String namespace,
            String prefix,
            Map<String, NodeClosure> closed,
            Map<String, List<String>> changedDisks,
            Optional<StorageCommands> commands,
            Set<StorageHabit> habits,
            Map<StorageHabit, String> settings,
            Optional<String> toRebuildDetached,
            Optional<String> toRebuildSooner) {
        public Hosts {
            closed = Map.copyOf(closed);
            changedDisks = Map.copyOf(changedDisks);
            habits = Set.copyOf(habits);
            settings = Map.copyOf(settings);
        }

        /**
         * Returns whether the system has a habit for a volume. The volume's own setting overrides
         * the system's.
         */
        public boolean does(StorageHabit habit, Copies.Listed volume) {
            return volume.traits().habits().getOrDefault(habit, habits.contains(habit));
        }

        /** Returns whether a pod is one of those that serve the copies on their nodes. */
        public boolean has(PodState pod) {
            return pod.namespace().equals(namespace) && pod.name().startsWith(prefix);
        }

        /** Returns the names of the nodes on which one of those pods is Ready. */
        public Set<String> servedNodes(ClusterView view) {
            return view.shared(
                            Served.class,
                            List.of(Served.class, namespace, prefix),
                            () ->
                                    new Served(
                                            view.pods(namespace).stream()
                                                    .filter(pod -> pod.ready() && has(pod))
                                                    .flatMap(pod -> pod.node().stream())
                                                    .collect(Collectors.toSet())))
                    .nodes;
        }

        private record Served(Set<String> nodes) {}
    }

    /** Returns how many voters must run, or 0 if the system has no quorum. */
    public int majority() {
        return voters.isEmpty() ? 0 : voters.size() / 2 + 1;
    }

    /** Returns each node whose loss alone may cost the system its quorum. */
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

    /** Returns a copy in which the vote of a node is down. */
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
                outside,
                closed,
                affinityAdvice);
    }
}
