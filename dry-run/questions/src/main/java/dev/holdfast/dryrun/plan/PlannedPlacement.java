package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Refusal;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.fit.ClassFault;
import dev.holdfast.fit.EmptiestNodes;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.Domain;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.Topology;
import dev.holdfast.view.storage.StorageTaint;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.Successors;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates kube-scheduler with Holdfast's extender for the pods of a dry run. It places one pod
 * after the other: checks admission and volumes, filters and scores the nodes, preempts if need be,
 * and counts the pod as running from then on.
 *
 * <p>A pod that gets no node becomes an entry of {@link PlanObjections}. All work is counted
 * against the dry run's {@link StepLimit}. Not thread-safe.
 */
final class PlannedPlacement {
    /** Reasons that say that something is unknown, and not that the node is wrong. */
    private static final Set<ReasonCode> UNCERTAIN_REASONS =
            Set.of(ReasonCode.COPIES_UNKNOWN, ReasonCode.GROUP_UNKNOWN);

    private final Planning plan;
    private final Situation situation;
    private final boolean nodesAreLost;

    private PlanObjections objections;
    private final NodeFit room;
    private final PlannedAdmission admission;
    private final Set<String> leaving = new HashSet<>();

    private final List<Free> free = new ArrayList<>();
    private ClusterView view;

    /**
     * A placed member that no enforced policy keeps from other nodes.
     *
     * @param allowed whether there is a node that its policy would allow
     */
    record Free(PodState pod, boolean allowed) {}

    /**
     * @param leaving the drained or lost nodes. Explanations do not mention them, since the user
     *     named them
     * @param nodesAreLost whether they are lost and not drained. A failover assumes that dead nodes
     *     are fenced
     */
    PlannedPlacement(
            Planning plan,
            ClusterView view,
            List<NodeState> leaving,
            boolean nodesAreLost,
            PlanObjections objections) {
        this.nodesAreLost = nodesAreLost;
        leaving.forEach(node -> this.leaving.add(node.name()));
        this.plan = plan;
        this.situation = plan.situation();
        this.view = view;
        this.objections = objections;
        this.room = new NodeFit(view);
        this.admission = new PlannedAdmission(situation.view(), plan.stepLimit());
    }

    /** Counts the free volumes and the capacity that earlier pods of the plan have taken. */
    void follow(List<PodState> earlier) {
        plan.stepLimit().spend(earlier.size());
        earlier.forEach(pod -> pod.node().map(view::node).ifPresent(node -> room.take(pod, node)));
    }

    /** Returns the cluster with all pods that were placed so far. */
    ClusterView view() {
        return view;
    }

    /** Returns the placed members that kube-scheduler could also put on other nodes. */
    List<Free> free() {
        return free;
    }

    /**
     * Reserves room for the other evicted pods first, since they may be scheduled before the
     * members.
     */
    void settle(List<PodState> others) {
        plan.stepLimit().spend(others.size());
        EmptiestNodes.place(room, others, view.nodes());
        if (!others.isEmpty()) {
            objections.assume(
                    (others.size() == 1
                                    ? "1 other pod of these nodes finds"
                                    : others.size() + " other pods of these nodes find")
                            + " capacity elsewhere before the members do.");
        }
    }

    /** Places a pod whose objections the cluster may have without the manifest, too. */
    Member member(String namespace, String name, boolean asBefore) {
        if (!asBefore) {
            return member(namespace, name);
        }
        PlanObjections whole = objections;
        objections = whole.forPart();
        Member member = member(namespace, name);
        whole.addAll(objections, true);
        objections = whole;
        return member;
    }

    /** Places one pod of the view if it has no node, and returns where it runs afterwards. */
    Member member(String namespace, String name) {
        PodState member = requireNonNull(view.pod(namespace, name));
        if (member.node().isPresent()) {
            return placed(member, Move.KEEP, member.node().get(), List.of());
        }
        PodState pod = member.reservedOn(Optional.empty());
        view = view.apply(new Change.PodPut(pod));
        if (admission.isNew(pod)) {
            objections.assume(admission.assumption());
            Optional<String> refusal = admission.refusal(view, pod);
            if (refusal.isPresent()) {
                objections.podCannotStart(
                        "the API server would refuse %s: %s".formatted(pod.key(), refusal.get()),
                        PlannedAdmission.CHANGE_POD_OR_RULE);
                return notStarted(pod, refusal, List.of());
            }
        }
        @Nullable ClassFault fault = plan.faults().get(pod.key());
        if (fault != null) {
            objections.addForPods(
                    fault.certain(),
                    fault.cause(),
                    Optional.of(
                            fault.byNodeName()
                                    ? StartTrouble.WITHOUT_NODE_NAME
                                    : StartTrouble.CORRECT_CLASS));
            if (fault.certain()) {
                return notStarted(pod, Optional.of("its PVC gets no volume"), List.of());
            }
        }
        Optional<String> lost = nodesAreLost ? claimWithoutCopy(pod) : Optional.empty();
        return lost.isPresent()
                ? notStarted(
                        pod,
                        lost.map("no copy of the volume of PVC %s is left"::formatted),
                        NodeRefusals.of(places(pod)))
                : scheduled(pod);
    }

