package dev.holdfast.fit;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pods on each node during a simulation: the bound pods of a view, and an overlay of the pods
 * that the simulation has moved or removed. A question about a pod never counts that pod itself.
 * For one thread.
 */
final class Neighbours {
    private final ClusterView view;
    private final NodeFit.Requested requested;

    /**
     * The overlay: by namespace and name, each moved pod with its new node, or empty for a removed
     * pod.
     */
    private final Map<String, Map<String, Optional<PlacedPod>>> overlay = new HashMap<>();

    /**
     * The moved pods that have a required anti-affinity, by the namespace that it selects and by
     * pod key.
     */
    private final Map<String, Map<String, PlacedPod>> keepingAway = new HashMap<>();

    private final Map<String, Map<String, Long>> requestChanges = new HashMap<>();

    /** The moved pods, by their new node and by pod key. */
    private final Map<String, Map<String, PlacedPod>> arrived = new HashMap<>();

    /** The pending pods by their nominated node. It is filled on first use. */
    private @Nullable Map<String, List<PodState>> nominated;

    Neighbours(ClusterView view, NodeFit.Requested requested) {
        this.view = view;
        this.requested = requested;
    }

    /** Returns the bound pods of the view, without the overlay. */
    Neighbours unchanged() {
        return new Neighbours(view, requested);
    }

    /** Fills the overlay so that the pods of one namespace are where another view has them. */
    void follow(ClusterView other, String namespace) {
        Set<String> names = view.podsChangedIn(other, namespace);
        if (!view.sharesNodesWith(other)) {
            Stream.concat(view.nodes().stream(), other.nodes().stream())
                    .map(NodeState::name)
                    .filter(node -> !Objects.equals(view.node(node), other.node(node)))
                    .flatMap(node -> other.podsOn(node).stream())
                    .filter(pod -> pod.namespace().equals(namespace))
                    .forEach(pod -> names.add(pod.name()));
        }
        for (String name : names) {
            @Nullable PodState pod = other.pod(namespace, name);
            if (pod == null) {
                put(Objects.requireNonNull(view.pod(namespace, name)), Optional.empty());
            } else if (!PlacedPod.of(other, pod).equals(find(pod))) {
                put(pod, PlacedPod.of(other, pod));
            }
        }
    }

    /** Moves a pod to a node, or removes it. */
    void put(PodState pod, Optional<PlacedPod> place) {
        find(pod).ifPresent(it -> count(it, -1));
        place.ifPresent(it -> count(it, 1));
        overlay.computeIfAbsent(pod.namespace(), _ -> new HashMap<>()).put(pod.name(), place);
    }

    private void count(PlacedPod placed, int sign) {
        PodState pod = placed.pod();
        arrived.computeIfAbsent(placed.node().name(), _ -> new HashMap<>())
                .compute(pod.key(), (_, _) -> sign > 0 ? placed : null);
        Map<String, Long> sum =
                requestChanges.computeIfAbsent(placed.node().name(), _ -> new HashMap<>());
        pod.needs()
                .requests()
                .forEach((resource, amount) -> sum.merge(resource, sign * amount, Long::sum));
        for (PodNeeds.AffinityTerm term : pod.needs().antiAffinity()) {
            for (String namespace : term.namespacesFor(pod.namespace())) {
                keepingAway
                        .computeIfAbsent(namespace, _ -> new HashMap<>())
                        .compute(pod.key(), (_, _) -> sign > 0 ? placed : null);
            }
        }
    }

    private Map<String, Optional<PlacedPod>> overlayIn(String namespace) {
        return overlay.getOrDefault(namespace, Map.of());
    }

    private Optional<PlacedPod> find(PodState pod) {
        return overlayIn(pod.namespace())
                .getOrDefault(
                        pod.name(),
                        Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                                .flatMap(bound -> PlacedPod.of(view, bound)));
    }

    boolean isOn(PodState pod, NodeState node) {
        return find(pod).filter(placed -> placed.node().name().equals(node.name())).isPresent();
    }

    /** What all pods on a node ask for. */
    long used(NodeState node, String resource) {
        return requested.on(node.name(), resource)
                + requestChanges.getOrDefault(node.name(), Map.of()).getOrDefault(resource, 0L);
    }

