package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Evict;
import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.kube.Evictions;
import dev.holdfast.move.Move;
import dev.holdfast.move.NextPod;
import dev.holdfast.move.StayReason;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.reason.ShellCommand;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine that moves the members of one policy to better nodes, one at a time. It plans a
 * move, waits until the move is stored in the policy's status, checks everything again, and evicts
 * the pod. When the move has ended, it records whether the move helped. A new leader starts from
 * the history in the status.
 */
final class PolicyMoves {
    /** A pod that is still there so long after its eviction was not evicted. */
    static final Duration IN_DOUBT = Duration.ofSeconds(30);

    /** A webhook that denies an eviction may have an operator restart the pod within this time. */
    static final Duration AFTER_DENIAL = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(PolicyMoves.class);

    private final MoveApi api;
    private final MoveRoom room;
    private final DefaultMoves defaults;
    private final StableNodes nodes;
    private final MoveEvents events;
    private final MoveMetrics metrics;
    private final BooleanSupplier mayWrite;

    /** By then a new leader has seen the open moves of all policies. */
    private final Instant knowsOthersAt;

    private MoveHistory history;

    /** The open move, while this leader has still to evict its pod. */
    private @Nullable Move planned;

    /** Until when the pod of the open move may have been evicted although the view has it. */
    private Instant evictionUncertainUntil;

    /**
     * The last answer of the API server against a move. It stands until {@link #refusalExpiresAt}.
     */
    private @Nullable Wait cachedRefusal;

    private Instant refusalExpiresAt = Instant.MIN;

    /** How a webhook has denied the eviction of the open move. */
    private @Nullable Wait denial;

    private @Nullable MoveNotice notice;

    /** What the move is for that the last step has found, and that no caution holds up. */
    private Optional<Move.Aim> aim = Optional.empty();

    private boolean asked;

    /** What all policies share. */
    record Shared(
            MoveApi api,
            MoveRoom room,
            DefaultMoves defaults,
            StableNodes nodes,
            MoveEvents events,
            MoveMetrics metrics,
            BooleanSupplier mayWrite) {}

    /**
     * @param stored what the last leader wrote
     */
    PolicyMoves(Shared shared, MoveBackStatus stored, Instant now) {
        this.api = shared.api;
        this.room = shared.room;
        this.defaults = shared.defaults;
        this.nodes = shared.nodes;
        this.knowsOthersAt = now.plus(IN_DOUBT);
        this.events = shared.events;
        this.metrics = shared.metrics;
        this.mayWrite = shared.mayWrite;
        this.history = new MoveHistory(stored);
        this.evictionUncertainUntil = now.plus(IN_DOUBT);
    }

    MoveBackStatus history() {
        return history.status();
    }

    /** What the next move or the open one is for; empty without one. */
    Optional<Move.Aim> aim() {
        return aim;
    }

    /** Whether the last step asked the API server. */
    boolean hasAsked() {
        return asked;
    }

    /** Takes the next step of the state machine, and returns what the policy then waits for. */
    Wait step(NextMove next, PolicyStatus stored) {
        asked = false;
        Optional<MoveStatus> open = history.open();
        Optional<Wait> underWay = open.flatMap(move -> finish(next, move, stored));
        if (underWay.isPresent()) {
            // A new leader does not know what the open move is for.
            aim = aim.or(() -> Optional.of(Move.Aim.GOAL));
            return underWay.get();
        }
        aim = Optional.empty();
        return switch (decide(next, stored, history)) {
            case Wait wait -> wait;
            case Evict evict -> {
                DataPlacementPolicy policy = next.policy().policy();
                history = history.begun(evict.move(), policy.generation(), next.now());
                planned = evict.move();
                room.reserve(policy.key(), evict, next.now());
                yield moving(history.open().orElseThrow(), MovesBack.GAP);
            }
        };
    }

    private static Wait moving(MoveStatus move, Duration again) {
        return new Wait(
                MoveState.Moving, "%s moves from %s".formatted(move.pod(), move.from()), again);
    }

