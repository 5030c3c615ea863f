package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.eviction.members.UnfilledMembers;
import dev.holdfast.eviction.storage.NodeDrain;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an order in which the database pods of one node can leave it, if they may not go together.
 * With two of three etcd pods on the node, for example, one is evicted and starts elsewhere, and
 * only then may the other go. Members of one rack leave in one turn, because placement keeps a rack
 * in one zone.
 *
 * <p>A member that cannot move goes last. The first member is evicted only if all others can then
 * leave, and the empty node may be shut down or replaced. A member that fits nowhere is expected to
 * preempt pods of lower priority, if those belong to no database and their PodDisruptionBudgets
 * allow it.
 *
 * @param frees whether the node may be drained after the moves
 * @param turns the members that leave first, turn by turn, each on the node that it is likely to
 *     get; empty if no order helps
 * @param refusals why members that could run elsewhere may not leave
 */
public record MembersInTurn(
        boolean frees, List<List<PodState>> turns, List<EvictionAnswer> refusals) {
    static final MembersInTurn NO_HELP = new MembersInTurn(false, List.of(), List.of());

    /** Returns the members of all turns, in order. */
    public List<PodState> moved() {
        return turns.stream().flatMap(List::stream).toList();
    }

    /**
     * Searches for an order. Every policy is judged as if it were enforced.
     *
     * @param replace whether the node never comes back
     */
    static MembersInTurn of(
            Situation situation, Databases databases, String name, boolean replace) {
        @Nullable NodeState node = situation.view().node(name);
        if (node == null || !node.ready()) {
            return NO_HELP;
        }
        Instant now = situation.now();
        // The node is cordoned, and no earlier drain holds its pods in their zone.
        ClusterView view =
                databases
                        .view()
                        .apply(new Change.NodePut(node.cordoned().with(NodeState.Drained.NOBODY)));
        List<PodState> remaining = new ArrayList<>(new NodePods(databases).members(name));
        Optional<MembersInTurn> blocked = blockedByOneDatabase(view, remaining, situation);
        if (blocked.isPresent()) {
            return blocked.get();
        }
        EvictionAnswer inTurn = new UnfilledMembers(view, now).add(remaining);
        if (!inTurn.allowed()) {
            return new MembersInTurn(false, List.of(), List.of(inTurn));
        }
        List<List<PodState>> turns = new ArrayList<>();
        while (!NodeDrain.together(
                        view, StorageDrain::ofEverything, List.of(name), remaining, now, replace)
                .allowed()) {
            List<EvictionAnswer> refusals = new ArrayList<>();
            // A pod that leaves first would leave its hostPath to the wipe, and nothing would show
            // that data any more.
            ClusterView present = view;
            List<PodState> movable =
                    remaining.stream()
                            .filter(pod -> !replace || HostData.of(present, pod).isEmpty())
                            .toList();
            List<PodState> next = next(view, movable, situation, refusals);
            if (next.isEmpty()) {
                return new MembersInTurn(false, List.of(), refusals);
            }
            turns.add(next);
            for (PodState moved : next) {
                remaining.removeIf(pod -> pod.key().equals(moved.key()));
                view = view.apply(new Change.PodPut(moved));
            }
        }
        return new MembersInTurn(true, turns, List.of());
    }

    /**
     * Looks for a database that keeps the node whatever the others do. That spares the search, in
     * which each step looks at all volumes.
     */
    private static Optional<MembersInTurn> blockedByOneDatabase(
            ClusterView view, List<PodState> members, Situation situation) {
        for (List<PodState> pods : byDatabase(view, members).values()) {
            List<EvictionAnswer> refusals = new ArrayList<>();
            // If this database depends on another one, moving that one's pods first may unblock it.
            // So only a database without dependencies is known to be stuck.
            if (view.policiesOf(pods.getFirst()).stream()
                            .allMatch(policy ->
                                    DatabaseNeed.allOf(view, policy.policy().key()).isEmpty())
                    && !Eviction.of(view, pods, PodAction.DRAIN, situation.now()).allowed()
                    && next(view, pods, situation, refusals).isEmpty()) {
                return Optional.of(new MembersInTurn(false, List.of(), refusals));
            }
        }
        return Optional.empty();
    }

    private static Map<List<PolicyMembers>, List<PodState>> byDatabase(
            ClusterView view, List<PodState> members) {
        return members.stream()
                .collect(
                        Collectors.groupingBy(
                                view::policiesOf, LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * Returns the first member, or else the first rack, that may be evicted and finds other nodes,
     * as it would run there.
     */
    private static List<PodState> next(
            ClusterView view,
            List<PodState> members,
            Situation situation,
            List<EvictionAnswer> refusals) {
        Instant now = situation.now();
        Map<List<PolicyMembers>, List<PodState>> databases = byDatabase(view, members);
        // Those that are in the way come first, so that no other takes their room.
        Comparator<PodState> order =
                Comparator.comparing(pod ->
                        Eviction.of(
                                        view,
                                        databases.getOrDefault(view.policiesOf(pod), List.of(pod)),
                                        PodAction.STOP,
                                        now)
                                .allowed());
        // A primary's budget opens only once its standby runs elsewhere.
        order = order.thenComparing(pod -> !situation.budgets().allow(view, List.of(pod)));
        for (PodState pod :
                members.stream().filter(member -> comesBack(view, member)).sorted(order).toList()) {
            EvictionAnswer answer = Eviction.of(view, pod, PodAction.MOVE, now);
            if (answer.allowed()) {
                Optional<NodeState> to = nodeFor(view, pod, situation);
                if (to.isPresent()) {
                    return List.of(on(to.get(), pod));
                }
            } else if (hasNode(view, DataPins.without(view, pod), situation)) {
                refusals.add(answer);
            }
        }
        return racks(view, members).stream()
                .map(rack -> movedTogether(view, rack, situation))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(List.of());
    }

    private static PodState on(NodeState node, PodState pod) {
        return pod.with(its -> its.node = Optional.of(node.name()));
    }

    /**
     * Returns the sets of several members that have the same role and the same label for their
     * rack.
     */
    private static List<List<PodState>> racks(ClusterView view, List<PodState> members) {
        record Rack(String policy, int role, String name) {}
        Map<Rack, List<PodState>> racks = new LinkedHashMap<>();
        for (PodState pod : members) {
            for (PolicyMembers policy : view.policiesOf(pod)) {
                for (int role : policy.rolesOf(pod)) {
                    policy.roles()
                            .get(role)
                            .role()
                            .replication()
                            .rackOf(pod.labels())
                            .ifPresent(name ->
                                    racks.computeIfAbsent(
                                                    new Rack(policy.policy().key(), role, name),
                                                    _ -> new ArrayList<>())
                                            .add(pod));
                }
            }
        }
        return racks.values().stream().filter(rack -> rack.size() > 1).toList();
    }

    /**
     * Returns the members of a rack on their new nodes, if they may be evicted at once and each
     * finds one.
     */
    private static Optional<List<PodState>> movedTogether(
            ClusterView view, List<PodState> rack, Situation situation) {
        if (!rack.stream().allMatch(member -> comesBack(view, member))
                || !situation.budgets().allow(view, rack)
                || !Eviction.of(view, rack, PodAction.STOP, situation.now()).allowed()) {
            return Optional.empty();
        }
        ClusterView after = view;
        for (PodState pod : rack) {
            after = after.apply(new Change.PodPut(Successor.of(view, pod)));
        }
        List<PodState> moved = new ArrayList<>();
        for (PodState pod : rack) {
            Optional<NodeState> to = nodeFor(after, Successor.of(view, pod), situation);
            if (to.isEmpty()) {
                return Optional.empty();
            }
            moved.add(on(to.get(), pod));
            after = after.apply(new Change.PodPut(moved.getLast()));
        }
        return Optional.of(moved);
    }

    /**
     * Returns whether a pod finds another node. Most pods on local disks need no simulation for
     * that.
     */
    private static boolean hasNode(ClusterView view, PodState pod, Situation situation) {
        NodeAffinity ofVolume =
                UsableNodes.volumeAffinities(view, pod).stream()
                        .findFirst()
                        .orElse(NodeAffinity.ANYWHERE);
        return IntStream.of(view.matching(ofVolume))
                        .anyMatch(id ->
                                NodeFit.admits(view, pod, Objects.requireNonNull(view.node(id))))
                && nodeFor(view, pod, situation).isPresent();
    }

    /**
     * Returns the node that a pod is likely to get, if need be by a preemption that the budgets
     * allow.
     */
    private static Optional<NodeState> nodeFor(
            ClusterView view, PodState pod, Situation situation) {
        Simulation next = new Simulation(view, situation.surroundings(view), situation.now());
        PodOutcome outcome = next.outcome(pod, next.places(pod));
        return outcome instanceof PodOutcome.Preempts preempts && !preempts.withinBudgets()
                ? Optional.empty()
                : outcome.host();
    }

    /**
     * Returns whether an evicted pod is recreated with its data. A pod with a hostPath would start
     * without it.
     */
    private static boolean comesBack(ClusterView view, PodState pod) {
        return Recreation.of(view, pod) == Recreation.AT_ONCE
                && !pod.terminating()
                && !HostData.isOnlyStorage(view, pod);
    }
}
