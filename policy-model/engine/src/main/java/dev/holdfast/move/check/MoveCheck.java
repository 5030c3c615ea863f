package dev.holdfast.move.check;

import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.MoveAnswer;
import dev.holdfast.move.Moves;
import dev.holdfast.move.Primaries;
import dev.holdfast.move.StayReason;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.Unparking;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How one member gets a better place, or why it does not. {@link Moves} says which places are
 * better, and {@link Rebuild} whether its data may be deleted. For one thread.
 */
public final class MoveCheck {
    /** A pod that has not started on its old disk for so long is taken never to start there. */
    private static final Duration STUCK = Duration.ofMinutes(5);

    private final ClusterView view;
    private final NodeFit room;
    private final DisruptionBudgets budgets;
    private final Instant now;
    private final boolean everyPod;

    /**
     * @param room of this view
     */
    public MoveCheck(ClusterView view, NodeFit room, DisruptionBudgets budgets, Instant now) {
        this(view, room, budgets, now, view.hasEveryPod());
    }

    /**
     * @param everyPod whether the pods of all namespaces were read; the view can only guess that
     */
    public MoveCheck(
            ClusterView view,
            NodeFit room,
            DisruptionBudgets budgets,
            Instant now,
            boolean everyPod) {
        this.everyPod = everyPod;
        this.view = view;
        this.room = room;
        this.budgets = budgets;
        this.now = now;
    }

    /** Returns the move to advise next, as {@link #ifOthersAreFilled} decides. */
    public Optional<Go> next(PolicyMembers policy) {
        Moves moves = moves(view, policy);
        Set<String> primaries =
                policy.members().stream()
                        .filter(pod -> Primaries.isPrimary(view, pod))
                        .map(PodState::name)
                        .collect(Collectors.toSet());
        return moves.members().stream()
                .filter(pod -> Rebuild.waitsForLostDisk(view, pod))
                .findFirst()
                .or(() -> moves.next(primaries).map(MoveAnswer::pod))
                .flatMap(pod ->
                        ifOthersAreFilled(pod) instanceof Go go && go.way() != Way.WAIT
                                ? Optional.of(go)
                                : Optional.empty());
    }

    /** The decision about a member. */
    public MoveDecision of(PodState pod) {
        return of(pod, Aim.BETTER_PLACE);
    }

    /** Returns the decision about a member for a move with some aim. */
    public MoveDecision of(PodState pod, Aim aim) {
        MoveDecision decision = decide(pod, aim);
        if (decision instanceof Go go && go.deletesData()) {
            Optional<Refused> refused =
                    againstDisk(
                            pod,
                            go.claims().isEmpty() ? new DataStep.Move() : new DataStep.NewClaims());
            return refused.isPresent() ? refused.get() : decision;
        }
        return decision;
    }

    private Optional<Refused> againstDisk(PodState pod, DataStep step) {
        EvictionAnswer disk = Rebuild.ofDisk(view, pod, step, now);
        return disk.allowed()
                ? Optional.empty()
                : Optional.of(Refused.of(Cause.CANNOT_REBUILD, disk));
    }

    /**
     * Returns the decision that holds once a query or the user has confirmed the other members'
     * data. Use it only to advise {@code holdfast move}, which checks that itself.
     */
    public MoveDecision ifOthersAreFilled(PodState pod) {
        return decide(pod, Aim.BETTER_PLACE);
    }

    private MoveDecision decide(PodState pod, Aim aim) {
        Optional<PolicyMembers> policy = OwnerChecks.policy(view, pod);
        if (policy.isEmpty()) {
            return OwnerChecks.noPolicy(pod);
        }
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        if (hasNoCopyLeft(pod)
                && !pod.isParked()
                && !pod.terminating()
                && (node == null || node.ready())) {
            return emptied(policy.get(), view, pod, pod, Aim.ANY_PLACE);
        }
        if (node == null || node.isOutOfService()) {
            return withoutNode(policy.get(), pod, aim);
        }
        if (!node.ready()) {
            return Refused.of(
                    Cause.NOT_RUNNING,
                    "node %s of %s is not Ready, so its pod may not end"
                            .formatted(node.name(), pod.name()),
                    ToDo.of(
                            "bring the node back; if it is gone, this command says whether to fence or to delete it",
                            ShellCommand.of("holdfast", "survive", "-n", pod.namespace())));
        }
        if (pod.terminating()) {
            return Go.waitFor(pod);
        }
        Optional<String> unhealthy = RoleHealth.whyDown(view.at(now), pod);
        if (unhealthy.isPresent()) {
            return Refused.of(
                    Cause.NOT_RUNNING,
                    pod.name() + " counts as down: " + unhealthy.get(),
                    ToDo.of(new Remedy.WaitForHealth(List.of(pod.name()))));
        }
        return pod.ready() ? running(policy.get(), pod, node) : notReady(policy.get(), pod);
    }

