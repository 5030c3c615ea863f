package dev.holdfast.whatif;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.fit.Successor;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What may happen to a cluster. Each change gives a new view and leaves the old one as it is. */
public final class WhatIf {

    private WhatIf() {}

    /** The nodes that pass a test, sorted by name. */
    private static List<NodeState> nodes(ClusterView view, Predicate<NodeState> test) {
        List<NodeState> found = new ArrayList<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null && test.test(node)) {
                found.add(node);
            }
        }
        found.sort(Comparator.comparing(NodeState::name));
        return found;
    }

    /**
     * The nodes of one failure domain, sorted by name, and then those that may be in any.
     *
     * @param domain {@code node}, {@code zone}, a domain of any policy, or the key of a label
     */
    public static List<NodeState> nodesOf(ClusterView view, String domain, String value) {
        List<NodeState> labelled = knownNodesOf(view, domain, value);
        if (!labelled.isEmpty() && !domain.equals(Domain.NODE_NAME)) {
            Domain known = domain(view, domain);
            labelled.addAll(nodes(view, node -> Topology.valueOf(known, node) == null));
        }
        return labelled;
    }

    /** Returns the nodes whose name or label puts them into a failure domain, sorted by name. */
    public static List<NodeState> knownNodesOf(ClusterView view, String domain, String value) {
        if (domain.equals(Domain.NODE_NAME)) {
            return nodes(view, node -> node.name().equals(value));
        }
        Domain known = domain(view, domain);
        return nodes(view, node -> value.equals(Topology.valueOf(known, node)));
    }

    /** The values that a failure domain has, sorted. */
    public static Set<String> valuesOf(ClusterView view, String domain) {
        Domain known = domain(view, domain);
        Set<String> values = new TreeSet<>();
        for (NodeState node : nodes(view, _ -> true)) {
            @Nullable String value =
                    domain.equals(Domain.NODE_NAME) ? node.name() : Topology.valueOf(known, node);
            if (value != null) {
                values.add(value);
            }
        }
        return values;
    }

    private static Domain domain(ClusterView view, String name) {
        List<Domain> known = new ArrayList<>();
        view.forEachPolicy(members -> {
            DataPlacementPolicy policy = members.policy();
            policy.spec().domains().stream()
                    .filter(domain -> domain.name().equals(name))
                    .forEach(known::add);
        });
        if (name.equals(Domain.ZONE.name())) {
            known.add(Domain.ZONE);
        }
        return known.stream()
                .min(Comparator.comparing(Domain::key))
                // Where no node has the label, none is a value of its own.
                .map(domain ->
                        nodes(view, node -> Topology.hasLabel(domain, node)).isEmpty()
                                ? new Domain(name, domain.key(), Domain.OnMissing.Deny)
                                : domain)
                .orElse(new Domain(name, name, Domain.OnMissing.Deny));
    }

    /** With dead nodes. Their pods are still bound to them, as Kubernetes has it. */
    public static ClusterView lost(ClusterView view, Collection<NodeState> nodes) {
        return view.applyEach(nodes, node -> new Change.NodePut(node.lostInSimulation()));
    }

    /** With drained nodes: cordoned, and what a drain evicts waits for another node. */
    public static ClusterView drained(ClusterView view, Collection<NodeState> nodes) {
        ClusterView after = view.applyEach(nodes, node -> new Change.NodePut(node.cordoned()));
        return after.applyEach(
                leaving(view, nodes), pod -> new Change.PodPut(Successor.of(view, pod)));
    }

    /** The pods on these nodes that need another one when the nodes go, sorted by key. */
    public static List<PodState> leaving(ClusterView view, Collection<NodeState> nodes) {
        return running(view, nodes).stream().filter(WhatIf::moves).toList();
    }

    /** The pods on these nodes that have not finished, sorted by key. */
    public static List<PodState> running(ClusterView view, Collection<NodeState> nodes) {
        return nodes.stream()
                .map(NodeState::name)
                .distinct()
                .flatMap(node -> view.podsOn(node).stream())
                .filter(pod -> !pod.finished())
                .sorted(Comparator.comparing(PodState::key))
                .toList();
    }

    /** Whether a pod needs another node when its own is drained or lost. */
    public static boolean moves(PodState pod) {
        return !DrainedPods.staysOnNode(pod);
    }

    /** The node after {@code kubectl uncordon}. */
    public static NodeState uncordoned(NodeState node) {
        return uncordoned(
                node,
                node.taints().stream()
                        .filter(taint -> !taint.key().equals(NodeState.Taint.UNSCHEDULABLE))
                        .toList());
    }

    /** Returns a node that is schedulable, with only these taints. */
    public static NodeState uncordoned(NodeState node, List<NodeState.Taint> taints) {
        return new NodeState(
                        node.name(),
                        node.labels(),
                        node.ready(),
                        node.notReadySince(),
                        true,
                        taints,
                        node.allocatable(),
                        node.storageDown())
                .with(node.missing())
                .withoutDisksOf(node.withoutCopies())
                .createdAt(node.created());
    }

    /**
     * With another number of replicas of a StatefulSet: new pods wait for a node, with their
     * claims; those beyond the number are gone with theirs.
     */
    public static ClusterView scaled(ClusterView view, StatefulSetState statefulSet, int replicas) {
        ClusterView after =
                ScaleDown.without(
                        view,
                        statefulSet,
                        replicas,
                        ScaleDown.leaving(view, statefulSet, replicas));
        for (int i = 0; i < replicas; i++) {
            PodState pod = statefulSet.pod(i);
            if (view.pod(pod.namespace(), pod.name()) == null) {
                after = after.applyAll(made(after, statefulSet, pod));
            }
        }
        return after;
    }

    /** What a StatefulSet makes with a new pod: claims that are not there yet, and the pod. */
    public static List<Change> made(ClusterView view, StatefulSetState statefulSet, PodState pod) {
        List<Change> changes = new ArrayList<>();
        for (ClaimState claim : statefulSet.claimsOf(pod)) {
            if (view.claim(claim.namespace(), claim.name()) == null) {
                changes.add(new Change.ClaimPut(withClass(view, claim)));
            }
        }
        changes.add(new Change.PodPut(pod));
        return changes;
    }

    /** After an object was applied. A claim that is there keeps its volume. */
    public static ClusterView applied(ClusterView view, Change change) {
        if (change instanceof Change.ClaimPut(ClaimState claim) && claim.volume().isEmpty()) {
            @Nullable ClaimState there = view.claim(claim.namespace(), claim.name());
            return there != null && there.hasPlace()
                    ? view
                    : view.apply(new Change.ClaimPut(withClass(view, claim)));
        }
        return view.apply(change);
    }

    /** The API server gives a claim without a StorageClass the default one. */
    private static ClaimState withClass(ClusterView view, ClaimState claim) {
        List<StorageClassState> byDefault = StorageClassState.defaultsIn(view);
        return claim.storageClass().isPresent()
                        || claim.request().withoutClass()
                        || byDefault.size() != 1
                ? claim
                : claim.madeAs(claim.name(), Optional.of(byDefault.getFirst().name()));
    }

    /** Whether a pod is bound to a node that is not Ready. */
    public static boolean isOnDownNode(ClusterView view, PodState pod) {
        return pod.node().map(name -> view.node(name)).filter(node -> !node.ready()).isPresent();
    }
}
