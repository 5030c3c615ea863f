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
 * Checks the required pod affinity and anti-affinity of one pod, and the anti-affinity of other
 * pods against it, as <a
 * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go">InterPodAffinity</a>
 * does. A topology domain is a node label with its value.
 */
final class PodAffinities {
    private final ClusterView view;
    private final Neighbours neighbours;
    private final PodState pod;

    /** The domains that an anti-affinity forbids, each with the key of a pod that causes this. */
    private final Map<Map.Entry<String, String>, String> forbiddenDomains = new HashMap<>();

    /** The domains with a pod that matches all affinity terms of this pod. */
    private final Set<Map.Entry<String, String>> requiredDomains = new HashSet<>();

    private final Set<String> unchecked = new TreeSet<>();
    private boolean leavesWithPartner;

    PodAffinities(ClusterView view, Neighbours neighbours, PodState pod) {
        this.view = view;
        this.neighbours = neighbours;
        this.pod = pod;
        findForbiddenDomains();
        if (!pod.needs().affinity().isEmpty()) {
            findRequiredDomains();
        }
    }

    /**
     * Only a command lists all namespaces. The service watches some, and its caller may not see the
     * others.
     */
    private boolean seesOtherNamespaces() {
        return view.listed().has(ListedFact.Listing.class);
    }

    private void findForbiddenDomains() {
        for (PodNeeds.AffinityTerm term : pod.needs().antiAffinity()) {
            if (term.namespaceSelector().isPresent() && !seesOtherNamespaces()) {
                unchecked.add(PodNeeds.APART);
            } else {
                candidates(term)
                        .filter(other -> matches(term, pod, other.pod(), PodNeeds.APART))
                        .forEach(other -> forbid(term, other));
            }
        }
        for (PlacedPod other : neighbours.keepingAway(pod)) {
            for (PodNeeds.AffinityTerm term : other.pod().needs().antiAffinity()) {
                if (matches(term, other.pod(), pod, "the required podAntiAffinity of other pods")) {
                    forbid(term, other);
                }
            }
        }
    }

    private void findRequiredDomains() {
        List<PodNeeds.AffinityTerm> terms = pod.needs().affinity();
        if (!seesOtherNamespaces()
                && !terms.stream()
                        .allMatch(term ->
                                term.namespacesFor(pod.namespace())
                                        .equals(List.of(pod.namespace())))) {
            unchecked.add(PodNeeds.NEAR);
            return;
        }
        for (PlacedPod other :
                candidates(terms.getFirst()).filter(it -> matchesAffinity(it.pod())).toList()) {
            terms.forEach(term -> domain(term, other.node()).ifPresent(requiredDomains::add));
            leavesWithPartner |= !other.pod().belongsToNode() && pod.isOn(other.node().name());
        }
        // A matching pod that the simulation has not placed yet may get any node.
        if (!matchesAffinity(pod)
                && view.namespacesWithPendingPods().stream()
                        .flatMap(namespace -> view.pendingPods(namespace).stream())
                        .anyMatch(other ->
                                other.created() == 0
                                        && matchesAffinity(other)
                                        && !neighbours.isPlaced(other))) {
            unchecked.add(PodNeeds.NEAR);
        }
    }

    private Stream<PlacedPod> candidates(PodNeeds.AffinityTerm term) {
        return term.namespacesFor(pod.namespace()).stream()
                .flatMap(namespace -> neighbours.in(namespace, term.selector(), pod).stream());
    }

    private boolean matchesAffinity(PodState other) {
        return pod.needs().affinity().stream()
                .allMatch(term -> matches(term, pod, other, PodNeeds.NEAR));
    }

    private boolean matches(
            PodNeeds.AffinityTerm term, PodState owner, PodState other, String rule) {
        Optional<Boolean> matches = term.matches(view, owner.namespace(), other);
        if (matches.isEmpty()) {
            unchecked.add(rule);
        }
        return matches.orElse(false);
    }

    private void forbid(PodNeeds.AffinityTerm term, PlacedPod other) {
        domain(term, other.node())
                .ifPresent(label ->
                        forbiddenDomains.merge(
                                label,
                                other.pod().key(),
                                BinaryOperator.minBy(Comparator.naturalOrder())));
    }

    private static Optional<Map.Entry<String, String>> domain(
            PodNeeds.AffinityTerm term, NodeState node) {
        return Optional.ofNullable(node.labels().get(term.topologyKey()))
                .map(value -> Map.entry(term.topologyKey(), value));
    }

    /** The key of a pod that this one must keep apart from, in one of the node's domains. */
    Optional<String> inTheWay(NodeState node) {
        return forbiddenDomains.isEmpty()
                ? Optional.empty()
                : node.labels().entrySet().stream()
                        .map(forbiddenDomains::get)
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder());
    }

    /**
     * Whether the pod's affinity allows a node. A pod that matches its own terms may be the first
     * anywhere.
     */
    boolean isNear(NodeState node) {
        if (pod.needs().affinity().isEmpty()) {
            return true;
        }
        boolean anywhere =
                (requiredDomains.isEmpty() && matchesAffinity(pod))
                        || unchecked.contains(PodNeeds.NEAR);
        return pod.needs().affinity().stream()
                .allMatch(term ->
                        domain(term, node)
                                .filter(label -> anywhere || requiredDomains.contains(label))
                                .isPresent());
    }

    /** Whether a drain of its node also moves a pod that it must be near. */
    boolean leavesWithPartner() {
        return leavesWithPartner;
    }

    /** Returns the rules that could not be checked with this view. They exclude no node. */
    Set<String> unchecked() {
        return unchecked;
    }
}
