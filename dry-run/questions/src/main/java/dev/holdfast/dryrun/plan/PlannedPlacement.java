package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Refusal;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.ClassFault;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.Simulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Has a {@link Simulation} place the pods of a dry run, one after the other. Before that, it checks
 * what only a plan knows: admission, and the StorageClasses of new volumes.
 *
 * <p>A pod that gets no node becomes an entry of {@link PlanObjections}. All work is counted
 * against the dry run's {@link StepLimit}. Not thread-safe.
 */
final class PlannedPlacement {
    private final Planning plan;
    private final Situation situation;
    private final Simulation simulation;
    private final Leaving nodes;
    private final Set<String> leaving = new HashSet<>();
    private final PlanObjections whole;
    private final PlannedAdmission admission;
    private final List<Free> free = new ArrayList<>();

    /** What has become of the nodes that leave. */
    enum Leaving {
        /** They are dead. A failover assumes that they are fenced. */
        LOST,
        /** They are drained, and each of their pods must start elsewhere. */
        DRAINED,
        /**
         * They are drained, and a pod may wait until they are back, as {@code drain-check} lets it.
         */
        DRAINED_FOR_A_WHILE
    }

    /**
     * A placed member that no enforced policy keeps from other nodes.
     *
     * @param allowed whether there is a node that its policy would allow
     */
    record Free(PodState pod, boolean allowed) {}

    /**
     * @param leaving the drained or lost nodes
     */
    PlannedPlacement(
            Planning plan,
            ClusterView view,
            List<NodeState> leaving,
            Leaving nodes,
            PlanObjections objections) {
        this.nodes = nodes;
        leaving.forEach(node -> this.leaving.add(node.name()));
        this.plan = plan;
        this.situation = plan.situation();
        this.whole = objections;
        this.admission = new PlannedAdmission(situation.view(), plan.stepLimit());
        this.simulation =
                new Simulation(
                        view,
                        nodes == Leaving.LOST
                                ? Simulation.Surroundings.NONE
                                : situation.surroundings(view),
                        situation.now());
        simulation.cordon(leaving);
    }

    /** Counts the free volumes and the capacity that earlier pods of the plan have taken. */
    void follow(List<PodState> earlier) {
        plan.stepLimit().spend(earlier.size());
        earlier.forEach(pod ->
                pod.node().map(view()::node).ifPresent(node -> simulation.room().take(pod, node)));
    }

    /** Returns the cluster with all pods that were placed so far. */
    ClusterView view() {
        return simulation.view();
    }

    /** Returns the placed members that kube-scheduler could also put on other nodes. */
    List<Free> free() {
        return free;
    }

    /** Returns what has become of each evicted pod, by {@code namespace/name}. */
    SortedMap<String, PodOutcome> outcomes() {
        return simulation.outcomes();
    }

    /**
     * Stops the pods of the nodes that leave.
     *
     * @param others those of them that {@link #member} will not be asked about
     */
    void evict(List<PodState> all, List<PodState> others) {
        plan.stepLimit().spend(others.size());
        simulation.evict(all);
        simulation.placeInPassing(others);
        if (!others.isEmpty()) {
            whole.assume(
                    (others.size() == 1
                                    ? "1 other pod of these nodes finds"
                                    : others.size() + " other pods of these nodes find")
                            + " capacity elsewhere before the members do, unless those have a higher priority.");
        }
    }

    /**
     * Places one pod of the view if it has no node, and returns where it runs afterwards.
     *
     * @param asBefore whether the cluster has the objections about it without the manifest, too
     */
    Member member(String namespace, String name, boolean asBefore) {
        PodState pod = requireNonNull(view().pod(namespace, name));
        PlanObjections own = whole.forPart();
        MemberRows rows = new MemberRows(plan, view(), own);
        Member member =
                pod.node()
                        .map(node -> rows.placed(pod, Move.KEEP, node, List.of()))
                        .orElseGet(() -> admitted(simulation.withoutNomination(pod), rows, own));
        whole.addAll(own, asBefore);
        return member;
    }

