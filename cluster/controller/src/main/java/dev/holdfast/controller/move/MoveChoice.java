package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Evict;
import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.move.Move;
import dev.holdfast.move.StayReason;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.facts.MoveWish;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a member of one policy is to be evicted now, or what the policy waits for. It
 * applies the limits to what {@link NextMove} finds, announces a default move, and lets {@link
 * MoveProbes} ask the API server.
 */
final class MoveChoice {
    private static final Logger LOG = LoggerFactory.getLogger(MoveChoice.class);

    private final MoveApi api;
    private final MoveRoom room;
    private final DefaultMoves defaults;
    private final StableNodes nodes;
    private final MoveEvents events;
    private final MoveMetrics metrics;
    private final Runnable forgetMisses;

    /** By then a new leader has seen the open moves of all policies. */
    private final Instant knowsOthersAt;

    /**
     * The last answer of the API server against a move. It stands until {@link #refusalExpiresAt}.
     */
    private @Nullable Wait cachedRefusal;

    private Instant refusalExpiresAt = Instant.MIN;
    private @Nullable MoveNotice notice;

    /** A new leader does not know what an open move is for. */
    private Optional<Move.Aim> aim = Optional.of(Move.Aim.GOAL);

    private boolean asked;

    /**
     * @param forgetMisses is run when the moves that gained nothing no longer count
     */
    MoveChoice(PolicyMoves.Shared shared, Runnable forgetMisses, Instant now) {
        this.api = shared.api();
        this.room = shared.room();
        this.defaults = shared.defaults();
        this.nodes = shared.nodes();
        this.events = shared.events();
        this.metrics = shared.metrics();
        this.forgetMisses = forgetMisses;
        this.knowsOthersAt = now.plus(PolicyMoves.IN_DOUBT);
    }

    /** What the move is for that the last decision was about; empty without one. */
    Optional<Move.Aim> aim() {
        return aim;
    }

    /** Whether the API server was asked since the last call. */
    boolean takeAsked() {
        boolean was = asked;
        asked = false;
        return was;
    }

    /** The announced eviction was sent, so another one needs a new announcement. */
    void evictionSent() {
        notice = null;
    }

    /**
     * Returns the move to make now, or the wait.
     *
     * @param past the moves that count against the limits
     */
    MoveStep decide(NextMove next, PolicyStatus stored, MoveHistory past) {
        aim = Optional.empty();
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
        forgetMisses.run();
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
            forgetMisses.run();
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

    Wait cacheRefusal(Wait answer, Instant now) {
        cachedRefusal = answer;
        refusalExpiresAt = now.plus(MoveProbes.RETRY_DELAY);
        return answer;
    }

    Wait failed(DataPlacementPolicy policy, KubernetesClientException e) {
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
