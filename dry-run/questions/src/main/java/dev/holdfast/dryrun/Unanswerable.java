package dev.holdfast.dryrun;

import dev.holdfast.policy.document.Printable;

/**
 * Thrown for a question that cannot be answered, such as one about a pod that does not exist. The
 * message says why, and what to do.
 */
public final class Unanswerable extends Exception {
    private static final long serialVersionUID = 1L;

    /** Why there is no answer. */
    public enum Cause {
        /** The question is wrong for any cluster. */
        MALFORMED,
        /** The cluster does not have what the question names. */
        NOT_FOUND,
        /** Something that the answer depends on could not be read. */
        UNREAD
    }

    private final Cause reason;

    public Unanswerable(Cause reason, String message) {
        super(Printable.escape(message));
        this.reason = reason;
    }

    public Cause reason() {
        return reason;
    }
}
