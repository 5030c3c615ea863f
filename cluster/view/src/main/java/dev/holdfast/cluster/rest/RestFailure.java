package dev.holdfast.cluster.rest;

import dev.holdfast.policy.document.Printable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the REST server of a storage system cannot be asked, or its answer cannot be used.
 * The message is shown to users and may quote the server, so unprintable characters are escaped.
 */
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