    /** kube-scheduler would give such a pod a node, but its volume could not be attached. */
    private Optional<String> claimWithoutCopy(PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .filter(data ->
                        data.copies() instanceof Copies.Listed listed
                                && listed.withData().findAny().isPresent()
                                && listed.withData().allMatch(leaving::contains))
                .map(data -> data.mount().claim())
                .findFirst();
    }

    private Member notStarted(PodState pod, Optional<String> because, List<Refusal> refused) {
        return new Member(
                pod.key(),
                Move.NONE,
                Optional.empty(),
                before(pod),
                Map.of(),
                because,
                listed(refused));
    }

    private PodPlaces places(PodState pod) {
        plan.stepLimit().countNodeTests(view, pod, 2 * view.nodeCount());
        return PodPlaces.of(view, room, pod, situation.now());
    }

    /** Filters and scores the nodes for a pod, and binds it to the best one in the view. */
    private Member scheduled(PodState pod) {
        PodPlaces places = places(pod);
        Optional<NodeState> likely = places.likely();
        if (likely.isEmpty()) {
            return preemptFor(pod, places)
                    ? scheduled(pod)
                    : withoutNode(pod, places, NodeRefusals.of(places));
        }
        Optional<StartTrouble> trouble =
                nodesAreLost
                        ? Optional.empty()
                        : StartTrouble.of(
                                        situation.view(),
                                        Objects.requireNonNullElse(
                                                situation.view().pod(pod.namespace(), pod.name()),
                                                pod),
                                        situation.now())
                                .filter(its -> its.obstacle().isPresent());
        if (trouble.isPresent()) {
            objections.podCannotStart(trouble.get().text(), trouble.get().toDo());
            return notStarted(
                    pod, trouble.get().obstacle().map(Obstacle::message), NodeRefusals.of(places));
        }
        List<Refusal> refused = refusalsToList(places);
        Optional<String> node = likely.map(NodeState::name);
        doubt(pod, likely.get(), places);
        if (!(places.decision() instanceof PlacementDecision.ScoresAndRefusals)) {
            free.add(new Free(pod, places.byPolicies().best().isPresent()));
        }
        room.take(pod, likely.get());
        PodState running = pod.runningOn(node.get());
        view = view.apply(new Change.PodPut(running));
        Optional<String> before = before(pod);
        Move change = before.isEmpty() ? Move.NEW : before.equals(node) ? Move.KEEP : Move.MOVED;
        return placed(running, change, node.get(), refused);
    }

    /**
     * Removes the pods that kube-scheduler would preempt for a new pod, and returns whether there
     * are any. Members and the plan's own pods are never chosen.
     */
    private boolean preemptFor(PodState pod, PodPlaces places) {
        List<PodState> victims =
                places.nodes().stream()
                        .filter(node -> admission.isNew(pod) && isOnlyFull(node))
                        .map(node ->
                                room.victims()
                                        .on(
                                                pod,
                                                node.node(),
                                                some ->
                                                        some.stream()
                                                                .noneMatch(PodState::simulated)))
                        .filter(some -> !some.isEmpty())
                        .findFirst()
                        .orElse(List.of());
        for (PodState victim : victims) {
            room.remove(victim);
            view = view.apply(new Change.PodGone(victim.namespace(), victim.name()));
        }
        if (!victims.isEmpty()) {
            objections.note(
                    pod.key() + " gets a node only by preempting pods of a lower priority.");
        }
        return !victims.isEmpty();
    }

    private static boolean isOnlyFull(PodPlaces.OfNode node) {
        return node.obstacle().filter(one -> one.kind() == Obstacle.Kind.Full).isPresent()
                && node.allowedByPolicy();
    }

    /**
     * Returns whether a pod might get a full node by preemption: its priority is unknown, or the
     * node has a pod of lower priority that requests more than its pod slot.
     */
    private boolean mayPreemptOn(PodState pod, NodeState node) {
        return pod.needs().mayPreempt()
                && (PodAdmission.priorityClass(view, pod).isEmpty()
                        || view.podsOn(node.name()).stream()
                                .anyMatch(other ->
                                        !other.simulated()
                                                && pod.needs()
                                                        .priority()
                                                        .displaces(other.needs().priority())
                                                && other.needs().requests().size() > 1));
    }

