package dev.holdfast.cluster.rest;

import dev.holdfast.policy.document.Printable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A REST server that could not be asked, or answered something else; the message says what. */
final class RestFailure extends IOException {
    private static final long serialVersionUID = 1;

    /** The HTTP status that the server answered, 0 for any other failure. */
    private final int status;

    RestFailure(String message) {
        this(message, null);
    }

    RestFailure(String message, @Nullable Throwable cause) {
        super(Printable.escape(message), cause);
        this.status = 0;
    }

    RestFailure(int status, String message) {
        super(Printable.escape(message));
        this.status = status;
    }

    int status() {
        return status;
    }
}