    /** Such a member cannot start anywhere, as one whose local disk is gone. */
    private boolean hasNoCopyLeft(PodState pod) {
        return DataVolume.allOf(view, pod).stream().anyMatch(data -> data.hasNoCopyLeft(view));
    }

    private MoveDecision running(PolicyMembers policy, PodState pod, NodeState node) {
        Moves moves = moves(view, policy);
        if (!(moves.of(pod) instanceof StayReason stay)) {
            return evicted(moves, pod, node);
        }
        return switch (stay.cause()) {
            case VOLUME_CANNOT_FOLLOW -> emptied(policy, view, pod, pod, Aim.BETTER_PLACE);
            case NO_GAIN -> {
                NextPod next = new NextPod(view, room, pod, now);
                boolean closed = !Moves.isOpen(pod, node);
                if (closed && next.fitsNowhere() && !pod.claims().isEmpty()) {
                    yield emptied(policy, view, pod, pod, Aim.ANY_PLACE);
                }
                boolean leaves = !next.nodes().isEmpty() && !next.nodes().contains(node.name());
                yield closed || leaves ? evicted(moves, pod, node) : isWellPlaced(pod);
            }
            case NOT_RUNNING, TOO_MUCH_WORK ->
                    new Refused(Cause.NO_BETTER_PLACE, true, List.of(stay.text()), List.of());
            case CHANGES_RACK, VOLUME_IN_USE -> Refused.of(Cause.NO_BETTER_PLACE, stay.text());
            case DELETES_DATA,
                    NO_CONTROLLER,
                    OPERATOR_AWAY,
                    NOT_ENFORCED,
                    NOT_MODELLED,
                    MAY_NOT_GAIN,
                    OUTAGE,
                    NO_ROOM,
                    EVICTION_REFUSED ->
                    evicted(moves, pod, node);
        };
    }

    private static Refused isWellPlaced(PodState pod) {
        return Refused.of(
                Cause.NO_BETTER_PLACE,
                "no other place is better for " + pod.name(),
                pod.isParked()
                        ? unpark(pod)
                        : ToDo.of(
                                "cordon its node if it must leave; or see what else helps",
                                ShellCommand.of("holdfast", "advise", "-n", pod.namespace())));
    }

    private static ToDo unpark(PodState pod) {
        return ToDo.of("let it start", HoldfastCommand.unpark(pod.namespace(), pod.name()));
    }

    /** A disk that was replaced with its node keeps the pod from starting, for ever. */
    private MoveDecision notReady(PolicyMembers policy, PodState pod) {
        if (pod.past() == PodState.Past.WAS_READY) {
            return Refused.of(
                    Cause.NOT_RUNNING,
                    pod.name() + " is not Ready",
                    ToDo.of("wait until it is, or repair it"));
        }
        boolean stuck =
                pod.past() == PodState.Past.NEVER_READY
                        && now.getEpochSecond() - pod.created() > STUCK.toSeconds()
                        && !MemberHistory.of(view, pod.namespace(), pod.name()).neverServed()
                        && DataVolume.allOf(view, pod).stream().anyMatch(DataVolume::isOnOneNode);
        return stuck ? emptied(policy, view, pod, pod, Aim.ANY_PLACE) : Go.waitFor(pod);
    }

