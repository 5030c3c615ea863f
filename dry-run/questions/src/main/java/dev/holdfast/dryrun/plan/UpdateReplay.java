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
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.PodUpdate;
import dev.holdfast.whatif.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
                .ifPresent(end ->
                        policies.forEach(policy ->
                                new UpdateEnds(plan, objections, situation.now())
                                        .check(policy, start, end, rolling)));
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
                        simulation(judged.apply(new Change.PodPut(next)), next)
                                .place(next)
                                .host()
                                .isEmpty())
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
            Simulation next = simulation(view.apply(new Change.PodPut(pod)), pod);
            Optional<NodeState> node = next.place(pod).host();
            if (node.isEmpty() || isRefused(view, pod)) {
                return new Reached(view, step);
            }
            view = next.view();
            step = step.started(node.get().name());
        }
        return new Reached(view.applyEach(step.old(), UpdateStep::gone), step);
    }

    private boolean isRefused(ClusterView view, PodState pod) {
        return admission.isNew(pod) && admission.refusal(view, pod).isPresent();
    }

    private Simulation simulation(ClusterView view, PodState pod) {
        return plan.simulation(view, pod, situation.now());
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
}
