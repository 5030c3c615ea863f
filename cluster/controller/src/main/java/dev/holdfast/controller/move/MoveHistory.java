package dev.holdfast.controller.move;

import dev.holdfast.move.Move;
import dev.holdfast.policy.MoveBack;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The past moves of one policy, and the limits that follow from them. */
record MoveHistory(MoveBackStatus status) {
    /**
     * After this many moves that gained nothing, no member is moved until none needs to, or the
     * spec changes.
     */
    static final int MOST_MISSES = 3;

    /** The pause after a move that gained nothing, times the number of such moves. */
    static final Duration BACK_OFF = Duration.ofMinutes(15);

    static final Duration DAY = Duration.ofDays(1);

    private static final Duration HOUR = Duration.ofHours(1);

    /** The move whose result is not known yet. */
    Optional<MoveStatus> open() {
        return last().filter(move -> move.gained().isEmpty());
    }

    Optional<MoveStatus> last() {
        return status.moves().isEmpty() ? Optional.empty() : Optional.of(status.moves().getLast());
    }

    /** Returns when a move began. A time that cannot be parsed counts as long ago. */
    static Instant time(MoveStatus move) {
        try {
            return Instant.parse(move.at());
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    List<MoveStatus> ofLast(Duration span, Instant now) {
        return status.moves().stream().filter(move -> time(move).isAfter(now.minus(span))).toList();
    }

    MoveHistory begun(Move move, long generation, Instant now) {
        List<MoveStatus> moves = new ArrayList<>(ofLast(DAY, now));
        if (moves.size() == MoveBack.MOST_PER_HOUR) {
            moves.removeFirst();
        }
        moves.add(
                new MoveStatus(
                        move.pod().name(),
                        move.pod().uid(),
                        move.from(),
                        now.truncatedTo(ChronoUnit.SECONDS).toString(),
                        generation,
                        Optional.empty()));
        return new MoveHistory(new MoveBackStatus(moves, status.misses()));
    }

    /** Returns this history without the open move, whose pod was not evicted. */
    MoveHistory cancelled() {
        List<MoveStatus> moves = status.moves();
        return new MoveHistory(
                new MoveBackStatus(moves.subList(0, moves.size() - 1), status.misses()));
    }

    /**
     * Records the result of the open move. A gain does not reset the count of misses, or gains and
     * misses could alternate for ever.
     */
    MoveHistory ended(boolean gained) {
        List<MoveStatus> moves = new ArrayList<>(status.moves());
        MoveStatus last = moves.removeLast();
        moves.add(
                new MoveStatus(
                        last.pod(),
                        last.uid(),
                        last.from(),
                        last.at(),
                        last.generation(),
                        Optional.of(gained)));
        return new MoveHistory(new MoveBackStatus(moves, status.misses() + (gained ? 0 : 1)));
    }

    MoveHistory withoutMisses() {
        return new MoveHistory(new MoveBackStatus(status.moves(), 0));
    }

    /** Whether the spec has changed since the last move. */
    boolean isBefore(long generation) {
        return last().filter(move -> move.generation() != generation).isPresent();
    }

    /** What keeps the next move from being made now. */
    Optional<MoveStep.Wait> limit(MoveBack wanted, Move.Aim aim, Instant now) {
        // Moves to copies end sooner, so that they leave a try for a goal.
        if (status.misses() >= (aim == Move.Aim.GOAL ? MOST_MISSES : MOST_MISSES - 1)) {
            return Optional.of(
                    new MoveStep.Wait(
                            MoveState.GaveUp,
                            ("%d moves gained nothing, so no member is moved until none needs to, or the spec"
                                            + " changes. The events MoveMissed say where the pods went")
                                    .formatted(status.misses())));
        }
        Optional<MoveStatus> missed = last().filter(move -> !move.gained().orElse(true));
        if (missed.isPresent()) {
            Instant end = time(missed.get()).plus(BACK_OFF.multipliedBy(status.misses()));
            if (end.isAfter(now)) {
                String what = "the move of %s gained nothing".formatted(missed.get().pod());
                return until(MoveState.BackingOff, what, end, now);
            }
        }
        List<MoveStatus> recent = ofLast(HOUR, now);
        if (recent.size() < wanted.maxPerHour()) {
            return Optional.empty();
        }
        Instant end = time(recent.get(recent.size() - wanted.maxPerHour())).plus(HOUR);
        return until(MoveState.HourlyLimit, "maxPerHour is " + wanted.maxPerHour(), end, now);
    }

    static Optional<MoveStep.Wait> until(MoveState state, String why, Instant end, Instant now) {
        return Optional.of(
                new MoveStep.Wait(
                        state,
                        why + "; the next move waits until " + end.truncatedTo(ChronoUnit.SECONDS),
                        Duration.between(now, end)));
    }
}
