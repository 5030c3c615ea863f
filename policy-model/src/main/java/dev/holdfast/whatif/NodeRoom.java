package dev.holdfast.whatif;

import dev.holdfast.placement.FreeRoom;
import dev.holdfast.placement.Plan;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.Nodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.BoundPods.Placed;
import dev.holdfast.whatif.Obstacle.Kind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Kubernetes' own reasons against a node, as far as the pods and nodes of a view tell: whether it
 * takes pods, its taints, the affinity of the pod and of its volumes, required podAntiAffinity,
 * spread constraints, and what is left of its resources. For one thread.
 */
public final class NodeRoom implements Plan.FreeResources {
    private final ClusterView view;
    private final BoundPods bound;
    private final Neighbours neighbours;

    /** The room that the bound pods of a view leave; it has the claims of all pods to be placed. */
    public NodeRoom(ClusterView view) {
        this(view, BoundPods.of(view));
    }

    private NodeRoom(ClusterView view, BoundPods bound) {
        this.view = view;
        this.bound = bound;
        this.neighbours = new Neighbours(bound);
    }

    /**
     * The room in a view that was made from the one of this room. It looks at the pods of one
     * namespace only: those of the others must be unchanged.
     */
    public NodeRoom in(ClusterView changed, String namespace) {
        NodeRoom room = new NodeRoom(changed, bound);
        bound.in(namespace)
                .map(Placed::pod)
                .filter(pod -> changed.pod(namespace, pod.name()) == null)
                .forEach(gone -> room.neighbours.put(gone, Optional.empty()));
        for (PodState pod : changed.pods(namespace)) {
            Optional<Placed> place = Placed.of(changed, pod);
            if (!place.equals(bound.find(pod))) {
                room.neighbours.put(pod, place);
            }
        }
        return room;
    }

    /** Whether the node says how much room it has. */
    public static boolean isKnown(NodeState node) {
        return !node.allocatable().isEmpty();
    }

    /** The first reason against a node; empty when the pod can start there. */
    public Optional<Obstacle> obstacle(PodState pod, NodeState node) {
        return ofBoth(view, pod, node)
                .map(kind -> Obstacle.of(kind, ""))
                .or(() ->
                        neighbours
                                .inTheWay(pod, node)
                                .map(other -> Obstacle.of(Kind.PodAntiAffinity, other)))
                .or(() ->
                        followsSpread(view, pod) && neighbours.skews(view, pod, node)
                                ? Optional.of(Obstacle.of(Kind.TopologySpread, ""))
                                : Optional.empty())
                .or(() -> isKnown(node) ? tooLittle(pod, node) : Optional.empty());
    }

    /** What may exclude more nodes for a pod, and is not looked at. */
    public static List<String> notModelled(ClusterView view, PodState pod) {
        return pod.needs().notModelled().stream()
                .filter(what -> !what.equals(PodNeeds.SPREAD) || !followsSpread(view, pod))
                .toList();
    }

    /**
     * Only while the pod's volumes are still to be made. Pods that volumes tie to a domain get
     * their nodes in an order that nobody knows, and one order may fail where another does not.
     */
    private static boolean followsSpread(ClusterView view, PodState pod) {
        return !pod.needs().spread().isEmpty()
                && DataVolume.allOf(view, pod).stream().allMatch(DataVolume::unbound);
    }

    /** Whether a node would take a pod if nothing else ran in the cluster. */
    public static boolean admits(ClusterView view, PodState pod, NodeState node) {
        return ofBoth(view, pod, node).isEmpty();
    }

    /** What keeps a pod from a node whatever else runs there. */
    private static Optional<Kind> ofBoth(ClusterView view, PodState pod, NodeState node) {
        if (pod.isParked()) {
            return Optional.of(Kind.Parked);
        }
        if (!node.ready()) {
            return Optional.of(Kind.NotReady);
        }
        if (!node.schedulable()) {
            return Optional.of(Kind.Cordoned);
        }
        if (!pod.constraints().affinity().matches(node)) {
            return Optional.of(Kind.NodeAffinity);
        }
        if (!Nodes.attaches(view, pod, node)) {
            return Optional.of(Kind.Volume);
        }
        return pod.constraints().toleratesTaintsOf(node)
                ? Optional.empty()
                : Optional.of(Kind.Taint);
    }

    private Optional<Obstacle> tooLittle(PodState pod, NodeState node) {
        Map<String, Long> requests = pod.needs().requests();
        FreeRoom free =
                new FreeRoom(node, resource -> neighbours.usedByOthers(pod, node, resource));
        return free.lacking(requests)
                .map(resource -> tooLittle(free, resource, requests.getOrDefault(resource, 0L)));
    }

    private static Obstacle tooLittle(FreeRoom free, String resource, long request) {
        long all = free.allocatable(resource);
        boolean full = all >= request;
        return new Obstacle(
                full ? Kind.Full : Kind.TooSmall,
                resource,
                Optional.of(text(resource, request)),
                Optional.of(text(resource, full ? Math.max(0, free.left(resource)) : all)));
    }

    /** Thousandths for people; bytes in Gi or Mi. */
    private static String text(String resource, long thousandths) {
        boolean bytes = resource.matches("memory|ephemeral-storage|hugepages-.*");
        BigDecimal amount = BigDecimal.valueOf(thousandths).movePointLeft(3);
        if (!bytes) {
            return amount.stripTrailingZeros().toPlainString();
        }
        boolean large = thousandths >= 1000L << 30;
        return amount.divide(BigDecimal.valueOf(1L << (large ? 30 : 20)), 1, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + (large ? "Gi" : "Mi");
    }

    @Override
    public boolean fits(PodState pod, NodeState node) {
        return obstacle(pod, node).isEmpty();
    }

    /**
     * Whether the next pod of a member can start on a node while all other pods stay. Then its
     * spread constraints tell, whatever its volumes are.
     */
    public boolean takes(PodState pod, NodeState node) {
        return fits(pod, node)
                && (pod.needs().spread().isEmpty() || !neighbours.skews(view, pod, node));
    }

    @Override
    public double left(NodeState node) {
        return new FreeRoom(node, resource -> neighbours.used(node, resource)).share();
    }

    @Override
    public void take(PodState pod, NodeState node) {
        neighbours.put(pod, Optional.of(new Placed(pod, node)));
    }

    /**
     * Gives pods that no policy places the nodes with the most room, so that others find what these
     * leave.
     *
     * @param pods from nodes that take no pods now
     */
    public void settle(List<PodState> pods, List<NodeState> nodes) {
        record Room(NodeState node, int order, double left) {}
        TreeSet<Room> rooms =
                new TreeSet<>(
                        Comparator.comparingDouble(Room::left)
                                .reversed()
                                .thenComparingInt(Room::order));
        for (NodeState node : nodes) {
            if (node.ready() && node.schedulable()) {
                rooms.add(new Room(node, rooms.size(), left(node)));
            }
        }
        for (PodState pod : pods) {
            rooms.stream()
                    .filter(room -> fits(pod, room.node))
                    .findFirst()
                    .ifPresent(room -> {
                        take(pod, room.node);
                        rooms.remove(room);
                        rooms.add(new Room(room.node, room.order, left(room.node)));
                    });
        }
    }
}
