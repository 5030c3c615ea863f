package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.EmptiestNodes;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.Successor;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says what becomes of pods that stop: it plays their controllers, and kube-scheduler with
 * Holdfast's extender. Drains, waves, plans and moves all ask here, so they name the same {@link
 * PodOutcome}. A caller chooses only which nodes and pods go, and what an outcome means to it.
 *
 * <p>It changes its own copy of the view, and is for one thread. To place a member looks at every
 * node, so the service asks its bounded parts, {@link NextNodes} and {@link ListedNodes}.
 */
public final class Simulation {
    /**
     * The order in which pods are placed. kube-scheduler takes the higher priority first, and the
     * rest is not known.
     */
    public static final Comparator<PodState> ORDER =
            Comparator.comparingInt((PodState pod) -> pod.needs().priority().value())
                    .reversed()
                    .thenComparing(PodState::namespace)
                    .thenComparing(pod -> pod.owner().map(PodState.Owner::name).orElse(""))
                    .thenComparing(pod -> pod.ordinal().orElse(0))
                    .thenComparing(PodState::name);

    private final ClusterView start;
    private final Surroundings surroundings;
    private final Instant now;
    private final Set<String> cordoned = new HashSet<>();

    /** The evicted pods as they ran, by their keys. */
    private final Map<String, PodState> evicted = new HashMap<>();

    /** The evicted pods that {@link #placeInPassing} has not placed yet, in their order. */
    private final Deque<PodState> passing = new ArrayDeque<>();

    private final SortedMap<String, PodOutcome> outcomes = new TreeMap<>();
    private ClusterView view;
    private NodeFit room;

    /**
     * What decides about a pod besides the view.
     *
     * @param getsNewNode tests whether an autoscaler would add a node like that of a running pod
     */
    public record Surroundings(DisruptionBudgets budgets, Predicate<PodState> getsNewNode) {
        /** Those of a cluster without budgets and without an autoscaler. */
        public static final Surroundings NONE =
                new Surroundings(DisruptionBudgets.NONE, _ -> false);
    }

    public Simulation(ClusterView view, Surroundings surroundings, Instant now) {
        this(view, new NodeFit(view), surroundings, now);
    }

    /**
     * Starts with the room of a view, which the caller may have counted otherwise. Only {@link
     * #place} and its parts change it.
     */
    public Simulation(ClusterView view, NodeFit room, Surroundings surroundings, Instant now) {
        this.start = view;
        this.view = view;
        this.room = room;
        this.surroundings = surroundings;
        this.now = now;
    }

    /**
     * Drains some nodes together, and returns what becomes of each evicted pod, by {@code
     * namespace/name}.
     */
    public static SortedMap<String, PodOutcome> ofDrain(
            ClusterView view, List<NodeState> nodes, Surroundings surroundings, Instant now) {
        Simulation drain = new Simulation(view, surroundings, now);
        List<PodState> leaving = WhatIf.leaving(view, nodes);
        Predicate<PodState> isMember = pod -> !view.policiesOf(pod).isEmpty();
        drain.cordon(nodes);
        drain.evict(leaving);
        drain.placeInPassing(leaving.stream().filter(isMember.negate()).toList());
        leaving.stream()
                .filter(isMember)
                .sorted(ORDER)
                .forEach(pod -> {
                    var _ = drain.place(pod);
                });
        return drain.outcomes();
    }

    /**
     * Whether a drained pod starts elsewhere whatever becomes of the others, because more nodes
     * take it than they can fill. In a large cluster that spares most drains a look at every node.
     */
    public static boolean surelyStarts(
            ClusterView view, PodState pod, List<NodeState> drained, Instant now) {
        List<PodState> others =
                WhatIf.leaving(view, drained).stream()
                        .filter(other -> !other.key().equals(pod.key()))
                        .toList();
        // The place of another member changes what their policy allows.
        if (others.stream()
                        .anyMatch(other ->
                                !Collections.disjoint(view.policiesOf(other), view.policiesOf(pod)))
                || Recreation.of(view, pod) != Recreation.AT_ONCE
                || Successors.dependsOnOtherPods(pod)
                || !VolumeInUse.of(view, pod).isEmpty()
                || StartTrouble.of(view, pod, now).isPresent()) {
            return false;
        }
        NodeFit room = new NodeFit(view);
        NextNodes next = NextNodes.after(view, pod, now);
        Set<String> closed = drained.stream().map(NodeState::name).collect(Collectors.toSet());
        return next.allowed()
                .filter(node ->
                        !closed.contains(node.name())
                                && room.takes(next.pod(), node)
                                && !UsableNodes.lacksStorage(view, pod, node))
                .skip(others.size())
                .findAny()
                .isPresent();
    }

