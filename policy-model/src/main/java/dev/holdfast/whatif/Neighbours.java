package dev.holdfast.whatif;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.BoundPods.Placed;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pods on the nodes: those that are bound, with some changes. They take room, and they keep
 * others away by required podAntiAffinity (kube-scheduler, plug-in InterPodAffinity). A pod is
 * never in its own way. For one thread.
 */
final class Neighbours {
    private final BoundPods bound;

    /** By their keys, the pods that are not as they are bound: on another node, or on none. */
    private final Map<String, Optional<Placed>> changed = new HashMap<>();

    /** Those of them that are on a node and have a required podAntiAffinity. */
    private final Map<String, Placed> changedWithTerms = new HashMap<>();

    private final Map<String, Map<String, Long>> usedMore = new HashMap<>();
    private @Nullable PodState asked;

    /** The node labels that are closed to the pod that was asked about, each with who closes it. */
    private Map<Map.Entry<String, String>, String> closed = Map.of();

    private @Nullable PodState spreading;

    /** The nodes that the spread constraints of that pod allow. */
    private Set<String> even = Set.of();

    Neighbours(BoundPods bound) {
        this.bound = bound;
    }

    /** Counts a pod there, or nowhere, from here on. */
    void put(PodState pod, Optional<Placed> place) {
        find(pod).ifPresent(before -> before.addTo(usedMore, -1));
        place.ifPresent(after -> after.addTo(usedMore, 1));
        changed.put(pod.key(), place);
        changedWithTerms.remove(pod.key());
        place.filter(after -> !after.pod().needs().apart().isEmpty())
                .ifPresent(after -> changedWithTerms.put(pod.key(), after));
        asked = null;
        spreading = null;
    }

    private Optional<Placed> find(PodState pod) {
        return changed.getOrDefault(pod.key(), bound.find(pod));
    }

    /** What all pods on a node ask for. */
    long used(NodeState node, String resource) {
        return bound.used(node.name(), resource)
                + usedMore.getOrDefault(node.name(), Map.of()).getOrDefault(resource, 0L);
    }

    /** The same without one pod. */
    long usedByOthers(PodState pod, NodeState node, String resource) {
        long own =
                find(pod)
                        .filter(placed -> placed.node().name().equals(node.name()))
                        .map(placed -> placed.pod().needs().requests().getOrDefault(resource, 0L))
                        .orElse(0L);
        return used(node, resource) - own;
    }

    /** The key of a pod that this one must keep apart from, in one of the node's domains. */
    Optional<String> inTheWay(PodState pod, NodeState node) {
        if (!pod.equals(asked)) {
            closed = closedTo(pod);
            asked = pod;
        }
        if (closed.isEmpty()) {
            return Optional.empty();
        }
        return node.labels().entrySet().stream()
                .map(closed::get)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }

    /** Whether the pod would break one of its topologySpreadConstraints on a node of the view. */
    boolean skews(ClusterView view, PodState pod, NodeState node) {
        if (!pod.equals(spreading)) {
            even = Skew.allowed(pod, WhatIf.nodes(view), others(pod, bound.in(pod.namespace())));
            spreading = pod;
        }
        return !even.contains(node.name());
    }

    private Map<Map.Entry<String, String>, String> closedTo(PodState pod) {
        Map<Map.Entry<String, String>, String> labels = new HashMap<>();
        for (PodNeeds.Apart term : pod.needs().apart()) {
            List<String> namespaces =
                    term.namespaces().isEmpty() ? List.of(pod.namespace()) : term.namespaces();
            for (Placed other : others(pod, namespaces.stream().flatMap(bound::in))) {
                if (term.matches(pod.namespace(), other.pod())) {
                    close(term, other, labels);
                }
            }
        }
        for (Placed other : others(pod, bound.withTerms(), changedWithTerms.values().stream())) {
            for (PodNeeds.Apart term : other.pod().needs().apart()) {
                if (term.matches(other.pod().namespace(), pod)) {
                    close(term, other, labels);
                }
            }
        }
        return labels;
    }

    /** Some of the bound pods and all that have changed, without the pod itself. */
    private List<Placed> others(PodState pod, Stream<Placed> some) {
        return others(pod, some, changed.values().stream().flatMap(Optional::stream));
    }

    private List<Placed> others(PodState pod, Stream<Placed> some, Stream<Placed> ofChanged) {
        String own = pod.key();
        return Stream.concat(
                        some.filter(placed -> !changed.containsKey(placed.pod().key())), ofChanged)
                .filter(placed -> !placed.pod().key().equals(own))
                .toList();
    }

    private static void close(
            PodNeeds.Apart term, Placed other, Map<Map.Entry<String, String>, String> labels) {
        @Nullable String value = other.node().labels().get(term.topologyKey());
        if (value != null) {
            labels.merge(
                    Map.entry(term.topologyKey(), value),
                    other.pod().key(),
                    BinaryOperator.minBy(Comparator.naturalOrder()));
        }
    }
}
