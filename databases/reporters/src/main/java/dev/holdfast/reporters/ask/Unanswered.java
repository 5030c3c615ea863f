package dev.holdfast.reporters.ask;

import java.io.IOException;

/**
 * Why a database gave no answer that can be used. The message goes into reports and logs, so it has
 * no credential and no part of a reply.
 */
public final class Unanswered extends IOException {
    private static final long serialVersionUID = 1L;

    /** Few enough to be the values of a metric's label. */
    public enum Kind {
        UNREACHABLE,
        TIMEOUT,
        TLS,
        LOGIN,
        TOO_LARGE,
        /** The reply cannot be read, or contradicts itself or that of another member. */
        NONSENSE,
        /** The settings do not allow the question, or the software is not one that is supported. */
        SETTINGS
    }

    private final Kind kind;
    private final boolean ownError;

    public Unanswered(Kind kind, String message) {
        this(kind, message, false);
    }

    private Unanswered(Kind kind, String message, boolean ownError) {
        super(message);
        this.kind = kind;
        this.ownError = ownError;
    }

    /** The database has said, in its own protocol, that it cannot answer. */
    public static Unanswered ownError(String message) {
        return new Unanswered(Kind.NONSENSE, message, true);
    }

    /** Whether it is an {@link #ownError}, which no setting of the reporter causes. */
    public boolean isOwnError() {
        return ownError;
    }

    /** What went wrong. */
    public Kind kind() {
        return kind;
    }
}
