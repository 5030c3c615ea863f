package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.fit.Successor;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.manifest.PodUpdate;
import dev.holdfast.whatif.PodPlaces;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Walks through the updates of a manifest as their controllers would. The plan has placed the new
 * pods as if all old ones were gone. But the old pods stop one after the other: each stop must
 * leave the database working, and each new pod needs a node while other old pods still hold theirs.
 * So a yes needs that every step is safe, that the update ends, and that the goals hold where it
 * ends.
 *
 * <p>Use an instance for one question, on one thread.
 *
 * <p>Controllers follow {@code maxSurge}, {@code maxUnavailable}, {@code partition} and {@code
 * OnDelete}. A StatefulSet honours {@code maxUnavailable} by default only since Kubernetes 1.37.
 * Each order of replacing the pods is tried. The answer is unknown if one order ends with a failing
 * goal or a Pending pod, or if there are over 2,000 states to try.
 *
 * <p>CloudNativePG and Zalando's operator begin no update while a member is down. Strimzi and ECK
 * replace such a member first. The Prometheus operator stops all pods at once to change their
 * storage.
 */
final class UpdateReplay {
    /**
     * Limits the intermediate states that are tried for one policy. Each costs the placement of a
     * pod.
     */
    private static final int MOST_STATES = 2_000;

    private final Situation situation;
    private final Databases before;
    private final PlannedState plan;
    private final PlanObjections objections;
    private final Map<String, Member> members;
    private final PlannedAdmission admission;
    private final List<PodUpdate> updates;

    /**
     * Prepares the replay of those updates that the question is about.
     *
     * @param members where the plan has put the pods, by {@code namespace/name}
     */
    UpdateReplay(
            Situation situation,
            Databases before,
            List<PodUpdate> all,
            PlannedState plan,
            Map<String, Member> members,
            PlanObjections objections) {
        this.situation = situation;
        this.before = before;
        this.plan = plan;
        this.members = members;
        this.objections = objections;
        this.admission = new PlannedAdmission(situation.view(), plan.stepLimit());
        this.updates =
                all.stream()
                        .filter(update ->
                                !update.isInPlace()
                                        || update.replaced().stream().allMatch(plan.scope()::has))
                        .toList();
    }

    /**
     * Adds what speaks against the updates to the objections.
     *
     * @param planned the cluster after the manifest, before any new pod has a node
     * @param judged the same with the policies that presets add
     * @param isGuarded tests whether Holdfast would refuse to let a pod stop while too many are
     *     down
     */
    void run(
            ClusterView planned,
            ClusterView judged,
            Set<String> policies,
            Predicate<PodState> isGuarded) {
        updates.forEach(update -> noteHeldPods(update, judged));
        List<UpdateStep> first =
                updates.stream()
                        .filter(update -> !update.replaced().isEmpty())
                        .map(update -> firstStep(update, judged))
                        .toList();
        if (first.isEmpty()) {
            return;
        }
        plan.stepLimit().countDiscovery(planned);
        new UpdateStops(
                        situation,
                        before,
                        situation.databases(beforeFirstStep(planned, first)),
                        isGuarded,
                        objections,
                        plan.stepLimit())
                .judge(first);
        // A pod without a node at the end has its objection already.
        List<UpdateStep> rolling =
                first.stream()
                        .filter(step ->
                                step.update().controller() != PodUpdate.Controller.DAEMON_SET
                                        && !step.update().pace().equals(PodUpdate.Pace.ALL_AT_ONCE)
                                        && step.next().stream()
                                                .allMatch(pod -> nodeOf(pod).isPresent()))
                        .toList();
        ClusterView start = beforeFirstStep(judged, rolling);
        walkAll(start, rolling)
                .filter(_ ->
                        !plan.scope().takesNodes()
                                && !objections.isNo()
                                && !objections.verdict().isProbable())
                .ifPresent(
                        end -> policies.forEach(policy -> checkEnds(policy, start, end, rolling)));
    }

