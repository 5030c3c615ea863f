package dev.holdfast.whatif;

import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.fit.Victims;
import dev.holdfast.policy.Volume;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints.Toleration;
import dev.holdfast.whatif.PodOutcome.Exclusion;
import dev.holdfast.whatif.PodOutcome.Preempts;
import dev.holdfast.whatif.PodPlaces.OfNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The part of a {@link Simulation} for a pod that no node takes as it is: whom it preempts, or why
 * it waits.
 */
record WithoutNode(ClusterView view, NodeFit room, PodState pod, PodPlaces places) {
    /** kube-scheduler, too, stops at so many nodes. */
    private static final int ENOUGH = 100;

    /** Reasons that say that something is unknown, and not that the node is wrong. */
    private static final Set<ReasonCode> UNCERTAIN =
            Set.of(ReasonCode.COPIES_UNKNOWN, ReasonCode.GROUP_UNKNOWN);

    /** The obstacles that may go with a preempted pod. */
    private static final Set<Obstacle.Kind> OF_OTHER_PODS =
            EnumSet.of(
                    Obstacle.Kind.Full,
                    Obstacle.Kind.PodAntiAffinity,
                    Obstacle.Kind.HostPort,
                    Obstacle.Kind.VolumeLimit);

    /**
     * As in <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/preemption/preemption.go">pickOneNodeForPreemption</a>.
     */
    private static final Comparator<Preempts> LEAST_HARM =
            Comparator.comparingInt(Preempts::againstBudgets)
                    .thenComparingLong(one -> priorities(one).max().orElseThrow())
                    .thenComparingLong(
                            one -> priorities(one).map(priority -> priority + (1L << 31)).sum());

    /**
     * From the obstacle that tells most. The user knows of a node that is closed, and one that
     * cannot attach the volumes is furthest from taking the pod.
     */
    private static final Comparator<Obstacle> MOST_TELLING =
            Comparator.comparingInt((Obstacle one) ->
                            switch (one.kind()) {
                                case Cordoned, NotReady -> 1;
                                case Volume -> 3;
                                default -> isNear(one) ? 0 : 2;
                            })
                    .thenComparing(Obstacle::kind);

    private static final Exclusion TIED =
            new Exclusion(
                    List.of(),
                    Optional.of(Obstacle.of(Obstacle.Kind.Volume, "")),
                    "no remaining node can attach its volumes");

    private static LongStream priorities(Preempts one) {
        return one.victims().stream().mapToLong(victim -> victim.needs().priority().value());
    }

    /**
     * Returns the preemption that kube-scheduler would choose.
     *
     * @param counted the view in which the budgets count their pods
     */
    Optional<PodOutcome> preemption(DisruptionBudgets budgets, ClusterView counted) {
        return places.nodes().stream()
                .filter(one -> has(one, Set.of(Obstacle.Kind.Full)) && places.isOffered(one))
                .map(OfNode::node)
                .flatMap(node ->
                        room
                                .victims()
                                .on(pod, node, victims -> budgets.allow(counted, victims))
                                .map(choice ->
                                        new Preempts(node, choice.pods(), choice.againstBudgets()))
                                .stream())
                .limit(ENOUGH)
                .min(LEAST_HARM)
                .map(PodOutcome.class::cast);
    }

    private static boolean has(OfNode one, Set<Obstacle.Kind> kinds) {
        return one.obstacle().filter(obstacle -> kinds.contains(obstacle.kind())).isPresent();
    }

    /**
     * Returns why the pod waits, as Pending or as unknown.
     *
     * @param left the nodes that no cause names
     * @param knowsPriority whether the pod has the priority of one that ran
     */
    PodOutcome pending(Set<String> left, boolean knowsPriority) {
        List<OfNode> others =
                places.nodes().stream().filter(one -> !left.contains(one.node().name())).toList();
        PodOutcome.Pending pending =
                new PodOutcome.Pending(
                        byObstacle(others.stream().filter(places::isOffered))
                                .filter(cause -> isNear(cause.obstacle().orElseThrow()))
                                .or(() -> byPolicy(others))
                                .or(() ->
                                        byObstacle(others.stream())
                                                .map(cause ->
                                                        cause.is(Obstacle.Kind.Volume)
                                                                        && !left.isEmpty()
                                                                ? TIED
                                                                : cause)),
                        others.stream().anyMatch(one -> one.obstacle().isEmpty())
                                ? places.afterWait()
                                : List.of());
        return others.stream().anyMatch(one -> mayTake(one, knowsPriority))
                ? new PodOutcome.Unknown(pending)
                : pending;
    }

