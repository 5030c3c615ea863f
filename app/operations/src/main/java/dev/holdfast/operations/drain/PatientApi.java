package dev.holdfast.operations.drain;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiFailure;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends a drain's requests to the API server, and retries them while that is unavailable, as it is
 * when a drain reboots a control-plane node.
 *
 * <p>It uses plain HTTP and not fabric8's typed client, which hides {@code managedFields} and
 * retries a 429 without telling the caller.
 */
public final class PatientApi {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration REQUEST = Duration.ofSeconds(40);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final KubernetesClient client;
    private final Duration timeout;
    private final DrainProgress progress;

    /**
     * @param timeout how long the API server may be unavailable
     */
    public PatientApi(KubernetesClient client, Duration timeout, DrainProgress progress) {
        this.client = client;
        this.timeout = timeout;
        this.progress = progress;
    }

    /**
     * A response of the API server.
     *
     * @param code the HTTP status, or 0 if there was no response
     */
    public record Answer(int code, Field body) {
        public boolean isOk() {
            return code / 100 == 2;
        }

        boolean isTemporary() {
            return !isOk() && isRetriable(code);
        }

        public String message() {
            return body.at("message").nonEmptyText().orElse("the API server answered " + code);
        }

        /** The body of a request that had to succeed. */
        public Field required() throws CommandFailed {
            if (isOk()) {
                return body;
            }
            throw failed(code, message());
        }
    }

    /** Tells the user something about the requests. */
    void note(String text) {
        progress.say(DrainProgress.Event.note, List.of(), text);
    }

    public KubernetesClient client() {
        return client;
    }

    /** Some requests that are made through the typed client or the view. */
    @FunctionalInterface
    public interface Requests<T> {
        T make() throws CommandFailed, InterruptedException;
    }

    /** Tries again while the API server is away or busy, or the credential cannot be renewed. */
    public <T> T retried(Requests<T> requests) throws CommandFailed {
        Instant start = Instant.now();
        while (true) {
            try {
                return requests.make();
            } catch (KubernetesClientException e) {
                if (!isRetriable(e.getCode())) {
                    throw failed(e.getCode(), ApiErrors.message(e));
                }
                pauseBeforeRetry(start, cause(e.getCode(), ApiErrors.message(e)));
            } catch (CommandFailed e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                pauseBeforeRetry(start, String.valueOf(e.getMessage()));
            } catch (InterruptedException _) {
                throw ParallelRequests.interrupted();
            }
        }
    }

    /**
     * Returns whether a status is worth a retry. A credential plugin may fail for a while, and the
     * continue token of a list may expire.
     */
    static boolean isRetriable(int code) {
        return ApiFailure.of(code) == ApiFailure.TEMPORARY
                || code == HttpURLConnection.HTTP_UNAUTHORIZED
                || code == HttpURLConnection.HTTP_GONE;
    }

    static String cause(int code, String message) {
        return code == HttpURLConnection.HTTP_UNAUTHORIZED
                ? "your credential is not accepted; sign in again"
                : message;
    }

    private static CommandFailed failed(int code, String message) {
        return new CommandFailed(
                ExitCode.UNAVAILABLE,
                (ApiFailure.of(code) == ApiFailure.FORBIDDEN
                                ? "the API server refuses: "
                                : "a request failed: ")
                        + message);
    }

    public Answer get(String path) throws CommandFailed {
        return send("GET", path, Map.of());
    }

    /** Tries again while the API server is away or busy. */
    Answer send(String method, String path, Map<String, ?> body) throws CommandFailed {
        Instant start = Instant.now();
        while (true) {
            Answer answer = once(method, path, body);
            if (!answer.isTemporary()) {
                return answer;
            }
            pauseBeforeRetry(start, cause(answer.code(), answer.message()));
        }
    }

    /**
     * Waits before the next attempt.
     *
     * @param since the first attempt
     * @throws CommandFailed when the time is over
     */
    void pauseBeforeRetry(Instant since, String cause) throws CommandFailed {
        if (Instant.now().isAfter(since.plus(timeout))) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "the API server did not answer for %s: %s"
                            .formatted(DrainProgress.text(timeout), cause));
        }
        progress.waiting(List.of(), "Waiting for the API server: " + cause);
        sleep(RETRY);
    }

    static void sleep(Duration time) throws CommandFailed {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            throw ParallelRequests.interrupted();
        }
    }

    /** Sends a request without a retry. A connection error becomes an answer with the code 0. */
    public Answer once(String method, String path, Map<String, ?> body) throws CommandFailed {
        HttpClient http = client.getHttpClient();
        HttpRequest.Builder request =
                http.newHttpRequestBuilder()
                        .uri(client.getMasterUrl().toString().replaceFirst("/+$", "") + path)
                        .timeout(REQUEST.toSeconds(), TimeUnit.SECONDS)
                        .header("Accept", "application/json");
        if (!method.equals("GET")) {
            request.method(
                    method,
                    method.equals("PATCH") ? "application/merge-patch+json" : "application/json",
                    JSON.writeValueAsString(body));
        }
        try {
            HttpResponse<byte[]> response =
                    http.sendAsync(request.build(), byte[].class)
                            .get(REQUEST.toSeconds(), TimeUnit.SECONDS);
            return new Answer(response.code(), tree(response.body()));
        } catch (ExecutionException | TimeoutException | KubernetesClientException e) {
            return new Answer(0, Field.root(Map.of("message", ApiErrors.of(e))));
        } catch (InterruptedException _) {
            throw ParallelRequests.interrupted();
        }
    }

    /**
     * Parses a body. One that is not a JSON object, such as a proxy's error page, becomes an empty
     * object.
     */
    private static Field tree(byte @Nullable [] body) {
        try {
            return Field.root(
                    body != null && JSON.readValue(body, Object.class) instanceof Map<?, ?> object
                            ? object
                            : Map.of());
        } catch (JacksonException _) {
            return Field.root(Map.of());
        }
    }
}