    /** Reports the pods that a controller leaves as they are. */
    private void noteHeldPods(PodUpdate update, ClusterView judged) {
        if (!update.waitsFor().isEmpty()) {
            PodState first = update.waitsFor().getFirst();
            objections.podMayNotStart(
                    "the update of %s does not begin until %s is Ready"
                            .formatted(update.key(), first.name()),
                    ToDo.of(
                            update.controller() == PodUpdate.Controller.STATEFUL_SET
                                    ? "wait for that pod, or repair it. If this change is the repair, apply it and then delete the pod, since the StatefulSet does not replace it"
                                    : "wait for that pod, or repair it"));
        }
        if (update.controller() == PodUpdate.Controller.PAUSED_DEPLOYMENT
                && !update.successors().isEmpty()) {
            objections.podMayNotStart(
                    "%s is paused, so it starts no pod of this template".formatted(update.key()),
                    ToDo.of("set paused: false"));
        }
        if (update.kept().isEmpty()) {
            return;
        }
        objections.note(
                "The old pod template stays in %s, because %s."
                        .formatted(
                                Wording.names(update.kept().stream().map(PodState::name).toList()),
                                switch (update.controller()) {
                                    case PAUSED_DEPLOYMENT -> update.key() + " is paused";
                                    case REPLICA_SET -> "a ReplicaSet replaces no running pod";
                                    default ->
                                            "the updateStrategy of "
                                                    + update.key()
                                                    + " replaces no such pod";
                                }));
        // With OnDelete, the next drain or crash brings the new template.
        PodState old = update.kept().getLast();
        StatefulSetState.of(judged, old)
                .ifPresent(set ->
                        UpdateStops.objectToLeftData(
                                before.view(),
                                old,
                                set.pod(old.ordinal().orElseThrow() - set.firstOrdinal()),
                                objections));
        StatefulSetState.of(judged, old)
                .map(set ->
                        PodAdmission.admitted(
                                judged, set.pod(old.ordinal().orElseThrow() - set.firstOrdinal())))
                .filter(next ->
                        places(judged.apply(new Change.PodPut(next)), next).likely().isEmpty())
                .ifPresent(_ ->
                        objections.podMayNotStart(
                                "%s would find no node once it is restarted with the new template"
                                        .formatted(old.key())));
    }

    private UpdateStep firstStep(PodUpdate update, ClusterView judged) {
        List<PodState> next =
                update.successors().stream()
                        .flatMap(name -> Stream.ofNullable(judged.pod(update.namespace(), name)))
                        .map(pod -> Successor.asCreated(pod, situation.now()))
                        .toList();
        // Fewer replicas may have removed some.
        List<PodState> old =
                update.replaced().stream()
                        .filter(pod ->
                                !update.isInPlace()
                                        || judged.pod(pod.namespace(), pod.name()) != null)
                        .toList();
        return new UpdateStep(update, old, next, List.of());
    }

    private Optional<String> nodeOf(PodState pod) {
        return Optional.ofNullable(members.get(pod.key())).flatMap(Member::node);
    }

    /**
     * Returns the cluster in which the plan's other new pods run, and these updates have not begun.
     */
    private ClusterView beforeFirstStep(ClusterView planned, List<UpdateStep> first) {
        List<Change> changes = new ArrayList<>();
        for (String namespace : planned.namespacesWithPendingPods()) {
            for (PodState pod : planned.pendingPods(namespace)) {
                nodeOf(pod)
                        .filter(_ -> admission.isNew(pod) || !isPendingNow(pod))
                        .ifPresent(node -> changes.add(new Change.PodPut(pod.runningOn(node))));
            }
        }
        for (UpdateStep step : first) {
            if (step.update().controller() != PodUpdate.Controller.DAEMON_SET) {
                step.next().forEach(pod -> changes.add(UpdateStep.gone(pod)));
                step.old().forEach(pod -> changes.add(new Change.PodPut(pod)));
            }
        }
        plan.stepLimit().spend(10L * changes.size());
        return planned.applyAll(changes);
    }

    private boolean isPendingNow(PodState pod) {
        return Optional.ofNullable(situation.view().pod(pod.namespace(), pod.name()))
                .filter(PodState::isPending)
                .isPresent();
    }

