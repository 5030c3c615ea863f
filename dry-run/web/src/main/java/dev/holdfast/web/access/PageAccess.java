package dev.holdfast.web.access;

import dev.holdfast.serving.RoutedRequest;
import java.util.Optional;

/** Who may ask. */
public interface PageAccess {
    /**
     * Whether the caller may have an answer. May wait for the API server.
     *
     * @param namespace whose pods the answer names, empty for all namespaces; absent when it says
     *     nothing about the cluster
     */
    Decision decide(RoutedRequest request, Optional<String> namespace);

    /** Whether people sign in. */
    default Optional<SignIn> signIn() {
        return Optional.empty();
    }

    /** Browsers say where a request comes from; other programs say nothing. */
    static boolean isFromOurPage(RoutedRequest request) {
        return request.header("sec-fetch-site")
                .filter(site -> !site.equals("same-origin") && !site.equals("none"))
                .isEmpty();
    }

    /** Whether a caller may have an answer. */
    sealed interface Decision {
        /** Yes. */
        record Granted() implements Decision {}

        /** It is unknown who asks. */
        record Unknown(String message) implements Decision {}

        /** The caller lacks a permission; the message says which, and how to grant it. */
        record Denied(String message) implements Decision {}

        /** Nobody can tell now. */
        record Unavailable(String message) implements Decision {}
    }
}
