package dev.holdfast.operations.drain;

import java.time.Instant;
import java.util.Objects;

/**
 * How far a drain has come with a node. It is the node's annotation {@code holdfast.dev/drain}.
 *
 * @param work see {@link DrainOptions#work}
 * @param cordoned whether the drain cordoned the node
 * @param tried whether a command was started for it, which may have left it broken
 * @param before the node when its command was started
 */
record DrainAnnotation(
        String work,
        Phase phase,
        Instant at,
        boolean cordoned,
        boolean tried,
        DrainNode.Life before) {
    DrainAnnotation {
        Objects.requireNonNull(work);
        Objects.requireNonNull(phase);
        Objects.requireNonNull(at);
        Objects.requireNonNull(before);
    }

    /** Each is written before the next step begins. */
    enum Phase {
        /** Its pods go, or its command has failed. */
        Evicting,
        /** Its command may have been started. */
        Running,
        /** Its command has ended well. */
        Returning,
        /** It is back. */
        Done
    }

    DrainAnnotation in(Phase next, Instant now) {
        return new DrainAnnotation(work, next, now, cordoned && next != Phase.Done, tried, before);
    }

    boolean isDone() {
        return phase == Phase.Done;
    }
}