    /** Continues the open move; empty once it has ended. */
    private Optional<Wait> finish(NextMove next, MoveStatus move, PolicyStatus stored) {
        DataPlacementPolicy policy = next.policy().policy();
        if (next.untouched(move).isPresent()) {
            if (planned != null) {
                boolean written = stored.moveBack().equals(Optional.of(history.status()));
                return Optional.of(
                        written ? evict(next, move, stored) : moving(move, MovesBack.GAP));
            }
            if (next.now().isBefore(evictionUncertainUntil)) {
                return Optional.of(
                        denial != null
                                ? denial
                                : moving(
                                        move,
                                        Duration.between(next.now(), evictionUncertainUntil)));
            }
            if (denial != null) {
                // It counts as a miss, or the webhook would be asked again and again.
                events.missed(policy, denial.message());
                end(false);
                return Optional.empty();
            }
        }
        denial = null;
        if (planned != null || next.untouched(move).isPresent()) {
            cancel(policy);
            return Optional.empty();
        }
        Optional<NextPod> successor = next.successor(move);
        Optional<String> node = successor.flatMap(its -> its.pod().node());
        if (node.isPresent()) {
            room.release(policy.key());
        }
        Optional<Wait> lag = next.lag();
        if (lag.isPresent()) {
            return Optional.of(
                    underWay(
                            next,
                            move,
                            lag.get(),
                            successor.filter(its -> its.pod().ready()).isPresent()));
        }
        boolean forGoal =
                successor.filter(its -> next.hasGained(its.pod(), move.from())).isPresent();
        boolean gained =
                forGoal
                        || successor
                                .map(its -> next.isAtHome(its, move.from()))
                                .orElse(next.result() == Result.HOLD);
        end(gained);
        if (!gained) {
            events.missed(policy, move, node.orElse("no node"));
        } else if (forGoal && next.result() == Result.HOLD) {
            history = history.withoutMisses();
        }
        return Optional.empty();
    }

    private static Wait underWay(NextMove next, MoveStatus move, Wait lag, boolean back) {
        Duration left =
                Duration.between(
                        next.now(), MoveHistory.time(move).plus(DefaultMoves.LONGEST_TURN));
        if (back || left.isPositive()) {
            String text = "%s moves from %s; %s".formatted(move.pod(), move.from(), lag.message());
            return new Wait(
                    MoveState.Moving,
                    text,
                    lag.again().or(() -> Optional.of(left).filter(_ -> !back)));
        }
        String command =
                ShellCommand.of(
                        "kubectl",
                        "describe",
                        "pod",
                        "-n",
                        next.policy().policy().namespace(),
                        next.successor(move).map(its -> its.pod().name()).orElse(move.pod()));
        return new Wait(
                        MoveState.NeedsPerson,
                        "%s was evicted from %s at %s, and is not back; %s. To see why: %s"
                                .formatted(
                                        move.pod(), move.from(), move.at(), lag.message(), command),
                        lag.again())
                .with(command);
    }

    private void end(boolean gained) {
        history = history.ended(gained);
        metrics.ended(gained);
        denial = null;
    }

    private void cancel(DataPlacementPolicy policy) {
        history = history.cancelled();
        planned = null;
        room.release(policy.key());
    }

    /** Seconds have passed since the move was planned, so everything is asked again. */
    private Wait evict(NextMove next, MoveStatus open, PolicyStatus stored) {
        DataPlacementPolicy policy = next.policy().policy();
        next.askOnlyAbout(open.pod());
        MoveStep step = decide(next, stored, history.cancelled());
        if (!(step instanceof Evict(Move move, String _)) || !mayWrite.getAsBoolean()) {
            cancel(policy);
            return new Wait(
                    MoveState.WaitingForTurn,
                    "the move of %s is cancelled".formatted(open.pod()),
                    MovesBack.GAP);
        }
        planned = null;
        evictionUncertainUntil = next.now().plus(IN_DOUBT);
        try {
            Optional<String> refusal = api.evict(move.pod(), false);
            if (refusal.filter(Evictions::isDenial).isPresent()) {
                // The pod may be restarted all the same, so the move stays open.
                evictionUncertainUntil = next.now().plus(AFTER_DENIAL);
                denial = MoveProbes.refused(move.pod(), refusal.get());
                notice = null;
                return denial;
            }
            if (refusal.isPresent()) {
                cancel(policy);
                return cacheRefusal(MoveProbes.refused(move.pod(), refusal.get()), next.now());
            }
        } catch (KubernetesClientException e) {
            // The eviction may have been carried out, so the move stays open.
            return failed(policy, e);
        }
        LOG.atInfo()
                .addKeyValue("pod", move.pod().key())
                .addKeyValue("node", move.from())
                .log(
                        move.aim() == Move.Aim.GOAL
                                ? "evicted the pod, because the database survives more failures with it on another node"
                                : "evicted the pod, because another node has a copy of its volume");
        notice = null;
        metrics.evicted();
        events.evicted(policy, move);
        return moving(open, IN_DOUBT);
    }

