package dev.holdfast.cluster.document;

import dev.holdfast.policy.document.Printable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * A file that cannot be read to its end; the message names the file, the line and what is wrong.
 */
public final class UnreadableDocumentException extends IOException {
    static final String TRUNCATED = "ends too early: the file is truncated";

    private static final long serialVersionUID = 1;

    /** Makes the exception with neither a line nor a cause. */
    public UnreadableDocumentException(String file, String message) {
        this(file, 0, message, null);
    }

    /** A file whose bytes cannot be read. */
    public UnreadableDocumentException(String file, IOException failure) {
        this(
                file,
                0,
                switch (failure) {
                    case NoSuchFileException _ -> "no such file";
                    case AccessDeniedException _ -> "permission denied";
                    case EOFException _ -> TRUNCATED;
                    default -> "cannot be read: " + failure.getMessage();
                },
                failure);
    }

    UnreadableDocumentException(String file, int line, String message, @Nullable Throwable cause) {
        super(Printable.escape(place(file, line) + message), cause);
    }

    /** A text that was pasted into a form has no name. */
    private static String place(String file, int line) {
        if (file.isEmpty()) {
            return line > 0 ? "line " + line + ": " : "";
        }
        return file + (line > 0 ? ":" + line : "") + ": ";
    }
}
