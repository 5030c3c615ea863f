package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.move.Move;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The announcement of one default move. Its time runs from when both its Events are written. */
final class MoveNotice {
    /** The API server deletes Events after an hour, so a later move is announced again. */
    private static final Duration LIFE = Duration.ofHours(1);

    private final PodState pod;
    private final Instant made;
    private int unwritten = 2;
    private Optional<Instant> written = Optional.empty();

    MoveNotice(PodState pod, Instant now) {
        this.pod = pod;
        this.made = now;
    }

    void eventWritten() {
        unwritten--;
    }

    boolean isFor(Move move) {
        return pod.uid().equals(move.pod().uid());
    }

    boolean hasExpired(Instant now) {
        return now.isAfter(made.plus(LIFE));
    }

    /** Returns the wait until so much time has passed since the Events. */
    Optional<Wait> pending(Duration notice, Instant now) {
        if (unwritten > 0) {
            return Optional.of(
                    new Wait(
                            MoveState.WaitingForTurn,
                            "the Events that announce the move of %s are not written yet"
                                    .formatted(pod.name()),
                            MovesBack.GAP.multipliedBy(5)));
        }
        written = written.or(() -> Optional.of(now));
        return written.map(time -> time.plus(notice))
                .filter(now::isBefore)
                .flatMap(end ->
                        MoveHistory.until(
                                MoveState.Announced,
                                "the move of %s is announced".formatted(pod.name()),
                                end,
                                now));
    }
}