    /**
     * @param past the moves that count against the limits
     */
    private MoveStep decide(NextMove next, PolicyStatus stored, MoveHistory past) {
        DataPlacementPolicy policy = next.policy().policy();
        if (!next.policy().isEnforced()) {
            return new Wait(
                    MoveState.NotEnforced, "members are moved only under enforcement: Enforce");
        }
        if (next.wish() == MoveWish.REFUSED) {
            return new Wait(
                    MoveState.OptedOut,
                    "the database or its namespace opts out with " + WellKnown.MOVE_BACK);
        }
        MoveHistory limits = past.isBefore(policy.generation()) ? forgive(past) : past;
        if (!next.isNeeded()) {
            return idle(next, Optional.empty());
        }
        Optional<Wait> lag = next.lag();
        if (lag.isPresent()) {
            return lag.get();
        }
        Optional<Wait> held = Optional.empty();
        while (next.answer().orElse(null) instanceof Move move) {
            Optional<Wait> hold = next.hold(move, limits);
            if (hold.isEmpty()) {
                aim = Optional.of(move.aim());
                return limits.limit(next.wanted(), move.aim(), next.now())
                        .or(() -> notInEffect(stored, policy))
                        .or(() -> next.tooEarly(move, nodes))
                        .map(MoveStep.class::cast)
                        .orElseGet(() ->
                                next.isByDefault()
                                        ? byDefault(next, move, limits)
                                        : confirm(next, move, limits));
            }
            if (held.isEmpty()) {
                held = hold;
                aim = Optional.of(move.aim());
            }
            next.passOver(move);
        }
        return idle(next, held.or(() -> next.answer().map(StayReason.class::cast).map(next::of)));
    }

    private MoveHistory forgive(MoveHistory past) {
        history = history.withoutMisses();
        return past.withoutMisses();
    }

    /** Returns the wait while no member may move. */
    private Wait idle(NextMove next, Optional<Wait> obstacle) {
        if (next.result() == Result.FAIL) {
            return obstacle.orElse(
                    new Wait(
                            MoveState.NoGain,
                            "no member makes the database safer on a node that is Ready"));
        }
        if (next.result() == Result.HOLD
                && obstacle.filter(wait -> wait.state() != MoveState.NeedsPerson).isEmpty()) {
            history = history.withoutMisses();
        }
        // A report turns stale without an event.
        return obstacle.orElse(
                new Wait(
                        MoveState.NothingToMove,
                        "no goal is known to fail"
                                + (next.isNeeded()
                                        ? ", and no restart brings a remote member to a copy"
                                        : ""),
                        Optional.of(MoveProbes.RETRY_DELAY)
                                .filter(_ ->
                                        next.view()
                                                .hasReports(next.policy().policy().namespace()))));
    }

