package dev.holdfast.autoscaling;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.Occupant;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.goals.PlaceValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.ListedNodes;
import dev.holdfast.whatif.NextNodes;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a member of an enforced policy has a good place once cluster-autoscaler has deleted
 * its node. The autoscaler only checks that the pod fits somewhere, so it would pack a database
 * into one zone or onto one node, one safe eviction after the other.
 *
 * <p>The service does not watch all pods. So the caller lists the pods of the {@link #targets},
 * until the member {@link #fits} on one. If it fits on none, the node must stay.
 */
public final class NodeRemoval {
    /** Limits the lists of pods for one eviction. If these nodes are all full, the node stays. */
    private static final int MAX_TARGETS = 32;

    /** Limits the other members that are given a new node before this member. */
    private static final int MAX_EARLIER_MEMBERS = 8;

    /** Limits the combinations of nodes that are tried for those members. */
    private static final int MAX_COMBINATIONS = 32;

    private final ClusterView view;
    private final PodState pod;
    private final PodState successor;
    private final Instant now;
    private final Outcome outcome;

    /** The nodes that the member may get, and a goal that it would lose there. */
    private record Outcome(List<NodeState> allowed, Optional<String> lostGoal) {
        boolean keepsGoals() {
            return !allowed.isEmpty() && lostGoal.isEmpty();
        }
    }

    private NodeRemoval(ClusterView view, PodState pod, Instant now) {
        this.view = view;
        this.pod = pod;
        this.now = now;
        this.successor = successorOf(pod);
        ClusterView before = view.apply(new Change.PodPut(successor));
        Set<String> removed = new HashSet<>(chosenNodes(view));
        removed.add(pod.node().orElseThrow());
        List<ClusterView> states = List.of(before.applyEach(removed, Change.NodeGone::new));
        for (PodState other : earlierMembers(states.getFirst())) {
            states =
                    states.stream()
                            .flatMap(state -> withEachNodeFor(state, other))
                            .limit(MAX_COMBINATIONS)
                            .toList();
        }
        List<Outcome> outcomes = states.stream().map(after -> outcome(before, after)).toList();
        this.outcome =
                outcomes.stream()
                        .filter(each -> !each.keepsGoals())
                        .findFirst()
                        .orElse(outcomes.getFirst());
    }

    /**
     * Returns the question for a Ready member of an enforced policy, and empty for any other pod.
     * The member's node counts as deleted, and so does each node that the autoscaler has tainted.
     */
    public static Optional<NodeRemoval> of(ClusterView view, PodState pod, Instant now) {
        boolean applies =
                pod.ready()
                        && pod.node().map(view::node).isPresent()
                        && !pod.belongsToNode()
                        && view.policiesOf(pod).stream().anyMatch(policy -> policy.enforces(pod));
        return applies ? Optional.of(new NodeRemoval(view, pod, now)) : Optional.empty();
    }

    private record ChosenNodes(List<String> names) {}

    private static List<String> chosenNodes(ClusterView view) {
        @Nullable ChosenNodes known = view.aboutNodes(ChosenNodes.class, ChosenNodes.class);
        if (known == null) {
            known =
                    new ChosenNodes(
                            view.nodes().stream()
                                    .filter(NodeState::isChosenByClusterAutoscaler)
                                    .map(NodeState::name)
                                    .toList());
            view.keepAboutNodes(ChosenNodes.class, known);
        }
        return known.names;
    }

    private PodState successorOf(PodState member) {
        return Successor.asCreated(Successor.of(view, member), now);
    }

    /**
     * Returns the members that take a remaining node before this member does: those without a node,
     * and those on a removed node with an earlier name. The autoscaler evicts several pods at once,
     * and two members must not count on the same free node.
     */
    private List<PodState> earlierMembers(ClusterView remaining) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        Stream.concat(
                                policy.groupMatesOf(pod).stream(), aboutToBeRecreated(policy)))
                .filter(other -> other.place().map(remaining::node).isEmpty())
                // A ReplicaSet has replaced its terminating pods already.
                .filter(other ->
                        other.terminating()
                                ? other.ordinal().isPresent()
                                : other.isPending() || other.name().compareTo(pod.name()) < 0)
                .distinct()
                .sorted(Comparator.comparing(PodState::name))
                .limit(MAX_EARLIER_MEMBERS)
                .toList();
    }

    /**
     * Returns a view for each node that a member may get. Alike nodes without a member count once.
     */
    private Stream<ClusterView> withEachNodeFor(ClusterView state, PodState member) {
        PodState next = successorOf(member);
        ClusterView waiting = state.apply(new Change.PodPut(next));
        PolicyMembers policy = waiting.policiesOf(successor).getFirst();
        NodeClasses classes = waiting.classes(policy.policy());
        Set<String> occupied = new HashSet<>();
        policy.groupMatesOf(successor).forEach(other -> other.place().ifPresent(occupied::add));
        Set<Integer> seen = new HashSet<>();
        List<String> nodes =
                allowedNodes(waiting, next)
                        .map(NodeState::name)
                        .filter(node ->
                                occupied.contains(node)
                                        || seen.add(classes.of(waiting.nodeId(node))))
                        .toList();
        return nodes.isEmpty()
                ? Stream.of(waiting)
                : nodes.stream()
                        .map(node ->
                                waiting.apply(
                                        new Change.PodPut(next.reservedOn(Optional.of(node)))));
    }

    private Outcome outcome(ClusterView before, ClusterView after) {
        List<NodeState> allowed = allowedNodes(after, successor).limit(MAX_TARGETS).toList();
        // A rolling update is placed without its old pods, but may stop with them. Otherwise the
        // goals turn out alike on all allowed nodes, and one stands for all.
        List<NodeState> keeping =
                Placement.takesLesserNode(after, successor, now)
                        ? allowed.stream()
                                .filter(node -> lostGoal(before, after, node).isEmpty())
                                .toList()
                        : List.of();
        return keeping.isEmpty()
                ? new Outcome(
                        allowed,
                        allowed.stream().findFirst().flatMap(node -> lostGoal(before, after, node)))
                : new Outcome(keeping, Optional.empty());
    }

    /** Returns the pods that a StatefulSet is about to create in the member's replica groups. */
    private Stream<PodState> aboutToBeRecreated(PolicyMembers policy) {
        List<PolicyMembers.GroupKey> groups = policy.groupKeysOf(pod);
        return policy.rolesOf(pod).stream()
                .flatMap(role -> ExpectedMembers.find(view, policy, role).stream())
                .flatMap(missing ->
                        StatefulSetState.of(view, missing)
                                .map(set ->
                                        set.pod(
                                                missing.ordinal().orElseThrow()
                                                        - set.firstOrdinal()))
                                .stream())
                .filter(other -> !Collections.disjoint(groups, policy.groupKeysOf(other)));
    }

    private Stream<NodeState> allowedNodes(ClusterView state, PodState pending) {
        // Each attempt begins elsewhere, so that the autoscaler's retries find a node with room.
        int seed =
                state.nodeCount() > MAX_TARGETS
                        ? new SplittableRandom(now.getEpochSecond()).nextInt(state.nodeCount())
                        : 0;
        return new NextNodes(state, pending, now).allowed(view, seed);
    }

    /** Describes a goal that holds with the member on its own node, and not on another. */
    private Optional<String> lostGoal(ClusterView before, ClusterView after, NodeState other) {
        for (PolicyMembers policy : view.policiesOf(pod)) {
            if (policy.enforces(pod)) {
                String key = policy.policy().key();
                Optional<PlaceValue> atHome =
                        Placement.valueAt(before, key, successor, pod.node().orElseThrow(), now);
                Optional<Goal> lost =
                        Placement.valueAt(after, key, successor, other.name(), now)
                                .flatMap(moved ->
                                        atHome.flatMap(value -> value.firstGoalLostIn(moved)));
                if (lost.isPresent()) {
                    return Optional.of(
                            key + " would not survive the loss of " + lost.get().amounts());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the names of some remaining nodes on which the member keeps the goals that hold now.
     * They may be full.
     */
    public List<String> targets() {
        return outcome.keepsGoals()
                ? outcome.allowed.stream().map(NodeState::name).toList()
                : List.of();
    }

    /** Whether the member fits on one of the {@link #targets}, beside that node's pods. */
    public boolean fits(String target, List<Occupant> podsOnTarget) {
        return new ListedNodes(view, Map.of(target, podsOnTarget))
                .fits(successor, requireNonNull(view.node(target)));
    }

    /** Returns why the node must stay, for a member that {@link #fits} on no target. */
    public Reason refusal() {
        String cause =
                outcome.lostGoal.orElseGet(() ->
                        outcome.allowed.isEmpty()
                                ? "no node would be left that the pod can use and its policy allows"
                                : "the pod would wait, because the nodes that its policy allows and that were checked are full (%s)"
                                        .formatted(Wording.names(targets())));
        return Reason.of(
                ReasonCode.NODE_NEEDED,
                "%s is kept for %s: once the autoscaler has deleted the node, %s"
                        .formatted(pod.node().orElseThrow(), pod.key(), cause),
                List.of(
                        new Remedy.InWords(
                                "keep the node, or first add another that the member can use in its place"),
                        new Remedy.Exempt(pod.namespace(), pod.name())));
    }
}
