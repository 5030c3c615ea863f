package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import java.time.Instant;
import java.util.Optional;

/**
 * What tells the API server who asks.
 *
 * @param authorization the value of that header; empty: there is none
 * @param expires when its source is to be asked again
 */
record Credential(String authorization, Optional<ClientCertificate> certificate, Instant expires) {
    static final Credential NONE = new Credential("", Optional.empty(), Instant.MAX);

    private static final String BEARER = "Bearer ";

    /** Reads a file or runs a plugin. It may take long, and is called by one thread at a time. */
    @FunctionalInterface
    interface Source {
        Credential get() throws CommandFailed;
    }

    /**
     * The header for a token; empty for an empty one.
     *
     * @param origin is named when no header can have the token; the HTTP client would quote it
     */
    static String bearer(String token, KubeconfigEntry origin) throws CommandFailed {
        String bare = token.strip();
        if (bare.chars().anyMatch(each -> each < ' ' || each > '~')) {
            throw origin.mistake(
                    "the token has a line break or another character that HTTP does not allow");
        }
        return bare.isEmpty() ? "" : BEARER + bare;
    }

    Optional<String> token() {
        return authorization.startsWith(BEARER)
                ? Optional.of(authorization.substring(BEARER.length()))
                : Optional.empty();
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "Credential[expires=" + expires + "]";
    }
}