    /**
     * Announces a move that nobody asked for, and makes it when its time and its turn have come.
     */
    private MoveStep byDefault(NextMove next, Move move, MoveHistory past) {
        Instant now = next.now();
        if (now.isBefore(knowsOthersAt) || next.view().awaitsFacts(next.policy())) {
            return new Wait(
                    MoveState.WaitingForTurn,
                    "Holdfast is still reading the databases",
                    MoveProbes.RETRY_DELAY);
        }
        Duration ahead = defaults.times().of(MoveTimes.NOTICE);
        Optional<MoveTimes.Earliest> earliest =
                defaults.times().earliest(next.view(), next.policy().members(), now);
        Optional<Wait> early =
                earliest.flatMap(its ->
                        MoveHistory.until(
                                its.state(),
                                move.pod().name() + " is to move, but " + its.why(),
                                its.time(),
                                now));
        Duration untilNotice =
                Duration.between(now, earliest.map(MoveTimes.Earliest::time).orElse(now))
                        .minus(ahead);
        if (untilNotice.isPositive()) {
            return new Wait(early.orElseThrow().state(), early.get().message(), untilNotice);
        }
        Optional<MoveNotice> given =
                Optional.ofNullable(notice).filter(its -> !its.hasExpired(now));
        Optional<Wait> wait =
                given.flatMap(its ->
                        its.pending(ahead, now).or(() -> early).or(() -> defaults.turn(next)));
        if (wait.isPresent()) {
            return wait.get();
        }
        // Also before the notice, so that no move is announced that a budget would refuse.
        MoveStep step = confirm(next, move, past);
        if (step instanceof Evict(Move allowed, String _)
                && given.filter(its -> its.isFor(allowed)).isEmpty()) {
            notice = new MoveNotice(allowed.pod(), now);
            events.announce(next.policy().policy(), allowed, notice::eventWritten);
            return notice.pending(ahead, now).orElseThrow();
        }
        return step;
    }

    /**
     * Without the webhooks and the scheduler nobody guards the eviction, or places the next pod.
     */
    private static Optional<Wait> notInEffect(PolicyStatus stored, DataPlacementPolicy policy) {
        if (stored.observedGeneration() != policy.generation()) {
            return Optional.of(
                    new Wait(
                            MoveState.WaitingForTurn,
                            "the new spec is not checked yet",
                            MovesBack.GAP));
        }
        for (String type : List.of("AdmissionReady", "Ready")) {
            if (stored.conditions().stream()
                    .noneMatch(each ->
                            each.type().equals(type) && each.status() == Condition.Status.True)) {
                return Optional.of(
                        new Wait(
                                MoveState.NotReady,
                                "members are moved only while the condition %s is True"
                                        .formatted(type),
                                MovesBack.GAP.multipliedBy(5)));
            }
        }
        return Optional.empty();
    }

    private MoveStep confirm(NextMove next, Move move, MoveHistory past) {
        Instant now = next.now();
        if (cachedRefusal != null && now.isBefore(refusalExpiresAt)) {
            return new Wait(
                    cachedRefusal.state(),
                    cachedRefusal.message(),
                    Duration.between(now, refusalExpiresAt));
        }
        if (!room.isTurnOf(next.policy().policy().key(), now)) {
            return new Wait(
                    MoveState.WaitingForTurn,
                    "%d members of other databases are being moved; this one waits for its turn"
                            .formatted(MoveRoom.MOST_MOVES),
                    MoveProbes.RETRY_DELAY);
        }
        asked = true;
        try {
            MoveStep step =
                    new MoveProbes(api, room)
                            .confirm(
                                    next,
                                    move,
                                    other ->
                                            next.hold(other, past)
                                                    .or(() ->
                                                            past.limit(
                                                                    next.wanted(),
                                                                    other.aim(),
                                                                    now))
                                                    .or(() -> next.tooEarly(other, nodes))
                                                    .isEmpty());
            return step instanceof Wait wait ? cacheRefusal(wait, now) : step;
        } catch (KubernetesClientException e) {
            return cacheRefusal(failed(next.policy().policy(), e), now);
        }
    }

    private Wait cacheRefusal(Wait answer, Instant now) {
        cachedRefusal = answer;
        refusalExpiresAt = now.plus(MoveProbes.RETRY_DELAY);
        return answer;
    }

    private Wait failed(DataPlacementPolicy policy, KubernetesClientException e) {
        metrics.failed();
        LOG.atWarn()
                .addKeyValue("policy", policy.key())
                .log("could not move a member: {}", e.getMessage());
        String words = e.getStatus() == null ? "it did not answer" : e.getStatus().getMessage();
        return new Wait(
                MoveState.ApiError,
                "a request to the API server failed: " + words,
                MoveProbes.RETRY_DELAY);
    }
}