    private MoveDecision withoutNode(PolicyMembers policy, PodState pod, Aim aim) {
        ClusterView free = view;
        PodState member = pod;
        if (pod.isParked()) {
            Unparking unparking = Unparking.of(view, pod);
            member = unparking.pod();
            free = free.applyAll(unparking.changes());
        }
        NextPod next = new NextPod(free, room, member, now);
        boolean tied = !MemberHistory.of(view, pod.namespace(), pod.name()).waitsForAVolume();
        if ((aim == Aim.ANY_PLACE && pod.isParked())
                || (next.fitsNowhere() && tied && !pod.claims().isEmpty())) {
            return emptied(policy, free, member, pod, Aim.ANY_PLACE);
        }
        if (next.nodes().isEmpty()) {
            return next.withoutRoom().orElseThrow();
        }
        if (!pod.isParked()) {
            return Go.waitFor(pod);
        }
        // It is judged where it would run with the volumes that it has.
        PodState back = member.runningOn(next.nodes().getFirst());
        ClusterView running = free.apply(new Change.PodPut(back));
        // Reports know it as down, and a member that is down gains nowhere.
        running =
                running.applyEach(
                        view.reportsOf(pod),
                        report -> new Change.ReportGone(pod.namespace(), report.report().name()));
        return moves(running, policy).of(back) instanceof StayReason stay
                        && stay.cause() == StayReason.Cause.VOLUME_CANNOT_FOLLOW
                ? emptied(policy, running, back, pod, Aim.BETTER_PLACE)
                : isWellPlaced(pod);
    }

    /** With the volumes that it has. */
    private MoveDecision evicted(Moves moves, PodState pod, NodeState from) {
        Recreation recreation = Recreation.of(view, pod);
        if (recreation != Recreation.AT_ONCE) {
            return Refused.of(
                    Cause.OWNER,
                    "%s would not start on another node: %s"
                            .formatted(pod.name(), recreation.text()));
        }
        NextPod next = new NextPod(view, room, pod, now);
        Set<String> better = Set.copyOf(moves.better(pod));
        EvictionAnswer eviction = Eviction.of(view, pod, PodAction.MOVE, now);
        boolean deletesData = moves.deletesData(pod) || !eviction.losses().isEmpty();
        return next.withoutRoom()
                .or(() ->
                        next.unless(one ->
                                !one.node().equals(from)
                                        && !moves.changesRack(pod, from, one.node())
                                        && (one.allowedByPolicy()
                                                || better.contains(one.node().name()))))
                .or(() -> notModelled(pod))
                .or(() -> OwnerChecks.againstNextPod(view, pod))
                .or(() -> deletesData ? againstRebuild(pod, new DataStep.Move()) : Optional.empty())
                // The eviction asks about the data too, and a query or the user may yet prove it.
                .or(() ->
                        deletesData && !eviction.allowed()
                                ? againstDisk(pod, new DataStep.Move())
                                : Optional.empty())
                .or(() -> againstEviction(pod))
                .<MoveDecision>map(refused -> refused)
                .orElseGet(() ->
                        new Go(
                                Way.EVICT,
                                pod,
                                next.nodes(),
                                List.of(),
                                deletesData,
                                Aim.BETTER_PLACE,
                                cautions(pod)));
    }