    /** Returns the resources that the other pods on a node leave to a pod. */
    FreeRoom roomFor(PodState pod, NodeState node) {
        Map<String, Long> own =
                find(pod)
                        .filter(placed -> placed.node().name().equals(node.name()))
                        .map(placed -> placed.pod().needs().requests())
                        .orElse(Map.of());
        return new FreeRoom(
                node, resource -> used(node, resource) - own.getOrDefault(resource, 0L));
    }

    /**
     * Returns a pod's room after the nominated pods of its priority or a higher one, as in <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/runtime/framework.go">addNominatedPods</a>.
     */
    FreeRoom roomAfterNominated(PodState pod, NodeState node) {
        if (nominated == null) {
            nominated =
                    view.namespacesWithPendingPods().stream()
                            .flatMap(namespace -> view.pendingPods(namespace).stream())
                            .filter(other -> other.reservedNode().isPresent())
                            .collect(
                                    Collectors.groupingBy(
                                            other -> other.reservedNode().orElseThrow()));
        }
        FreeRoom free = roomFor(pod, node);
        List<PodState> waiting = nominated.getOrDefault(node.name(), List.of());
        return waiting.isEmpty()
                ? free
                : new FreeRoom(
                        node,
                        resource ->
                                free.allocatable(resource)
                                        - free.left(resource)
                                        + waiting.stream()
                                                .filter(other -> comesBefore(other, pod))
                                                .mapToLong(other ->
                                                        other.needs()
                                                                .requests()
                                                                .getOrDefault(resource, 0L))
                                                .sum());
    }

    private boolean comesBefore(PodState waiting, PodState pod) {
        return !waiting.key().equals(pod.key())
                && !overlayIn(waiting.namespace()).containsKey(waiting.name())
                && waiting.needs().priority().value() >= pod.needs().priority().value();
    }

    /** Whether a pod counts as on a node. */
    boolean isPlaced(PodState pod) {
        return find(pod).isPresent();
    }

    /** The other pods on a node. */
    List<PlacedPod> on(NodeState node, PodState pod) {
        return others(
                pod,
                view.podsOn(node.name()),
                arrived.getOrDefault(node.name(), Map.of()).values().stream());
    }

    /** The other pods that were put on a node. */
    List<PlacedPod> arrived(PodState pod) {
        return others(
                pod, List.of(), arrived.values().stream().flatMap(pods -> pods.values().stream()));
    }

    /** The other pods of a namespace that a selector may select. */
    List<PlacedPod> in(String namespace, LabelSelector selector, PodState pod) {
        return namespace.equals(PodNeeds.AffinityTerm.ANY_NAMESPACE)
                ? Stream.concat(view.namespaces().stream(), overlay.keySet().stream())
                        .distinct()
                        .flatMap(each -> in(each, selector, pod).stream())
                        .toList()
                : others(pod, view.pods(namespace, selector), placedIn(namespace));
    }

    /** The other pods whose required podAntiAffinity may be about this one. */
    List<PlacedPod> keepingAway(PodState pod) {
        return others(
                pod,
                view.keepingAway(pod.namespace()),
                Stream.of(pod.namespace(), PodNeeds.AffinityTerm.ANY_NAMESPACE)
                        .flatMap(namespace ->
                                keepingAway.getOrDefault(namespace, Map.of()).values().stream()));
    }

    private Stream<PlacedPod> placedIn(String namespace) {
        return overlayIn(namespace).values().stream().flatMap(Optional::stream);
    }

    /**
     * Joins the view's pods that have not moved with pods of the overlay, and leaves out the pod
     * itself.
     */
    private List<PlacedPod> others(
            PodState pod, List<PodState> ofView, Stream<PlacedPod> ofChanged) {
        return Stream.concat(
                        ofView.stream()
                                .filter(other ->
                                        !overlayIn(other.namespace()).containsKey(other.name()))
                                .flatMap(other -> PlacedPod.of(view, other).stream()),
                        ofChanged)
                .filter(other ->
                        !other.pod().name().equals(pod.name())
                                || !other.pod().namespace().equals(pod.namespace()))
                .toList();
    }
}
