package dev.holdfast.fit;

import dev.holdfast.fit.Obstacle.Kind;
import dev.holdfast.replica.NodeSize;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.PodResources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates <a
 * href="https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins">kube-scheduler's
 * filters</a>: node conditions, taints, affinities, spread constraints, host ports, resources and
 * volumes. {@link #take} and {@link #remove} move pods, so that later questions see the room that
 * is left. For one thread.
 *
 * <p>The checks, from the weakest:
 *
 * <ol>
 *   <li>{@link #isOpenTo}: the node's conditions and taints.
 *   <li>{@link #admits}: also the node affinities of the pod and its volumes.
 *   <li>{@link #fits}: also the other pods and the resources. {@link #obstacle} says what fails.
 * </ol>
 */
public final class NodeFit {
    private final ClusterView view;
    private final Neighbours neighbours;
    private final Victims victims;
    private @Nullable PodFit lastPodFit;

    /** What the pods on a node request, in thousandths of the resource's unit. */
    @FunctionalInterface
    public interface Requested {
        long on(String node, String resource);
    }

    /**
     * Starts with the bound pods of a view. The view must have the claims of all pods to be placed.
     */
    public NodeFit(ClusterView view) {
        this(view, view::requested);
    }

    /**
     * Starts with a view that lacks some namespaces, and with the caller's sums of the requests on
     * each node.
     */
    public NodeFit(ClusterView view, Requested requested) {
        this(view, new Neighbours(view, requested));
    }

    private NodeFit(ClusterView view, Neighbours neighbours) {
        this.view = view;
        this.neighbours = neighbours;
        this.victims = new Victims(view, neighbours);
    }

    /** Returns the fit for a changed view, in which only the pods of one namespace may differ. */
    public NodeFit in(ClusterView changed, String namespace) {
        NodeFit fit = new NodeFit(changed, neighbours.unchanged());
        fit.neighbours.follow(changed, namespace);
        return fit;
    }

    /** Whether the node says how much room it has. */
    public static boolean isKnown(NodeState node) {
        return !node.allocatable().isEmpty();
    }

    /** The first reason against a node; empty when the pod can start there. */
    public Optional<Obstacle> obstacle(PodState pod, NodeState node) {
        return staticObstacle(view, pod, node)
                .map(kind ->
                        switch (kind) {
                            case Taint -> taintObstacle(pod, node);
                            case NodeAffinity ->
                                    Obstacle.of(
                                            kind,
                                            pod.namedNode()
                                                    .filter(named -> !named.equals(node.name()))
                                                    .orElse(""));
                            default -> Obstacle.of(kind, "");
                        })
                .or(() -> of(pod).obstacle(node))
                .or(() -> tooLittle(pod, node));
    }

    /** Names a taint that keeps the pod away, unless one of them is for a person to remove. */
    private static Obstacle taintObstacle(PodState pod, NodeState node) {
        List<NodeState.Taint> against =
                node.taints().stream()
                        .filter(taint ->
                                !taint.effect().equals("PreferNoSchedule")
                                        && !pod.constraints().tolerates(List.of(taint)))
                        .toList();
        return against.stream()
                        .allMatch(taint -> taint.goesByItself() || taint.ofStorage().isPresent())
                ? Obstacle.of(against.getFirst())
                : Obstacle.of(Kind.Taint, "");
    }

    @SuppressWarnings(
            "ReferenceEquality") // To compare all fields for each node costs more than the check.
    private PodFit of(PodState pod) {
        if (lastPodFit == null || (lastPodFit.pod != pod && !lastPodFit.pod.equals(pod))) {
            lastPodFit = new PodFit(view, neighbours, pod);
        }
        return lastPodFit;
    }

    /** What may exclude more nodes for a pod, and is not checked. */
    public static List<String> notModelled(ClusterView view, PodState pod) {
        return new NodeFit(view).of(pod).unchecked();
    }

    /** What is taken for granted about a pod's volumes, as sentences. */
    public static List<String> assumed(ClusterView view, PodState pod) {
        return new NodeFit(view).of(pod).volumes.assumed();
    }

    /** Whether a node would take a pod if nothing else ran in the cluster. */
    public static boolean admits(ClusterView view, PodState pod, NodeState node) {
        return staticObstacle(view, pod, node).isEmpty();
    }

    /** Checks the rules that depend only on the pod and the node. */
    private static Optional<Kind> staticObstacle(ClusterView view, PodState pod, NodeState node) {
        if (pod.isParked()) {
            return Optional.of(Kind.Parked);
        }
        if (!node.ready()) {
            return Optional.of(Kind.NotReady);
        }
        if (!node.schedulable() && !passesCordon(pod, node)) {
            return Optional.of(Kind.Cordoned);
        }
        if (!pod.constraints().affinity().matches(node)) {
            return Optional.of(Kind.NodeAffinity);
        }
        if (!UsableNodes.attaches(view, pod, node)) {
            return Optional.of(Kind.Volume);
        }
        return pod.constraints().toleratesTaintsOf(node)
                ? Optional.empty()
                : Optional.of(Kind.Taint);
    }

    /**
     * A pod that has run is being drained, so it is not sent to a cordoned node even if it
     * tolerates that.
     */
    private static boolean passesCordon(PodState pod, NodeState node) {
        return pod.past() != PodState.Past.WAS_READY && toleratesCordon(pod, node);
    }

    /** A simulated cordon has no taint, so no pod tolerates it. */
    private static boolean toleratesCordon(PodState pod, NodeState node) {
        return node.taints().stream()
                .anyMatch(taint ->
                        taint.key().equals(NodeState.Taint.UNSCHEDULABLE)
                                && pod.constraints().tolerates(List.of(taint)));
    }

    private Optional<Obstacle> tooLittle(PodState pod, NodeState node) {
        Map<String, Long> requests = requestsOn(pod, node);
        FreeRoom free = neighbours.roomAfterNominated(pod, node);
        return free.lacking(requests)
                .filter(_ -> isKnown(node))
                .map(resource -> tooLittle(free, resource, requests.getOrDefault(resource, 0L)));
    }

    /** kube-scheduler leaves a device that a node does not list to dynamic resource allocation. */
    private Map<String, Long> requestsOn(PodState pod, NodeState node) {
        Map<String, Long> requests = pod.needs().requests();
        if (node.allocatable().keySet().containsAll(requests.keySet())) {
            return requests;
        }
        Map<String, Long> counted = new HashMap<>(requests);
        counted.keySet()
                .removeIf(resource ->
                        !node.allocatable().containsKey(resource)
                                && NodeSize.isDevice(view, pod, resource));
        return counted;
    }

    /**
     * Returns a StorageClass whose capacity on a node is enough for each new volume, but not for
     * their sum. Only a thin pool then takes them all.
     */
    public Optional<String> overbooked(PodState pod, NodeState node) {
        return pod.claims().isEmpty() ? Optional.empty() : of(pod).volumes.overbooked(node);
    }

    /** Returns the fit for a view with other nodes or storage. It shares the pods with this fit. */
    public NodeFit withNodesOf(ClusterView changed) {
        return new NodeFit(changed, neighbours);
    }

    private static Obstacle tooLittle(FreeRoom free, String resource, long request) {
        long all = free.allocatable(resource);
        boolean full = all >= request;
        return new Obstacle(
                full ? Kind.Full : Kind.TooSmall,
                resource,
                Optional.of(PodResources.text(resource, request)),
                Optional.of(
                        PodResources.text(resource, full ? Math.max(0, free.left(resource)) : all)),
                Optional.empty());
    }

    /** Whether a node is Ready, schedulable, and has no taint that the pod does not tolerate. */
    public static boolean isOpenTo(PodState pod, NodeState node) {
        return node.ready()
                && (node.schedulable() || passesCordon(pod, node))
                && pod.constraints().toleratesTaintsOf(node);
    }

    /**
     * Whether a node has the resources that a pod requests. A node without {@code allocatable} has.
     */
    public boolean hasRoom(PodState pod, NodeState node) {
        return !isKnown(node)
                || neighbours.roomFor(pod, node).lacking(requestsOn(pod, node)).isEmpty();
    }

    /** Returns what chooses the pods to preempt, among those that are placed now. */
    public Victims victims() {
        return victims;
    }

    /** Whether host ports, pod affinities and volume limits let a drained pod move to a node. */
    public boolean isApart(PodState pod, NodeState node) {
        PodFit fit = of(pod);
        return fit.clash(node).isEmpty()
                && (fit.affinities.leavesWithPartner() || fit.affinities.isNear(node));
    }

    FreeRoom roomFor(PodState pod, NodeState node) {
        return neighbours.roomFor(pod, node);
    }

    /** Whether a host port or a required anti-affinity keeps a pod from a node. */
    boolean conflicts(PodState pod, NodeState node) {
        return of(pod).conflict(node).isPresent();
    }

    /** Whether the pod could start on the node now, without any preemption. */
    public boolean fits(PodState pod, NodeState node) {
        return admits(view, pod, node)
                && of(pod).obstacle(node).isEmpty()
                && (!isKnown(node)
                        || neighbours
                                .roomAfterNominated(pod, node)
                                .lacking(requestsOn(pod, node))
                                .isEmpty());
    }

    /**
     * Whether a pod can start on a node while all other pods stay. This always checks its spread
     * constraints, which {@link #fits} skips while several pods move at once.
     */
    public boolean takes(PodState pod, NodeState node) {
        return fits(pod, node) && !skews(pod, node);
    }

    /** Whether a pod on a node would break its own spread constraints, while all others stay. */
    public boolean skews(PodState pod, NodeState node) {
        return of(pod).skews(node);
    }

    /** How much is left on the node, to choose between equals; more is better. */
    public double left(NodeState node) {
        return new FreeRoom(node, resource -> neighbours.used(node, resource)).share();
    }

    /** Counts the pod as on no node from here on. */
    public void remove(PodState pod) {
        lastPodFit = null;
        neighbours.put(pod, Optional.empty());
    }

    /** Counts the pod as placed on the node from here on. */
    public void take(PodState pod, NodeState node) {
        lastPodFit = null;
        neighbours.put(pod, Optional.of(new PlacedPod(pod, node)));
    }
}
