package dev.holdfast.operations.drain;

import java.time.Instant;
import java.util.Objects;

/**
 * The value of a node's annotation {@code holdfast.dev/drain}, called its mark. It records how far
 * a drain has come with the node, so that the next run goes on there and does not reboot the node
 * twice. It is stored as JSON, so its fields must not change.
 *
 * @param work identifies the user's command; see {@link DrainOptions#work}
 * @param at when the phase began
 * @param cordoned whether the drain, and not somebody else, cordoned the node
 * @param tried whether a command was started for it, which may have left it broken
 * @param before the node's identity when its command was started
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

    /** The phases of a node. Each is written before its step begins. */
    enum Phase {
        /** The node's pods are being evicted, or its command has failed. */
        Evicting,
        /** The command may have been started. */
        Running,
        /** The command has succeeded, and the node is expected back. */
        Returning,
        /** The node is back. */
        Done
    }

    DrainAnnotation in(Phase next, Instant now) {
        return new DrainAnnotation(work, next, now, cordoned && next != Phase.Done, tried, before);
    }

    boolean isDone() {
        return phase == Phase.Done;
    }
}