    /** A node that the pod could never use tells less than one that only its policy refuses. */
    private static boolean isNear(Obstacle obstacle) {
        return obstacle.kind().compareTo(Obstacle.Kind.TopologySpread) <= 0;
    }

    private Optional<Exclusion> byObstacle(Stream<OfNode> nodes) {
        Map<Obstacle, List<String>> found = new LinkedHashMap<>();
        nodes.filter(one -> one.obstacle().isPresent())
                .forEach(one -> {
                    Obstacle hardest = hardest(one);
                    found.computeIfAbsent(
                                    Obstacle.of(
                                            hardest.kind(),
                                            hardest.kind() == Obstacle.Kind.PodAntiAffinity
                                                    ? ""
                                                    : hardest.subject()),
                                    _ -> new ArrayList<>())
                            .add(one.node().name());
                });
        return found.entrySet().stream()
                .min(Map.Entry.comparingByKey(MOST_TELLING))
                .map(each -> new Exclusion(each.getValue(), each.getKey()));
    }

    /** To bring a node back does not help a pod whose volumes or affinity exclude it. */
    private Obstacle hardest(OfNode one) {
        if (!pod.isParked() && !UsableNodes.attaches(view, pod, one.node())) {
            return Obstacle.of(Obstacle.Kind.Volume, "");
        }
        return has(one, Set.of(Obstacle.Kind.NotReady))
                        && !pod.constraints().affinity().matches(one.node())
                ? Obstacle.of(Obstacle.Kind.NodeAffinity, "")
                : places.hardest(one);
    }

    /** Names what the policies say against most of the nodes that Kubernetes would take. */
    private Optional<Exclusion> byPolicy(List<OfNode> nodes) {
        Map<String, List<String>> found = new LinkedHashMap<>();
        nodes.stream()
                .filter(one -> one.obstacle().isEmpty())
                .limit(ENOUGH)
                .forEach(one ->
                        places.reasons(one).stream()
                                .findFirst()
                                .ifPresent(reason ->
                                        found.computeIfAbsent(
                                                        places.message(one, reason),
                                                        _ -> new ArrayList<>())
                                                .add(one.node().name())));
        return found.entrySet().stream()
                .max(Comparator.comparingInt(each -> each.getValue().size()))
                .map(each -> new Exclusion(each.getValue(), Optional.empty(), each.getKey()));
    }

    /** Whether what stands against a node is only a doubt. */
    private boolean mayTake(OfNode one, boolean knowsPriority) {
        return (has(one, OF_OTHER_PODS)
                        && places.isOffered(one)
                        && mayPreemptOn(one.node(), knowsPriority))
                || mayTolerateByNumber(one.node())
                || (one.obstacle().isEmpty()
                        && places.refusal(one).filter(UNCERTAIN::contains).isPresent());
    }

    /**
     * The pod's priority may be unknown, and {@link Victims} chooses no members and frees only
     * resources.
     */
    private boolean mayPreemptOn(NodeState node, boolean knowsPriority) {
        if (!knowsPriority
                && pod.needs().mayPreempt()
                && PodAdmission.priorityClass(view, pod).isEmpty()) {
            return true;
        }
        List<PodState> lower =
                view.podsOn(node.name()).stream()
                        .filter(other ->
                                !other.simulated()
                                        && pod.needs()
                                                .priority()
                                                .displaces(other.needs().priority()))
                        .toList();
        if (lower.isEmpty()) {
            return false;
        }
        lower.forEach(room::remove);
        boolean fits = room.fits(pod, node);
        lower.forEach(other -> room.take(other, node));
        return fits;
    }

    /** Whether only taints keep the pod from a node for which it has a toleration with Gt or Lt. */
    private boolean mayTolerateByNumber(NodeState node) {
        List<NodeState.Taint> others =
                node.taints().stream()
                        .filter(taint ->
                                pod.constraints().tolerations().stream()
                                        .noneMatch(each ->
                                                Toleration.compares(each.operator())
                                                        && each.key().equals(taint.key())))
                        .toList();
        return node.schedulable()
                && others.size() < node.taints().size()
                && room.fits(pod, WhatIf.uncordoned(node, others));
    }
}
