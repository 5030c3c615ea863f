package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The required podAffinity and podAntiAffinity that concern one pod (kube-scheduler, filter of
 * InterPodAffinity).
 */
final class PodAffinities {
    private final ClusterView view;
    private final Neighbours neighbours;
    private final PodState pod;

    /** The node labels that are closed to the pod, each with who closes it. */
    private final Map<Map.Entry<String, String>, String> closed = new HashMap<>();

    /** The node labels of the pods that match all terms of its podAffinity. */
    private final Set<Map.Entry<String, String>> open = new HashSet<>();

    private final Set<String> unchecked = new TreeSet<>();
    private boolean leavesWithPartner;

    PodAffinities(ClusterView view, Neighbours neighbours, PodState pod) {
        this.view = view;
        this.neighbours = neighbours;
        this.pod = pod;
        findClosed();
        if (!pod.needs().near().isEmpty()) {
            findOpen();
        }
    }

    /** An instance may lack other namespaces, and who asks it may not be allowed to see them. */
    private boolean seesOtherNamespaces() {
        return view.listed().has(ListedFact.Listing.class);
    }

    private void findClosed() {
        for (PodNeeds.Apart term : pod.needs().apart()) {
            if (term.namespaceSelector().isPresent() && !seesOtherNamespaces()) {
                unchecked.add(PodNeeds.APART);
            } else {
                candidates(term)
                        .filter(other -> matches(term, pod, other.pod(), PodNeeds.APART))
                        .forEach(other -> close(term, other));
            }
        }
        for (PlacedPod other : neighbours.keepingAway(pod)) {
            for (PodNeeds.Apart term : other.pod().needs().apart()) {
                if (matches(term, other.pod(), pod, "the required podAntiAffinity of other pods")) {
                    close(term, other);
                }
            }
        }
    }

    private void findOpen() {
        List<PodNeeds.Apart> terms = pod.needs().near();
        if (!seesOtherNamespaces()
                && !terms.stream()
                        .allMatch(term ->
                                term.namespacesFor(pod.namespace())
                                        .equals(List.of(pod.namespace())))) {
            unchecked.add(PodNeeds.NEAR);
            return;
        }
        for (PlacedPod other :
                candidates(terms.getFirst()).filter(it -> isPartner(it.pod())).toList()) {
            terms.forEach(term -> domain(term, other.node()).ifPresent(open::add));
            leavesWithPartner |=
                    !other.pod().belongsToNode()
                            && pod.node().equals(Optional.of(other.node().name()));
        }
        // A partner that is only supposed to wait will get a node, and nobody knows which.
        if (!isPartner(pod)
                && view.namespacesWithPendingPods().stream()
                        .flatMap(namespace -> view.pendingPods(namespace).stream())
                        .anyMatch(other ->
                                other.created() == 0
                                        && isPartner(other)
                                        && !neighbours.isPlaced(other))) {
            unchecked.add(PodNeeds.NEAR);
        }
    }

    private Stream<PlacedPod> candidates(PodNeeds.Apart term) {
        return term.namespacesFor(pod.namespace()).stream()
                .flatMap(namespace -> neighbours.in(namespace, term.selector(), pod).stream());
    }

    private boolean isPartner(PodState other) {
        return pod.needs().near().stream()
                .allMatch(term -> matches(term, pod, other, PodNeeds.NEAR));
    }

    private boolean matches(PodNeeds.Apart term, PodState owner, PodState other, String rule) {
        Optional<Boolean> matches = term.matches(view, owner.namespace(), other);
        if (matches.isEmpty()) {
            unchecked.add(rule);
        }
        return matches.orElse(false);
    }

    private void close(PodNeeds.Apart term, PlacedPod other) {
        domain(term, other.node())
                .ifPresent(label ->
                        closed.merge(
                                label,
                                other.pod().key(),
                                BinaryOperator.minBy(Comparator.naturalOrder())));
    }

    private static Optional<Map.Entry<String, String>> domain(PodNeeds.Apart term, NodeState node) {
        return Optional.ofNullable(node.labels().get(term.topologyKey()))
                .map(value -> Map.entry(term.topologyKey(), value));
    }

    /** The key of a pod that this one must keep apart from, in one of the node's domains. */
    Optional<String> inTheWay(NodeState node) {
        return closed.isEmpty()
                ? Optional.empty()
                : node.labels().entrySet().stream()
                        .map(closed::get)
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder());
    }

    /**
     * Whether its podAffinity allows a node. The first of pods that ask for each other may go to
     * any.
     */
    boolean isNear(NodeState node) {
        if (pod.needs().near().isEmpty()) {
            return true;
        }
        boolean anywhere = (open.isEmpty() && isPartner(pod)) || unchecked.contains(PodNeeds.NEAR);
        return pod.needs().near().stream()
                .allMatch(term ->
                        domain(term, node)
                                .filter(label -> anywhere || open.contains(label))
                                .isPresent());
    }

    /** Whether a drain of its node also moves a pod that it must be near. */
    boolean leavesWithPartner() {
        return leavesWithPartner;
    }

    /** The rules that the view cannot tell. They exclude no node. */
    Set<String> unchecked() {
        return unchecked;
    }
}