    /**
     * Some clusters run the admission plugin ExtendedResourceToleration, which lets a pod that
     * requests a GPU tolerate the GPU's taint. A pod with a nodeName passes no scheduler, and the
     * kubelet heeds only NoExecute taints.
     */
    private boolean mayGetToleration(PodState pod, NodeState node) {
        if (!node.schedulable()
                || pod.constraints().toleratesTaintsOf(node)
                || !admission.isNew(pod)) {
            return false;
        }
        List<NodeState.Taint> others =
                node.taints().stream()
                        .filter(taint ->
                                !pod.needs().requests().containsKey(taint.key())
                                        && !isToleratedForVolume(pod, taint)
                                        && !(pod.namedNode().isPresent()
                                                && taint.effect().equals("NoSchedule")))
                        .toList();
        return room.fits(pod, WhatIf.uncordoned(node, others));
    }

    /** A webhook may let a pod with a volume of a storage system tolerate that system's taint. */
    private boolean isToleratedForVolume(PodState pod, NodeState.Taint taint) {
        return taint.ofStorage()
                .flatMap(StorageTaint::toleratedWith)
                .filter(driver -> UsableNodes.drivers(view, pod).contains(driver))
                .isPresent();
    }

    private Optional<String> before(PodState pod) {
        @Nullable PodState was = situation.view().pod(pod.namespace(), pod.name());
        return was == null ? Optional.empty() : was.node();
    }

    private Member placed(PodState pod, Move change, String node, List<Refusal> refused) {
        return new Member(
                pod.key(),
                change,
                Optional.of(node),
                before(pod).filter(from -> !from.equals(node)),
                domains(pod, node),
                Optional.empty(),
                listed(refused));
    }

    /** A member that gets a node needs no check of all others, once the plan is very large. */
    private List<Refusal> refusalsToList(PodPlaces places) {
        if (plan.stepLimit().mayCheckToList(places.nodes().size())) {
            return NodeRefusals.of(places);
        }
        objections.note(
                "The plan is large, so it lists no refused nodes for the later members that get a node.");
        return List.of();
    }

    /** In a very long answer, one reason and one node stand for all. */
    private List<Refusal> listed(List<Refusal> refused) {
        if (refused.isEmpty() || plan.stepLimit().mayList(refused)) {
            return refused;
        }
        objections.note(
                "The result is long, so the later members have only one of their refused nodes.");
        Refusal one = refused.getFirst();
        return List.of(
                new Refusal(
                        one.nodes().subList(0, 1),
                        one.code(),
                        one.message(),
                        one.field(),
                        one.observed(),
                        one.limit(),
                        one.fixes()));
    }

    /** Returns the zone and the other failure domains of a pod's node, by their names. */
    private Map<String, String> domains(PodState pod, String name) {
        Map<String, String> values = new LinkedHashMap<>();
        int id = view.nodeId(name);
        @Nullable NodeState node = id < 0 ? null : view.node(id);
        List<Domain> domains =
                view.policiesOf(pod).stream()
                        .findFirst()
                        .map(policy -> policy.policy().spec().domains())
                        .orElse(List.of(Domain.ZONE));
        for (Domain domain : domains) {
            @Nullable String value =
                    node == null || !Topology.hasLabel(domain, node)
                            ? null
                            : Topology.valueOf(domain, node);
            if (value != null && !domain.name().equals(Domain.NODE_NAME)) {
                values.put(domain.name(), value);
            }
        }
        return values;
    }

    /**
     * Returns whether a drained pod could start again on its old node, without the help of an
     * autoscaler.
     */
    private boolean fitsAgain(PodState pod) {
        return new Successors(situation.view(), _ -> false)
                .staysPending(requireNonNull(situation.view().pod(pod.namespace(), pod.name())))
                .isEmpty();
    }

    private ToDo afterDrain(PodState pod, String node) {
        if (!requireNonNull(situation.view().node(node)).ready()) {
            return ToDo.of("bring " + node + " back");
        }
        return ToDo.of(
                "if %s may be down for that long, drain %s, and uncordon it when its maintenance is over"
                        .formatted(pod.name(), node),
                ShellCommand.of("kubectl", "drain", node, "--ignore-daemonsets"),
                Kubectl.uncordon(node));
    }

