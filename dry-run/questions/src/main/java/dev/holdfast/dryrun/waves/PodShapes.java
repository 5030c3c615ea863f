package dev.holdfast.dryrun.waves;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Caches on which nodes an evicted pod could run. The replicas of a workload have the same
 * requests, constraints and kinds of volumes, so they share one {@link Shape}, and the nodes are
 * searched once for all of them.
 */
final class PodShapes {

    /** Pods that ask for the same of the same nodes. There is one object for each. */
    static final class Shape {

        final Map<String, Long> requests;

        /** The ids of the nodes that would take such a pod if they had room. */
        final int[] nodes;

        /** So many of the first of them have no room for it while nothing moves. */
        private int full;

        private Shape(Map<String, Long> requests, int[] nodes) {
            this.requests = requests;
            this.nodes = nodes;
        }
    }

    /**
     * @param copies for each volume of which the pod needs a local copy, the nodes that have one
     */
    private record Place(
            SchedulingConstraints constraints,
            List<NodeAffinity> volumes,
            Set<String> drivers,
            List<List<String>> copies) {}

    private final ClusterView view;
    private final NodeFit unchanged;

    private final Map<Place, int[]> places = new HashMap<>();
    private final Map<List<Object>, Shape> shapes = new HashMap<>();
    private final Map<String, Shape> byPod = new HashMap<>();
    private final Map<String, Boolean> withRoom = new HashMap<>();

    PodShapes(ClusterView view) {
        this.view = view;
        this.unchanged = new NodeFit(view);
    }

    /** Returns the shape of a pod. */
    Shape of(PodState pod) {
        return byPod.computeIfAbsent(
                pod.key(),
                _ -> {
                    Place place =
                            new Place(
                                    pod.constraints(),
                                    UsableNodes.volumeAffinities(view, pod),
                                    UsableNodes.drivers(view, pod),
                                    requiredCopies(pod));
                    Map<String, Long> requests = pod.needs().requests();
                    return shapes.computeIfAbsent(
                            List.of(place, requests),
                            _ ->
                                    new Shape(
                                            requests,
                                            places.computeIfAbsent(place, _ -> nodes(pod, place))));
                });
    }

    /** Returns the nodes with a copy, for each volume beside which the pod must run. */
    private List<List<String>> requiredCopies(PodState pod) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream()
                                .limit(1)
                                .map(role -> policy.roles().get(role).role()))
                .flatMap(role -> PodLocality.required(view, role, pod).stream())
                .filter(DataVolume::isListed)
                .map(data -> (Copies.Listed) requireNonNull(data.copies()))
                .map(listed ->
                        listed.serving().filter(node -> listed.isLocalTo(view, node)).toList())
                .toList();
    }

    /** Returns the ids of the nodes that would take a pod if they had room. */
    private int[] nodes(PodState pod, Place place) {
        List<NodeAffinity> affinities = new ArrayList<>(place.volumes);
        affinities.add(place.constraints.affinity());
        int[] fewest =
                affinities.stream()
                        .map(view::matching)
                        .min(Comparator.comparingInt(ids -> ids.length))
                        .orElseThrow();
        return Arrays.stream(fewest)
                .filter(id -> place.copies.stream().allMatch(on -> on.contains(node(id).name())))
                .filter(id -> NodeFit.admits(view, pod, node(id)))
                .toArray();
    }

    NodeState node(int id) {
        return requireNonNull(view.node(id));
    }

    /** Whether no node but the pod's own would take it, however much room there were. */
    boolean isTied(PodState pod) {
        return otherNodes(pod).noneMatch(node -> unchanged.isApart(pod, node));
    }

    /** Whether another node than the pod's own takes it while nothing else moves. */
    boolean fitsElsewhere(PodState pod) {
        return withRoom.computeIfAbsent(
                pod.key(),
                _ -> {
                    Shape shape = of(pod);
                    // Nodes without room stay so, for all pods of a shape.
                    while (shape.full < shape.nodes.length
                            && !unchanged.hasRoom(pod, node(shape.nodes[shape.full]))) {
                        shape.full++;
                    }
                    return others(pod, Arrays.stream(shape.nodes, shape.full, shape.nodes.length))
                            .anyMatch(node ->
                                    unchanged.hasRoom(pod, node) && unchanged.isApart(pod, node));
                });
    }

    private Stream<NodeState> otherNodes(PodState pod) {
        return others(pod, Arrays.stream(of(pod).nodes));
    }

    private Stream<NodeState> others(PodState pod, IntStream ids) {
        int own = view.nodeId(pod.node().orElse(""));
        return ids.filter(id -> id != own).mapToObj(this::node);
    }

    ClusterView view() {
        return view;
    }
}