    /** Returns the cluster with the pods that {@link #place} has placed. */
    public ClusterView view() {
        return view;
    }

    /** Returns the room that all placed pods have left. */
    public NodeFit room() {
        return room;
    }

    /** Closes some nodes. No cause names them, since the user has chosen them. */
    public void cordon(Collection<NodeState> nodes) {
        nodes.forEach(node -> cordoned.add(node.name()));
        view =
                view.applyEach(
                        nodes,
                        node ->
                                new Change.NodePut(
                                        requireNonNull(view.node(node.name())).cordoned()));
        room = room.withNodesOf(view);
    }

    /** Stops some pods, so that each one's {@link Successor} waits for a node. */
    public void evict(Collection<PodState> pods) {
        for (PodState pod : pods) {
            evicted.put(pod.key(), pod);
            room.remove(pod);
        }
        view = view.applyEach(pods, pod -> new Change.PodPut(Successor.of(start, pod)));
        room = room.withNodesOf(view);
    }

    /**
     * Lets evicted pods about which Holdfast has no say take their room, each before the later pods
     * of its priority.
     */
    public void placeInPassing(List<PodState> pods) {
        // A ReplicaSet has replaced its terminating pods already.
        pods.stream()
                .filter(pod -> !pod.terminating() || pod.ordinal().isPresent())
                .sorted(ORDER)
                .forEach(passing::add);
    }

    /**
     * Places the passing pods of at least a priority. Only those that fit nowhere at once need the
     * whole search.
     */
    private void settle(int priority) {
        while (!passing.isEmpty() && passing.getFirst().needs().priority().value() >= priority) {
            int tier = passing.getFirst().needs().priority().value();
            List<PodState> next = new ArrayList<>();
            while (!passing.isEmpty() && passing.getFirst().needs().priority().value() == tier) {
                next.add(present(passing.removeFirst()));
            }
            Map<String, NodeState> hosts =
                    EmptiestNodes.place(
                            room,
                            next.stream().filter(pod -> recreation(pod).needsNode()).toList(),
                            view.nodes());
            for (PodState pod : next) {
                @Nullable NodeState host = hosts.get(pod.key());
                PodOutcome outcome =
                        host == null
                                ? ofSuccessor(pod, PodPlaces.of(view, room, pod, now))
                                : new PodOutcome.Starts(host);
                if (outcome instanceof PodOutcome.Preempts preempts) {
                    remove(preempts.victims());
                }
                outcome.host().ifPresent(node -> room.take(pod, node));
                outcomes.put(pod.key(), unlessOperatorIsAway(pod, outcome));
            }
        }
    }

    /** Returns the outcomes of all evicted pods that were placed, by {@code namespace/name}. */
    public SortedMap<String, PodOutcome> outcomes() {
        settle(Integer.MIN_VALUE);
        return outcomes;
    }

    /** Finds the outcome of a pod that waits for a node, and counts it from then on. */
    public PodOutcome place(PodState pod) {
        PodState waiting = present(pod);
        PodOutcome outcome = outcome(waiting, places(waiting));
        accept(waiting, outcome);
        return outcome;
    }

    /** Returns the verdicts on all nodes for a pod that is placed next. */
    public PodPlaces places(PodState pod) {
        settle(pod.needs().priority().value());
        return PodPlaces.of(view, room, pod, now);
    }

    /** Returns what would become of a pod that is placed next, and changes nothing. */
    public PodOutcome outcome(PodState pod, PodPlaces places) {
        return unlessOperatorIsAway(pod, ofSuccessor(pod, places));
    }

    /** Counts the outcome of a pod from now on. */
    public void accept(PodState pod, PodOutcome outcome) {
        if (outcome instanceof PodOutcome.Preempts preempts) {
            remove(preempts.victims());
        }
        outcome.host()
                .ifPresent(node -> {
                    room.take(pod, node);
                    view = view.apply(new Change.PodPut(pod.runningOn(node.name())));
                });
        if (evicted.containsKey(pod.key())) {
            outcomes.put(pod.key(), outcome);
        }
    }