    /** Objects because a pod gets no node, and returns its row with the most useful reason. */
    private Member withoutNode(PodState pod, PodPlaces places, List<Refusal> refused) {
        // The most useful reason is that of nodes which the policy allows and Kubernetes refuses.
        Optional<Refusal> reason =
                refused.stream()
                        .filter(one -> !leaving.containsAll(one.nodes()))
                        .max(
                                Comparator.comparing((Refusal one) -> one.code().isEmpty())
                                        .thenComparingInt(one -> one.nodes().size()));
        String because =
                reason.map(one -> "not on " + NodeNames.of(one.nodes()) + ": " + one.message())
                        .orElse("there is no other node");
        boolean uncertain = mayGetANode(pod, places);
        if (uncertain) {
            objections.recordMayYetStart(pod.key());
            if (pod.needs().notModelled().contains(PodNeeds.COMPARISONS)) {
                objections.notModelled(PodNeeds.COMPARISONS);
            }
        }
        List<String> later = places.afterWait();
        Optional<String> home =
                before(pod)
                        .filter(leaving::contains)
                        .filter(node -> !requireNonNull(view.node(node)).isLostInSimulation());
        if (home.isPresent() && !uncertain && !objections.isRefused() && fitsAgain(pod)) {
            objections.podCannotStart(
                    "after the drain, %s stays down until %s is back%s; %s"
                            .formatted(
                                    pod.key(),
                                    home.get(),
                                    later.isEmpty() ? "" : " or maxWait is over",
                                    because),
                    afterDrain(pod, home.get()));
        } else {
            objections.addForPods(
                    !uncertain,
                    pod.key() + (uncertain ? " may have no node; " : " has no node; ") + because,
                    objections.hasToDo(!uncertain) || !plan.stepLimit().hasPlenty()
                            ? Optional.empty()
                            : places.toDo(leaving));
        }
        return notStarted(
                pod,
                Optional.of(
                        because
                                + (later.isEmpty()
                                        ? ""
                                        : "; after maxWait it may start on "
                                                + NodeNames.of(later))),
                refused);
    }

    /**
     * Returns whether a pod without a node may still get one: a reason against a node is only a
     * doubt, or the pod may preempt others.
     */
    private boolean mayGetANode(PodState pod, PodPlaces places) {
        for (PodPlaces.OfNode node : places.nodes()) {
            if ((isOnlyFull(node) && mayPreemptOn(pod, node.node()))
                    || mayGetToleration(pod, node.node())
                    || mayTolerateByNumber(pod, node.node())
                    || places.refusal(node).filter(UNCERTAIN_REASONS::contains).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Reports what is not modelled and may send the pod to another node, or to none. */
    private void doubt(PodState pod, NodeState chosen, PodPlaces places) {
        NodeFit.notModelled(view, pod).forEach(objections::notModelled);

        if (!situation.everyPod() || !NodeFit.isKnown(chosen)) {
            objections.notModelled(PlanObjections.ROOM);
        }
        room.overbooked(pod, chosen)
                .ifPresent(name ->
                        objections.notModelled(
                                "whether StorageClass "
                                        + name
                                        + " is thin: it has free space for each new volume, but not for their sum"));
        doubtInitializer(pod);
        PlannedVolumes volumes = new PlannedVolumes(view, objections);
        volumes.doubt(pod, plan.copies(), room);
        volumes.doubtDrivers(
                pod, room, places.decision() instanceof PlacementDecision.ScoresAndRefusals);
        volumes.doubtSharing(pod, room);
    }

    /**
     * A new member runs where its initializer ran, so the plan holds only if Holdfast places that.
     */
    private void doubtInitializer(PodState pod) {
        if (!admission.isNew(pod) || before(pod).isPresent()) {
            return;
        }
        for (PolicyMembers policy : view.policiesOf(pod)) {
            List<Integer> roles = policy.rolesOf(pod);
            List<KnownInitializer> unplaced =
                    roles.stream()
                            .flatMap(
                                    role -> policy.unplacedInitializer(role, pod.labels()).stream())
                            .toList();
            if (!roles.isEmpty() && unplaced.size() == roles.size()) {
                objections.doubt(
                        "%s choose the places of new members, and spec.roles[%d].initializers of %s does not select them"
                                .formatted(
                                        unplaced.getFirst().title(),
                                        roles.getFirst(),
                                        policy.policy().key()),
                        ToDo.of(
                                "remove initializers from the role; Holdfast then places those pods"));
            }
        }
    }

    /** Whether only taints keep a pod from a node for which it has a toleration with Gt or Lt. */
    private boolean mayTolerateByNumber(PodState pod, NodeState node) {
        List<NodeState.Taint> others =
                node.taints().stream()
                        .filter(taint ->
                                pod.constraints().tolerations().stream()
                                        .noneMatch(each ->
                                                SchedulingConstraints.Toleration.compares(
                                                                each.operator())
                                                        && each.key().equals(taint.key())))
                        .toList();
        return node.schedulable()
                && others.size() < node.taints().size()
                && room.fits(pod, WhatIf.uncordoned(node, others));
    }
}
