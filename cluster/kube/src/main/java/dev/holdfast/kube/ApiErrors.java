package dev.holdfast.kube;

import dev.holdfast.policy.document.Printable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** What a failed request to the API server is called in messages. */
public final class ApiErrors {
    private ApiErrors() {}

    /** The API server's own words where it answered, else what the connection said. */
    public static String of(Throwable failure) {
        return Printable.escape(root(failure));
    }

    /** Whether the API server refused for the lack of a permission. */
    public static boolean isForbidden(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof KubernetesClientException answer
                    && answer.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return true;
            }
        }
        return false;
    }

    private static String root(Throwable failure) {
        @Nullable Throwable cause = failure;
        while (true) {
            if (cause instanceof KubernetesClientException answer && answer.getCode() > 0) {
                return "answered " + answer.getCode() + ": " + said(answer);
            }
            if (cause instanceof UnknownHostException) {
                return "unknown host " + cause.getMessage();
            }
            if (cause.getCause() == null) {
                return cause.getMessage() == null ? cause.toString() : cause.getMessage();
            }
            cause = cause.getCause();
        }
    }

    private static String said(KubernetesClientException answer) {
        return answer.getStatus() == null || answer.getStatus().getMessage() == null
                ? String.valueOf(answer.getMessage())
                : answer.getStatus().getMessage().strip();
    }

    /** The API server's message alone, not escaped. Without one, the same as {@link #of}. */
    public static String message(KubernetesClientException failure) {
        return failure.getStatus() == null || failure.getStatus().getMessage() == null
                ? root(failure)
                : said(failure);
    }
}