    private Member admitted(PodState pod, MemberRows rows, PlanObjections objections) {
        if (admission.isNew(pod)) {
            objections.assume(admission.assumption());
            Optional<String> refusal = admission.refusal(view(), pod);
            if (refusal.isPresent()) {
                objections.podCannotStart(
                        "the API server would refuse %s: %s".formatted(pod.key(), refusal.get()),
                        PlannedAdmission.CHANGE_POD_OR_RULE);
                return rows.notStarted(pod, refusal, List.of());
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
                return rows.notStarted(pod, Optional.of("its PVC gets no volume"), List.of());
            }
        }
        plan.stepLimit().countNodeTests(view(), pod, 2 * view().nodeCount());
        PodPlaces places = simulation.places(pod);
        Optional<String> lost = nodes == Leaving.LOST ? claimWithoutCopy(pod) : Optional.empty();
        return lost.isPresent()
                ? rows.notStarted(
                        pod,
                        lost.map("no copy of the volume of PVC %s is left"::formatted),
                        NodeRefusals.of(places))
                : scheduled(pod, places, rows, objections);
    }

    /** kube-scheduler would give such a pod a node, but its volume could not be attached. */
    private Optional<String> claimWithoutCopy(PodState pod) {
        return DataVolume.allOf(view(), pod).stream()
                .filter(data ->
                        data.copies() instanceof Copies.Listed listed
                                && listed.withData().findAny().isPresent()
                                && listed.withData().allMatch(leaving::contains))
                .map(data -> data.mount().claim())
                .findFirst();
    }

    private Member scheduled(
            PodState pod, PodPlaces places, MemberRows rows, PlanObjections objections) {
        PodOutcome outcome = simulation.outcome(pod, places);
        PlacementDoubts doubts =
                new PlacementDoubts(plan, view(), simulation.room(), admission, objections);
        @Nullable NodeState node = outcome.host().orElse(null);
        if (node == null) {
            simulation.accept(pod, outcome);
            boolean uncertain =
                    outcome instanceof PodOutcome.Unknown
                            || outcome instanceof PodOutcome.NeedsNewNode
                            || places.nodes().stream()
                                    .anyMatch(one -> doubts.mayGetToleration(pod, one.node()));
            objectToNoNode(
                    pod,
                    outcome,
                    uncertain,
                    places,
                    rows.before(pod).filter(leaving::contains),
                    objections);
            return rows.notStarted(
                    pod, Optional.of(DrainOutcomes.cause(outcome)), NodeRefusals.of(places));
        }
        Optional<StartTrouble> trouble =
                nodes == Leaving.LOST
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
            return rows.notStarted(
                    pod, trouble.get().obstacle().map(Obstacle::message), NodeRefusals.of(places));
        }
        List<Refusal> refused = rows.refusalsToList(places, node);
        doubts.about(pod, node, places);
        if (!(places.decision() instanceof PlacementDecision.ScoresAndRefusals)) {
            free.add(
                    new Free(
                            pod,
                            outcome instanceof PodOutcome.Preempts
                                    || places.byPolicies().best().isPresent()));
        }
        if (outcome instanceof PodOutcome.Preempts) {
            objections.note(
                    pod.key() + " gets a node only by preempting pods of a lower priority.");
        }
        simulation.accept(pod, outcome);
        return rows.started(pod, node.name(), refused);
    }

    /**
     * Objects because a pod gets no node, unless it only waits for the end of a drain.
     *
     * @param home the drained or lost node that it ran on
     */
    private void objectToNoNode(
            PodState pod,
            PodOutcome outcome,
            boolean uncertain,
            PodPlaces places,
            Optional<String> home,
            PlanObjections objections) {
        if (uncertain) {
            objections.recordMayYetStart(pod.key());
            if (pod.needs().notModelled().contains(PodNeeds.COMPARISONS)) {
                objections.notModelled(PodNeeds.COMPARISONS);
            }
        }
        // A pod that would not start on its own node either is a reason against the evictions.
        if (home.isPresent() && nodes == Leaving.DRAINED_FOR_A_WHILE) {
            return;
        }
        objections.addForPods(
                !uncertain,
                pod.key()
                        + (uncertain ? " may have no node; " : " has no node; ")
                        + DrainOutcomes.cause(outcome),
                objections.hasToDo(!uncertain) || !plan.stepLimit().hasPlenty()
                        ? Optional.empty()
                        : places.toDo(leaving));
    }
}
