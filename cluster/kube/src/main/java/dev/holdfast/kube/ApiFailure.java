package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

/** What a failed request to the API server means for its caller. */
public enum ApiFailure {
    /** The object is not there (404), or another one has its name (422 about the uid). */
    GONE,
    /** The object is not as the request expected, or exists already (409). Read it again. */
    CONFLICT,
    /** The API server did not answer, failed (5xx) or said "not now" (429). Try again. */
    TEMPORARY,
    /** The caller's credential is not accepted (401). */
    UNAUTHORIZED,
    /** The caller lacks a permission, or an admission plugin forbids the request (403). */
    FORBIDDEN,
    /** The request is invalid, or an admission policy or webhook denies it (400, 422). */
    DENIED;

    public static ApiFailure of(KubernetesClientException failure) {
        return failure.getCode() == 422 && hasOtherUid(failure) ? GONE : of(failure.getCode());
    }

    /** By an HTTP status that is no success; 0 or less if there was no answer. */
    public static ApiFailure of(int code) {
        return switch (code) {
            case 401 -> UNAUTHORIZED;
            case 403 -> FORBIDDEN;
            case 404 -> GONE;
            case 409 -> CONFLICT;
            case 429 -> TEMPORARY;
            default -> code <= 0 || code >= 500 ? TEMPORARY : DENIED;
        };
    }

    /** Whether the request came too late: the object is gone, or has changed. */
    public boolean isOutdated() {
        return this == GONE || this == CONFLICT;
    }

    private static boolean hasOtherUid(KubernetesClientException failure) {
        @Nullable StatusDetails details =
                failure.getStatus() == null ? null : failure.getStatus().getDetails();
        return details != null
                && details.getCauses().stream()
                        .anyMatch(cause -> "metadata.uid".equals(cause.getField()));
    }
}
