package dev.holdfast.controller.move;

import dev.holdfast.move.Move;
import java.time.Duration;
import java.util.Optional;

/** What is to be done for one policy now. */
sealed interface MoveStep {
    /**
     * No member is evicted now.
     *
     * @param message for people; it stays the same while time passes
     * @param again when to look again although the view tells of no change
     * @param command with which a person can make the move that Holdfast does not make
     */
    record Wait(MoveState state, String message, Optional<Duration> again, Optional<String> command)
            implements MoveStep {
        Wait(MoveState state, String message, Optional<Duration> again) {
            this(state, message, again, Optional.empty());
        }

        /** Waits until the view changes. */
        Wait(MoveState state, String message) {
            this(state, message, Optional.empty());
        }

        Wait(MoveState state, String message, Duration again) {
            this(state, message, Optional.of(again));
        }

        Wait with(String forPerson) {
            return new Wait(state, message, again, Optional.of(forPerson));
        }
    }

    /**
     * A member is to be evicted.
     *
     * @param room a node that was found to have room for the next pod
     */
    record Evict(Move move, String room) implements MoveStep {}
}