    /**
     * With new claims.
     *
     * @param compared the view in which {@code member} is at the place that is to be bettered
     * @param pod the member as it is
     */
    private MoveDecision emptied(
            PolicyMembers policy, ClusterView compared, PodState member, PodState pod, Aim aim) {
        @Nullable StatefulSetState owner = OwnerChecks.statefulSet(view, pod);
        if (owner == null) {
            return OwnerChecks.noStatefulSet(pod);
        }
        NewClaims claims = NewClaims.of(compared, owner, member);
        NextPod next = new NextPod(claims.view(), room, claims.pod(), now);
        boolean held = hasNoCopyLeft(pod) || new NextPod(compared, room, member, now).fitsNowhere();
        Optional<Refused> unparkable = OwnerChecks.againstHolding(owner, policy, pod);
        // Parking also holds a member whose node is uncordoned meanwhile.
        boolean parks =
                pod.isParked()
                        || !held
                        || (unparkable.isEmpty() && owner.parallel() && pod.ready());
        Optional<Refused> against =
                againstRebuild(pod, new DataStep.NewClaims())
                        .or(claims::againstDeletion)
                        .or(next::withoutRoom)
                        .or(() ->
                                aim == Aim.ANY_PLACE
                                        ? Optional.empty()
                                        : noGain(policy, claims, next))
                        .or(() -> pod.ready() ? notModelled(pod) : Optional.empty())
                        .or(() ->
                                pod.ready()
                                        ? notModelled(owner.pod(0).with(it -> it.name = pod.name()))
                                        : Optional.empty())
                        .or(() -> unparkable.filter(_ -> parks).map(MoveCheck::orCordon))
                        .or(() -> OwnerChecks.againstNextPod(view, pod))
                        .or(() -> ParkCheck.againstStop(view, budgets, pod, now));
        if (against.isPresent()) {
            return against.get();
        }
        List<String> cautions = new ArrayList<>(cautions(pod));
        cautions.addAll(new MoveCautions(view, pod, now).ofDeleting());
        for (String loss : Rebuild.of(view, pod, new DataStep.NewClaims(), now).losses()) {
            cautions.add(loss + ". If its disk can come back, wait for it.");
        }
        if (parks && !owner.parallel()) {
            cautions.add(
                    "While its PVCs are deleted, StatefulSet %s recreates no pod after it. If this command is stopped, run it again."
                            .formatted(owner.name()));
        }
        if (hasNoCopyLeft(pod)) {
            cautions.add(
                    "Check first that its storage system cannot salvage a copy of its volume.");
        }
        if (aim == Aim.ANY_PLACE && !held && !pod.isParked()) {
            cautions.add(
                    "Check first that its disk is lost: a member that is not Ready may still recover from it.");
        }
        if (changesRack(moves(compared, policy), member, next)) {
            cautions.add("Check first that the database lets it come back in another rack.");
        }
        if (aim == Aim.ANY_PLACE
                && (!next.isWellPlaced()
                        || (claims.againstSteering().isPresent() && !claims.followThePod()))) {
            cautions.add("Holdfast does not choose the place of its new volumes.");
        }
        Way way = parks ? Way.PARK_AND_EMPTY : Way.EVICT_AND_EMPTY;
        return new Go(way, pod, next.nodes(), claims.old(), true, aim, cautions);
    }

    private boolean changesRack(Moves moves, PodState member, NextPod next) {
        @Nullable NodeState from = member.node().map(view::node).orElse(null);
        return from != null
                && next.nodes().stream()
                        .map(view::node)
                        .anyMatch(to -> to != null && moves.changesRack(member, from, to));
    }

    private Optional<Refused> noGain(PolicyMembers policy, NewClaims claims, NextPod next) {
        Set<String> better = Set.copyOf(moves(claims.view(), policy).better(claims.pod()));
        return claims.againstSteering()
                .or(() -> next.unless(one -> better.contains(one.node().name())));
    }

    private static Refused orCordon(Refused unparkable) {
        List<ToDo> toDo = new ArrayList<>(unparkable.toDo());
        toDo.add(ToDo.of("or cordon all nodes that can attach its volumes, and run this again"));
        return new Refused(unparkable.cause(), unparkable.unknown(), unparkable.why(), toDo);
    }

    private Optional<Refused> againstRebuild(PodState pod, DataStep step) {
        EvictionAnswer answer = Rebuild.of(view, pod, step, now);
        return answer.allowed()
                ? Optional.empty()
                : Optional.of(Refused.of(Cause.CANNOT_REBUILD, answer));
    }

    private Optional<Refused> againstEviction(PodState pod) {
        EvictionAnswer answer = Eviction.of(view, pod, PodAction.MOVE, now);
        if (!answer.allowed()) {
            return Optional.of(Refused.of(Cause.MAY_NOT_GO, answer));
        }
        return answer.outages().isEmpty()
                ? ParkCheck.againstByBudget(budgets, pod)
                : Optional.of(new Refused(Cause.MAY_NOT_GO, false, answer.outages(), List.of()));
    }

    private static Optional<Refused> notModelled(PodState pod) {
        if (Moves.isModelled(pod)) {
            return Optional.empty();
        }
        String why =
                "%s may not start on another node; not checked: %s"
                        .formatted(pod.name(), String.join(", ", pod.needs().notModelled()));
        return Optional.of(new Refused(Cause.UNSTEERED, true, List.of(why), List.of()));
    }

    private List<String> cautions(PodState pod) {
        return pod.needs().requests().isEmpty() || everyPod
                ? List.of()
                : List.of("Check first that it fits there: not all namespaces were read.");
    }

    private Moves moves(ClusterView state, PolicyMembers policy) {
        String namespace = policy.policy().namespace();
        PolicyMembers current =
                Objects.requireNonNull(state.policy(namespace, policy.policy().name()));
        return new Moves(state, current, room.in(state, namespace)::takes, now);
    }
}