    /** Lets a pod wait without the node that kube-scheduler has nominated for it. */
    public PodState withoutNomination(PodState pod) {
        PodState waiting = pod.reservedOn(Optional.empty());
        view = view.apply(new Change.PodPut(waiting));
        return waiting;
    }

    private void remove(List<PodState> victims) {
        victims.forEach(room::remove);
        view =
                view.applyEach(
                        victims, victim -> new Change.PodGone(victim.namespace(), victim.name()));
    }

    private PodState present(PodState pod) {
        return requireNonNull(view.pod(pod.namespace(), pod.name()), pod.key());
    }

    private Recreation recreation(PodState pod) {
        return evicted.containsKey(pod.key())
                ? Recreation.of(start, evicted.get(pod.key()))
                : Recreation.AT_ONCE;
    }

    /** An obstacle outlasts the operator's absence, so it is named first. */
    private PodOutcome unlessOperatorIsAway(PodState pod, PodOutcome outcome) {
        return recreation(pod) == Recreation.AT_ONCE || outcome instanceof PodOutcome.Pending
                ? outcome
                : new PodOutcome.NotRecreated(recreation(pod));
    }

    private PodOutcome ofSuccessor(PodState pod, PodPlaces places) {
        if (!recreation(pod).needsNode()) {
            return new PodOutcome.NotRecreated(recreation(pod));
        }
        Optional<PodState> old = Optional.ofNullable(evicted.get(pod.key()));
        WithoutNode without = new WithoutNode(view, room, pod, places);
        return places.likely()
                .<PodOutcome>map(PodOutcome.Starts::new)
                .or(() -> without.preemption(surroundings.budgets(), start))
                .map(placed -> old.map(ran -> ifItStarts(ran, pod, places, placed)).orElse(placed))
                .or(() -> old.filter(this::getsNewNode).map(_ -> new PodOutcome.NeedsNewNode()))
                .orElseGet(() -> without.pending(cordoned, /* knowsPriority= */ hasRun(pod)));
    }

    private boolean hasRun(PodState pod) {
        return Optional.ofNullable(start.pod(pod.namespace(), pod.name()))
                .flatMap(PodState::node)
                .isPresent();
    }

    /** Checks what may keep a successor from starting although a node passes the filters. */
    private PodOutcome ifItStarts(PodState old, PodState pod, PodPlaces places, PodOutcome placed) {
        NodeState likely = placed.host().orElseThrow();
        Optional<Obstacle> trouble =
                WhatIf.isOnDownNode(start, old)
                        ? Optional.empty()
                        : StartTrouble.of(start, old, now).flatMap(StartTrouble::obstacle);
        if (trouble.isPresent()) {
            return pendingOn(likely, trouble.get());
        }
        // Such a node has the lowest score, so no better one is left.
        if (UsableNodes.lacksStorage(view, pod, likely)) {
            return new PodOutcome.Pending(
                    Optional.of(
                            new PodOutcome.Exclusion(
                                    List.of(likely.name()),
                                    Optional.empty(),
                                    "the storage system of its volumes is down there")),
                    List.of());
        }
        if (placed instanceof PodOutcome.Preempts || !room.skews(pod, likely)) {
            return placed;
        }
        // Several pods of one spread constraint have stopped, and another order may suit it.
        return places.bestPossible(node -> !room.skews(pod, node)).stream()
                .findFirst()
                .<PodOutcome>map(PodOutcome.Starts::new)
                .orElseGet(() ->
                        new PodOutcome.Unknown(
                                pendingOn(likely, Obstacle.of(Obstacle.Kind.TopologySpread, ""))));
    }

    private static PodOutcome.Pending pendingOn(NodeState node, Obstacle obstacle) {
        return new PodOutcome.Pending(
                Optional.of(new PodOutcome.Exclusion(List.of(node.name()), obstacle)), List.of());
    }

    /** A new node has no copy of a volume, and none of the pods that this one must be near. */
    private boolean getsNewNode(PodState old) {
        return surroundings.getsNewNode().test(old)
                && old.needs().affinity().isEmpty()
                && PodLocality.enforced(start, old).isEmpty()
                && VolumeInUse.of(view, present(old)).isEmpty();
    }
}
