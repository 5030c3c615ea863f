package dev.holdfast.whatif;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodPlaces.OfNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Chooses the node that kube-scheduler would probably choose for a pod. For one thread. */
final class LikelyNode {
    /**
     * So many of the nodes with the best score are compared by their room. In a large cluster,
     * kube-scheduler also stops once it has found enough nodes.
     */
    static final int ENOUGH = 100;

    private final NodeFit room;
    private final PodState pod;
    private final List<OfNode> nodes;

    /** From the worst node to the best, without regard to room. */
    private final Comparator<OfNode> byPlace;

    LikelyNode(ClusterView view, NodeFit room, PodState pod, PodPlaces places) {
        this.room = room;
        this.pod = pod;
        this.nodes = places.nodes();
        Map<String, Long> siblings =
                places.decision().isOfMember() ? Map.of() : siblingsByZone(view, pod);
        this.byPlace =
                siblings.isEmpty()
                        ? places.byScore()
                        : places.byScore()
                                .thenComparingLong(
                                        one -> -siblings.getOrDefault(zone(one.node()), 0L));
    }

    /** Returns the best of the nodes that pass a test; the costly test is made of few nodes. */
    Optional<NodeState> among(Predicate<OfNode> possible) {
        List<OfNode> best = new ArrayList<>();
        // Each pod begins elsewhere, or all would fill the same nodes.
        int start =
                nodes.isEmpty()
                        ? 0
                        : new SplittableRandom(pod.key().hashCode()).nextInt(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            OfNode one = nodes.get((start + i) % nodes.size());
            int order = best.isEmpty() ? 1 : byPlace.compare(one, best.getFirst());
            if ((order > 0 || (order == 0 && best.size() < ENOUGH))
                    && possible.test(one)
                    && room.overbooked(pod, one.node()).isEmpty()) {
                if (order > 0) {
                    best.clear();
                }
                best.add(one);
            }
        }
        return (best.isEmpty() ? nodes.stream().filter(possible) : best.stream())
                .max(
                        byPlace.thenComparingDouble(one -> room.left(one.node()))
                                .thenComparing(one -> one.node().name(), Comparator.reverseOrder()))
                .map(OfNode::node);
    }

    /** By default kube-scheduler prefers the zone with the fewest pods of the same owner. */
    private static Map<String, Long> siblingsByZone(ClusterView view, PodState pod) {
        return view.pods(pod.namespace()).stream()
                .filter(other -> other.owner().isPresent() && other.owner().equals(pod.owner()))
                .flatMap(other -> other.node().map(name -> view.node(name)).stream())
                .collect(Collectors.groupingBy(LikelyNode::zone, Collectors.counting()));
    }

    /** A node without a zone stands for itself. */
    private static String zone(NodeState node) {
        return node.labels().getOrDefault(Domain.ZONE.key(), node.name());
    }
}