    /** A cluster, and where an update stands in it. */
    private record Reached(ClusterView view, UpdateStep step) {}

    /**
     * Takes each update to its end, with the nodes that kube-scheduler most likely chooses. One
     * that hangs may go on when another has made room. Returns the cluster afterwards, unless an
     * update hangs.
     */
    private Optional<ClusterView> walkAll(ClusterView start, List<UpdateStep> first) {
        ClusterView view = start;
        List<UpdateStep> open = first;
        while (!open.isEmpty()) {
            List<UpdateStep> hanging = new ArrayList<>();
            for (UpdateStep step : open) {
                Reached reached = walk(view, step);
                view = reached.view;
                if (!reached.step.isDone()) {
                    hanging.add(reached.step);
                }
            }
            if (hanging.size() == open.size()) {
                for (UpdateStep step : hanging) {
                    objectToHang(view, step);
                }
                return Optional.empty();
            }
            open = hanging;
        }
        return Optional.of(view);
    }

    private Reached walk(ClusterView start, UpdateStep first) {
        ClusterView view = start;
        UpdateStep step = first;
        while (!step.isDone()) {
            List<PodState> stoppable = step.stoppable();
            if (!stoppable.isEmpty()) {
                view = view.apply(UpdateStep.gone(stoppable.getFirst()));
                step = step.stopped(stoppable.getFirst());
                continue;
            }
            PodState pod = step.next().getFirst();
            Optional<NodeState> node = places(view.apply(new Change.PodPut(pod)), pod).likely();
            if (node.isEmpty() || isRefused(view, pod)) {
                return new Reached(view, step);
            }
            view = view.apply(new Change.PodPut(pod.runningOn(node.get().name())));
            step = step.started(node.get().name());
        }
        return new Reached(view.applyEach(step.old(), UpdateStep::gone), step);
    }

    private boolean isRefused(ClusterView view, PodState pod) {
        return admission.isNew(pod) && admission.refusal(view, pod).isPresent();
    }

    private PodPlaces places(ClusterView view, PodState pod) {
        plan.stepLimit().countNodeTests(view, pod, 2 * view.nodeCount());
        return PodPlaces.of(view, pod, situation.now());
    }

    /**
     * The hang is certain unless it may follow from a choice: of an old pod to stop, or of a node.
     */
    private void objectToHang(ClusterView view, UpdateStep step) {
        PodUpdate update = step.update();
        PodState pod = step.next().getFirst();
        boolean surges = update.pace().maxUnavailable() == 0;
        boolean certain =
                !pod.needs().mayPreempt()
                        && (surges
                                || (update.isInPlace()
                                        && update.pace().maxUnavailable() == 1
                                        && step.nodes().isEmpty()));
        objections.addForPods(
                certain,
                "the rolling update of %s %s hang: a new pod %s while old ones run"
                        .formatted(
                                update.key(),
                                certain || surges ? "would" : "may",
                                isRefused(view, pod) ? "exceeds a ResourceQuota" : "has no node"),
                Optional.of(
                        ToDo.of(
                                surges
                                        ? "give it maxSurge: 0 and maxUnavailable: 1 in strategy.rollingUpdate"
                                        : "add a node that can take a new pod in addition to the old ones")));
    }

    /**
     * Objects unless a policy's goals hold wherever the updates may end. Holdfast places the new
     * pods as if the old ones were gone, but kube-scheduler counts those, and may then offer only
     * other nodes.
     */
    private void checkEnds(
            String policy, ClusterView start, ClusterView likelyEnd, List<UpdateStep> all) {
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
        // policy
        // that only warns are among those that AnyNode has tried.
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
            Optional<NodeState> node = places(view, pod).likely();
            if (node.isEmpty()) {
                return false;
            }
            view = view.apply(new Change.PodPut(pod.runningOn(node.get().name())));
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
            return places(view, pod)
                    .possible()
                    .filter(one ->
                            occupied.contains(one.node().name())
                                    || cells.add(topology.cell(one.id())))
                    .map(PodPlaces.OfNode::node)
                    .toList();
        }
    }
}
