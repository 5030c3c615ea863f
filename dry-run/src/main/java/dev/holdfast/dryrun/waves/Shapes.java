package dev.holdfast.dryrun.waves;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.NodePods;
import dev.holdfast.placement.FreeRoom;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.Nodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.whatif.NodeRoom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Where pods can run and what they need there, found once for all pods that are alike. */
final class Shapes {

    /** Pods that ask for the same of the same nodes. There is one object for each. */
    static final class Shape {

        final Map<String, Long> requests;

        /** The ids of the nodes that would take such a pod if they had room. */
        final int[] nodes;

        private Shape(Map<String, Long> requests, int[] nodes) {
            this.requests = requests;
            this.nodes = nodes;
        }

        /** Whether there is no such node but this one. */
        boolean isTiedTo(int node) {
            return nodes.length == 0 || (nodes.length == 1 && nodes[0] == node);
        }
    }

    /**
     * @param copies for each volume of which the pod needs a local copy, the nodes that have one
     */
    private record Place(
            SchedulingConstraints constraints,
            List<NodeAffinity> volumes,
            List<List<String>> copies) {}

    private final ClusterView view;
    private final NodePods pods;
    private final Map<Place, int[]> places = new HashMap<>();
    private final Map<List<Object>, Shape> shapes = new HashMap<>();
    private final Map<String, Shape> byPod = new HashMap<>();
    private final Map<Integer, Map<String, Long>> used = new HashMap<>();
    private final Map<Shape, int[]> withRoom = new HashMap<>();

    Shapes(ClusterView view, NodePods pods) {
        this.view = view;
        this.pods = pods;
    }

    Shape of(PodState pod) {
        return byPod.computeIfAbsent(
                pod.key(),
                _ -> {
                    Place place =
                            new Place(
                                    pod.constraints(),
                                    Nodes.volumeAffinities(view, pod),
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

    private List<List<String>> requiredCopies(PodState pod) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream()
                                .limit(1)
                                .map(role -> policy.roles().get(role).role()))
                .filter(role -> role.dataLocality().mode() == DataLocality.Mode.Required)
                .flatMap(role -> DataVolume.of(view, role, pod).stream())
                .filter(DataVolume::isListed)
                .map(data -> data.listedOn(view).mapToObj(id -> node(id).name()).toList())
                .toList();
    }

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
                .filter(id -> NodeRoom.admits(view, pod, node(id)))
                .toArray();
    }

    private NodeState node(int id) {
        return requireNonNull(view.node(id));
    }

    /**
     * Whether a node has room for such a pod.
     *
     * @param more what other pods take there besides those that are bound to it
     */
    boolean fits(Shape shape, int id, Map<String, Long> more) {
        NodeState node = node(id);
        Map<String, Long> bound =
                used.computeIfAbsent(
                        id,
                        _ -> {
                            Map<String, Long> sum = new HashMap<>();
                            pods.on(node.name())
                                    .forEach(pod -> add(sum, pod.needs().requests(), 1));
                            return sum;
                        });
        return !NodeRoom.isKnown(node)
                || new FreeRoom(
                                node,
                                resource ->
                                        bound.getOrDefault(resource, 0L)
                                                + more.getOrDefault(resource, 0L))
                        .lacking(shape.requests)
                        .isEmpty();
    }

    static void add(Map<String, Long> sum, Map<String, Long> requests, int sign) {
        requests.forEach((resource, amount) -> sum.merge(resource, sign * amount, Long::sum));
    }

    /** Whether another node than this one has room for such a pod while nothing else moves. */
    boolean hasRoomBesides(Shape shape, int node) {
        int[] two =
                withRoom.computeIfAbsent(
                        shape,
                        _ ->
                                Arrays.stream(shape.nodes)
                                        .filter(id -> fits(shape, id, Map.of()))
                                        .limit(2)
                                        .toArray());
        return Arrays.stream(two).anyMatch(id -> id != node);
    }

    ClusterView view() {
        return view;
    }
}
