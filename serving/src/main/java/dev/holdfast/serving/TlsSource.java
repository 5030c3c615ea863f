package dev.holdfast.serving;

import java.io.IOException;
import java.util.Optional;

/**
 * Where a listener has its certificate and key from. Its {@code toString} says so in the log, thus
 * without secrets.
 */
public interface TlsSource {
    /**
     * What is to be served now. Asked every second, on a thread that may wait; the listener takes
     * over what has changed and can be served.
     *
     * @throws IOException when it cannot be had; the listener goes on with what it has
     */
    TlsMaterial current() throws IOException;

    /**
     * Whether callers trust what a listener serves. The process is not ready until they do. It must
     * not block.
     *
     * @param served empty while it is what the listener was opened with
     */
    default boolean isTrusted(Optional<TlsMaterial> served) {
        return true;
    }
}
