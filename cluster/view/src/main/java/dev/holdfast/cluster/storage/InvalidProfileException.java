package dev.holdfast.cluster.storage;

import dev.holdfast.policy.document.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an administrator's file cannot be read as a {@link StorageProfile}, or repeats the
 * name of another file's profile. The message names the file.
 */
public final class InvalidProfileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidProfileException(String message, @Nullable Throwable cause) {
        super(Printable.escape(message), cause);
    }
}
