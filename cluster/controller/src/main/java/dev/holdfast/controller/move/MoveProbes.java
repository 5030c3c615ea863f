package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.move.Move;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks the API server what the view cannot tell about a move that the engine allows. */
record MoveProbes(MoveApi api, MoveRoom room) {
    /** After an answer against a move, the API server is asked again no sooner than this. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(15);

    /** Members that are tried: a budget or the room may stand against one and not another. */
    private static final int MOST_MEMBERS = 3;

    private static final int MOST_STATEFULSETS = 16;

    /**
     * Returns this move if the API server allows it, else that of another member, else why there is
     * none.
     *
     * @param isDue tests whether the view has nothing against another member's move
     */
    MoveStep confirm(NextMove next, Move move, Predicate<Move> isDue) {
        if (api.drains(next.now())) {
            return new Wait(MoveState.WaitingForDrain, "holdfast drain runs", RETRY_DELAY);
        }
        Optional<String> rolling =
                next.statefulSets(move.pod()).stream()
                        .limit(MOST_STATEFULSETS)
                        .filter(name -> api.rollsOut(move.pod().namespace(), name))
                        .findFirst();
        if (rolling.isPresent()) {
            return new Wait(
                    MoveState.WaitingForRollout,
                    "not all pods of StatefulSet %s are as its spec says".formatted(rolling.get()),
                    RETRY_DELAY);
        }
        // The view lacks the operator's namespace.
        if (Recreation.operator(next.view(), move.pod())
                .filter(operator ->
                        Recreation.areDown(next.view(), api.podsWith(operator.labels())))
                .isPresent()) {
            return new Wait(
                    MoveState.NoController,
                    "%s would stay down: %s"
                            .formatted(move.pod().name(), Recreation.OPERATOR_DOWN.text()),
                    RETRY_DELAY);
        }
        MoveStep first = of(next, move);
        Move last = move;
        for (int tried = 1; first instanceof Wait && tried < MOST_MEMBERS; tried++) {
            next.passOver(last);
            if (!(next.answer().orElse(null) instanceof Move other) || !isDue.test(other)) {
                break;
            }
            if (of(next, other) instanceof MoveStep.Evict evict) {
                return evict;
            }
            last = other;
        }
        return first;
    }

    private MoveStep of(NextMove next, Move move) {
        Optional<String> node = room.find(next.view(), next.policy().policy().key(), move);
        if (node.isEmpty()) {
            return new Wait(
                    MoveState.NoRoom,
                    "no free capacity was found for %s on %s"
                            .formatted(move.pod().name(), Wording.names(move.to())),
                    RETRY_DELAY);
        }
        Optional<String> refusal = api.evict(move.pod(), true);
        return refusal.isPresent()
                ? refused(move.pod(), refusal.get())
                : new MoveStep.Evict(move, node.get());
    }

    /** Returns the wait after a webhook or a PodDisruptionBudget has refused. */
    static Wait refused(PodState pod, String words) {
        return new Wait(
                MoveState.EvictionRefused,
                pod.name() + " may not be evicted now: " + words,
                RETRY_DELAY);
    }
}
