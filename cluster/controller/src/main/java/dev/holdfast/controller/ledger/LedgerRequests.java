package dev.holdfast.controller.ledger;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Requests to the API server, whose failures become what the guard expects. */
final class LedgerRequests {
    private LedgerRequests() {}

    /** One request; null when the object is not there. */
    interface Request<T> {
        @Nullable T send();
    }

    /** What was read; empty when it is not there. */
    static <T> Optional<T> read(Request<T> request) throws IOException {
        return unless(Set.of(), request);
    }

    /** What was written; empty when it has another version by now, or is there, or is gone. */
    static <T> Optional<T> write(Request<T> request) throws IOException {
        return unless(
                Set.of(HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND), request);
    }

    /** The answer; empty when it has one of these codes. */
    static <T> Optional<T> unless(Set<Integer> codes, Request<T> request) throws IOException {
        try {
            return Optional.ofNullable(request.send());
        } catch (KubernetesClientException e) {
            if (codes.contains(e.getCode())) {
                return Optional.empty();
            }
            throw new IOException(e.getMessage(), e);
        }
    }
}
