package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.NodeDrain;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.PodPlaces;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How a node is emptied whose members may not go together: some leave one after the other, and each
 * runs elsewhere before the next one goes.
 *
 * @param moved those members in their order, each on the node that it is likely to get; empty if
 *     that does not let the node go
 * @param refusals why members that could run elsewhere may not leave
 */
public record MembersInTurn(List<PodState> moved, List<EvictionAnswer> refusals) {
    /**
     * Every database is judged as enforced.
     *
     * @param replace whether the node never comes back
     */
    public static MembersInTurn of(
            Situation situation, Databases databases, String name, boolean replace) {
        @Nullable NodeState node = situation.view().node(name);
        if (node == null
                || !node.ready()
                || !new UnknownNodes(situation, databases).of(List.of(name)).allowed()) {
            return new MembersInTurn(List.of(), List.of());
        }
        Instant now = situation.now();
        ClusterView view =
                databases
                        .view()
                        .apply(new Change.NodePut(node.cordoned().with(NodeState.Drained.NOBODY)));
        List<PodState> left = new ArrayList<>(new NodePods(databases).members(name));
        Optional<MembersInTurn> stuck = stuck(view, left, now);
        if (stuck.isPresent()) {
            return stuck.get();
        }
        List<PodState> moved = new ArrayList<>();
        while (!NodeDrain.together(
                        view, StorageDrain::ofEverything, List.of(name), left, now, replace)
                .allowed()) {
            List<EvictionAnswer> refusals = new ArrayList<>();
            Optional<PodState> next = next(view, left, now, refusals);
            if (next.isEmpty()) {
                return new MembersInTurn(List.of(), refusals);
            }
            left.removeIf(pod -> pod.key().equals(next.get().key()));
            moved.add(next.get());
            view = view.apply(new Change.PodPut(next.get()));
        }
        return new MembersInTurn(moved, List.of());
    }

    /**
     * Finds a database that holds the node whatever the others do. That spares the search, in which
     * each step looks at all volumes.
     */
    private static Optional<MembersInTurn> stuck(
            ClusterView view, List<PodState> members, Instant now) {
        for (List<PodState> pods : byDatabase(view, members).values()) {
            List<EvictionAnswer> refusals = new ArrayList<>();
            // The members of a needed database may make way.
            if (view.policiesOf(pods.getFirst()).stream()
                            .allMatch(policy ->
                                    DatabaseNeed.allOf(view, policy.policy().key()).isEmpty())
                    && !NodeDrain.ofMembers(view, pods, now).allowed()
                    && next(view, pods, now, refusals).isEmpty()) {
                return Optional.of(new MembersInTurn(List.of(), refusals));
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

    /** The first member that may go alone and serves again elsewhere, as it would run there. */
    private static Optional<PodState> next(
            ClusterView view, List<PodState> members, Instant now, List<EvictionAnswer> refusals) {
        Map<List<PolicyMembers>, List<PodState>> databases = byDatabase(view, members);
        // Those that are in the way come first, so that no other takes their room.
        Comparator<PodState> order =
                Comparator.comparing(pod ->
                        Eviction.together(
                                        view,
                                        databases.getOrDefault(view.policiesOf(pod), List.of(pod)),
                                        now)
                                .allowed());
        for (PodState pod :
                members.stream().filter(MembersInTurn::comesBack).sorted(order).toList()) {
            Optional<NodeState> to = nodeFor(view, pod, now);
            if (to.isPresent()) {
                EvictionAnswer answer = Eviction.of(view, pod, now);
                if (answer.allowed()) {
                    return Optional.of(pod.with(its -> its.node = Optional.of(to.get().name())));
                }
                refusals.add(answer);
            }
        }
        return Optional.empty();
    }

    private static Optional<NodeState> nodeFor(ClusterView view, PodState pod, Instant now) {
        NodeFit room = new NodeFit(view);
        PodPlaces places = PodPlaces.of(view, room, pod, now);
        return places.likely()
                .or(() ->
                        places.nodes().stream()
                                .filter(one ->
                                        (one.allowedByPolicy() || !places.decision().enforced())
                                                && one.obstacle()
                                                        .filter(it ->
                                                                it.kind() == Obstacle.Kind.Full)
                                                        .isPresent()
                                                && !room.victims(pod, one.node()).isEmpty())
                                .map(PodPlaces.OfNode::node)
                                .findFirst());
    }

    /** The pod of a hostPath would start without its data. */
    private static boolean comesBack(PodState pod) {
        return pod.owner().isPresent()
                && !NodeDrain.leaves(pod)
                && !pod.terminating()
                && !pod.needs().storesOnNode();
    }

    /** What the cluster is like after them. */
    public List<Change> changes() {
        return moved.stream().<Change>map(Change.PodPut::new).toList();
    }
}
