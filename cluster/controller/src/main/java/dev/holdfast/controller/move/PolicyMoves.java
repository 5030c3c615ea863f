package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Evict;
import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.kube.Evictions;
import dev.holdfast.move.Move;
import dev.holdfast.move.ReplacementPod;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ShellCommand;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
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
    private final MoveChoice choice;
    private final MoveEvents events;
    private final MoveMetrics metrics;
    private final BooleanSupplier mayWrite;

    private MoveHistory history;

    /** The open move, while this leader has still to evict its pod. */
    private @Nullable Move planned;

    /** Until when the pod of the open move may have been evicted although the view has it. */
    private Instant evictionUncertainUntil;

    /** How a webhook has denied the eviction of the open move. */
    private @Nullable Wait denial;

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
        this.events = shared.events;
        this.metrics = shared.metrics;
        this.mayWrite = shared.mayWrite;
        this.history = new MoveHistory(stored);
        this.choice = new MoveChoice(shared, this::forgetMisses, now);
        this.evictionUncertainUntil = now.plus(IN_DOUBT);
    }

    MoveBackStatus history() {
        return history.status();
    }

    /** What the next move or the open one is for; empty without one. */
    Optional<Move.Aim> aim() {
        return choice.aim();
    }

    /** Whether a step has asked the API server since the last call. */
    boolean takeAsked() {
        return choice.takeAsked();
    }

    private void forgetMisses() {
        history = history.withoutMisses();
    }

    /** Takes the next step of the state machine, and returns what the policy then waits for. */
    Wait step(NextMove next, PolicyStatus stored) {

        Optional<MoveStatus> open = history.open();
        Optional<Wait> underWay = open.flatMap(move -> finish(next, move, stored));
        if (underWay.isPresent()) {

            return underWay.get();
        }
        return switch (choice.decide(next, stored, history)) {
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
        Optional<ReplacementPod> successor = next.successor(move);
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
            forgetMisses();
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
        MoveStep step = choice.decide(next, stored, history.cancelled());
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
                choice.evictionSent();
                return denial;
            }
            if (refusal.isPresent()) {
                cancel(policy);
                return choice.cacheRefusal(
                        MoveProbes.refused(move.pod(), refusal.get()), next.now());
            }
        } catch (KubernetesClientException e) {
            // The eviction may have been carried out, so the move stays open.
            return choice.failed(policy, e);
        }
        LOG.atInfo()
                .addKeyValue("pod", move.pod().key())
                .addKeyValue("node", move.from())
                .log(
                        move.aim() == Move.Aim.GOAL
                                ? "evicted the pod, because the database survives more failures with it on another node"
                                : "evicted the pod, because another node has a copy of its volume");
        choice.evictionSent();
        metrics.evicted();
        events.evicted(policy, move);
        return moving(open, IN_DOUBT);
    }
}
