package dev.holdfast.dryrun.plan;

import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Topology;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.Simulation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that the goals hold wherever the rolling updates of a manifest may end. It is the last
 * step of {@link UpdateReplay}.
 */
final class UpdateEnds {
    /**
     * Limits the intermediate states that are tried for one policy. Each costs the placement of a
     * pod.
     */
    private static final int MOST_STATES = 2_000;

    private final PlannedState plan;
    private final PlanObjections objections;
    private final Instant now;

    UpdateEnds(PlannedState plan, PlanObjections objections, Instant now) {
        this.plan = plan;
        this.objections = objections;
        this.now = now;
    }

    /**
     * Objects unless a policy's goals hold wherever the updates may end. Holdfast places the new
     * pods as if the old ones were gone, but kube-scheduler counts those, and may then offer only
     * other nodes.
     */
    void check(String policy, ClusterView start, ClusterView likelyEnd, List<UpdateStep> all) {
        List<UpdateStep> own =
                all.stream()
                        .filter(step ->
                                step.next().stream()
                                        .anyMatch(pod ->
                                                PlannedMembers.isMember(
                                                        plan.placed(), Set.of(policy), pod)))
                        .toList();
        if (own.isEmpty() || !holds(policy, plan.placed())) {
            return;
        }
        List<PodState> old = own.stream().flatMap(step -> step.old().stream()).toList();
        boolean spreadCountsOldPods =
                own.stream()
                        .flatMap(step -> step.next().getFirst().needs().spread().stream())
                        .anyMatch(spread ->
                                old.stream()
                                        .anyMatch(pod -> spread.selector().matches(pod.labels())));
        PolicyMembers placed = plan.placed().policy(policy).orElseThrow();
        // Without a spread constraint, an old pod can only exclude nodes. Those that remain for a
        // policy that only warns are among those that AnyNode has tried.
        if (!spreadCountsOldPods
                && (!own.stream().allMatch(step -> placed.enforces(step.next().getFirst()))
                        || (own.stream().allMatch(step -> step.update().isInPlace())
                                ? holds(policy, likelyEnd)
                                : holdsBesideAllOldPods(policy, start, own)))) {
            return;
        }
        new Orders(policy)
                .danger(start, own)
                .ifPresent(danger ->
                        objections.doubt(
                                "kube-scheduler counts the old pods of %s during the rolling update, so %s"
                                        .formatted(
                                                Wording.names(
                                                        own.stream()
                                                                .map(step -> step.update().key())
                                                                .toList()),
                                                danger),
                                ToDo.of(
                                        spreadCountsOldPods && !own.getFirst().update().isInPlace()
                                                ? "add matchLabelKeys: [pod-template-hash] to the topologySpreadConstraints and enforce the policy"
                                                : "give each zone a node that can take a new pod in addition to the old ones")));
    }

    /** Tries the order in which the old pods take most nodes: all run until the end. */
    private boolean holdsBesideAllOldPods(
            String policy, ClusterView start, List<UpdateStep> steps) {
        if (steps.stream().anyMatch(step -> step.update().isInPlace())) {
            return false;
        }
        List<PodState> next = steps.stream().flatMap(step -> step.next().stream()).toList();
        ClusterView view = start.applyEach(next, Change.PodPut::new);
        for (PodState pod : next) {
            Simulation simulation = plan.simulation(view, pod, now);
            if (simulation.place(pod).host().isEmpty()) {
                return false;
            }
            view = simulation.view();
        }
        return holds(policy, withoutOldPods(view, steps));
    }

    private static ClusterView withoutOldPods(ClusterView view, List<UpdateStep> steps) {
        return view.applyEach(
                steps.stream().flatMap(step -> step.old().stream()).toList(), UpdateStep::gone);
    }

    private boolean holds(String policy, ClusterView view) {
        return plan.with(view)
                .isAlwaysTrue(policy, each -> GoalChanges.hold(each, policy, plan.scope()));
    }

    /** Tries each order in which the new pods of one policy can start and the old ones can stop. */
    private final class Orders {
        private final String policy;
        private final Set<Object> tried = new HashSet<>();

        Orders(String policy) {
            this.policy = policy;
        }

        /** Returns what may go wrong from this state on, as words that follow "so". */
        Optional<String> danger(ClusterView view, List<UpdateStep> state) {
            if (state.stream().allMatch(UpdateStep::isDone)) {
                return Optional.of(
                                "the new pods may get other nodes, on which a goal of "
                                        + policy
                                        + " fails")
                        .filter(_ -> !holds(policy, withoutOldPods(view, state)));
            }
            if (!tried.add(state.stream().map(UpdateStep::key).toList())) {
                return Optional.empty();
            }
            if (tried.size() > MOST_STATES || !plan.stepLimit().hasPlenty()) {
                return Optional.of(
                        "the nodes of the new pods depend on an order, and there are too many orders to check the goals of "
                                + policy);
            }
            List<Supplier<Optional<String>>> moves = new ArrayList<>();
            for (UpdateStep step : state) {
                for (PodState pod : step.startable().stream().toList()) {
                    for (NodeState node : choices(view.apply(new Change.PodPut(pod)), pod)) {
                        Change start = new Change.PodPut(pod.runningOn(node.name()));
                        moves.add(() ->
                                danger(view.apply(start), with(state, step.started(node.name()))));
                    }
                }
                for (PodState pod : step.stoppable()) {
                    moves.add(() ->
                            danger(
                                    view.apply(UpdateStep.gone(pod)),
                                    with(state, step.stopped(pod))));
                }
            }
            if (moves.isEmpty()) {
                return Optional.of("a new pod may find no node, and the update may stop half-way");
            }
            for (Supplier<Optional<String>> move : moves) {
                Optional<String> found = move.get();
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        private static List<UpdateStep> with(List<UpdateStep> state, UpdateStep moved) {
            return state.stream()
                    .map(step -> step.update().equals(moved.update()) ? moved : step)
                    .toList();
        }

        /**
         * Returns the nodes that a pod may get. One stands for all in a zone that have no member.
         */
        private List<NodeState> choices(ClusterView view, PodState pod) {
            PolicyMembers its = view.policy(policy).orElseThrow();
            Topology topology = view.topology(its.policy());
            Set<String> occupied = PodState.nodesOf(its.members());
            Set<Integer> cells = new HashSet<>();
            return plan.simulation(view, pod, now)
                    .places(pod)
                    .possible()
                    .filter(one ->
                            occupied.contains(one.node().name())
                                    || cells.add(topology.cell(one.id())))
                    .map(PodPlaces.OfNode::node)
                    .toList();
        }
    }
}
