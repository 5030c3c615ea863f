package dev.holdfast.cluster.rest;

import dev.holdfast.cluster.document.DocumentReader;
import dev.holdfast.cluster.storage.RestRequests;
import dev.holdfast.policy.document.ValuePath;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for the REST server of one storage system. It limits the time and the size of
 * each answer, so that a faulty server cannot block Holdfast or fill its memory. It reads the token
 * for each request and the TLS files when they change, so that both can be renewed without a
 * restart.
 *
 * <p>Redirects are not followed, because the token must not be sent elsewhere.
 */
final class RestClient implements AutoCloseable {
    private final RestEndpoint endpoint;
    private final Optional<String> serverName;
    private @Nullable HttpClient client;
    private Map<Path, FileTime> tlsFileTimes = Map.of();

    RestClient(RestEndpoint endpoint) {
        this(endpoint, Optional.empty());
    }

    /**
     * @param serverName what the certificate is checked for, where the address is that of a tunnel
     */
    RestClient(RestEndpoint endpoint, Optional<String> serverName) {
        this.endpoint = endpoint;
        this.serverName = serverName;
    }

    /**
     * Makes one request of a storage profile, and parses the answer.
     *
     * @param query the query string, empty for none
     * @param items gets the items of the answer's list as they arrive, so that a long list need not
     *     be kept. It is used only if the path to that list consists of field names
     * @return the JSON value, without those items
     * @throws RestFailure when the server is not there, too slow, or answers anything but a good
     *     body of the allowed length
     */
    Object ask(RestRequests.Request request, String query, Consumer<@Nullable Object> items)
            throws IOException, InterruptedException {
        List<ValuePath.Step> steps = request.items().map(ValuePath::steps).orElse(List.of());
        List<String> fields =
                steps.stream()
                        .flatMap(step ->
                                step instanceof ValuePath.Step.Name(String name)
                                        ? Stream.of(name)
                                        : Stream.empty())
                        .toList();
        return ask(
                uri(request.path(), query),
                request.body(),
                fields.size() == steps.size()
                        ? (body, name) -> DocumentReader.value(body, name, fields, items)
                        : DocumentReader::value);
    }

    private interface BodyReader {
        @Nullable Object read(InputStream body, String name) throws IOException;
    }

    /** Returns the whole parsed answer to a GET of a path. */
    Object get(String path) throws IOException, InterruptedException {
        return ask(uri(path, ""), Optional.empty(), DocumentReader::value);
    }

    /**
     * Sends a request and parses its body. The headers and the body share one time limit.
     *
     * @param posted the body of a POST; empty for a GET
     */
    private Object ask(URI uri, Optional<String> posted, BodyReader reader)
            throws IOException, InterruptedException {
        String name = (posted.isPresent() ? "POST " : "GET ") + uri;
        HttpRequest.Builder asked =
                HttpRequest.newBuilder(uri).header("Accept", "application/json");
        posted.ifPresent(body ->
                asked.header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
        long start = System.nanoTime();
        HttpResponse<InputStream> answer =
                sent(
                        name,
                        asked,
                        BodyHandlers.limiting(BodyHandlers.ofInputStream(), endpoint.maxBytes()));
        AwaitedBody body =
                new AwaitedBody(
                        answer.body(),
                        endpoint.timing().timeout().minusNanos(System.nanoTime() - start));
        try (body) {
            check(name, answer.statusCode());
            @Nullable Object value = reader.read(body, name);
            if (value == null) {
                throw new RestFailure(name + " answered null");
            }
            return value;
        } catch (IOException e) {
            // If the body broke off, that is the cause to report, and not the parser's error.
            throw body.failure().<IOException>map(cause -> failed(name, cause)).orElse(e);
        }
    }

    private RestFailure failed(String name, Throwable cause) {
        return new RestFailure(
                name
                        + (cause instanceof TimeoutException
                                ? " was not answered within "
                                        + endpoint.timing().timeout().toMillis()
                                        + " ms"
                                : " failed: "
                                        + Objects.requireNonNullElse(cause.getMessage(), cause)),
                cause);
    }

    /** Opens a stream of server-sent events, which the caller must close. */
    InputStream events(String path) throws IOException, InterruptedException {
        URI uri = uri(path, "");
        HttpResponse<InputStream> answer =
                sent(
                        "GET " + uri,
                        HttpRequest.newBuilder(uri).header("Accept", "text/event-stream"),
                        BodyHandlers.ofInputStream());
        try {
            check("GET " + uri, answer.statusCode());
            return answer.body();
        } catch (RestFailure e) {
            answer.body().close();
            throw e;
        }
    }

    private URI uri(String path, String query) {
        String base = endpoint.url().toString();
        String before = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        return URI.create(before + path + (query.isEmpty() ? "" : "?" + query));
    }

    private static void check(String name, int status) throws RestFailure {
        if (status != 200) {
            String hint =
                    switch (status) {
                        case 401, 403 -> ": see to the token or certificate";
                        case 301, 302, 307, 308 ->
                                ": Holdfast follows no redirect. If the server has TLS, name that port, as 3371 of LINSTOR, and the TLS files";
                        default -> "";
                    };
            throw new RestFailure(status, name + " answered " + status + hint);
        }
    }

    private <T> HttpResponse<T> sent(
            String name, HttpRequest.Builder asked, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        @Nullable Path token = endpoint.token().orElse(null);
        if (token != null) {
            asked.header("Authorization", "Bearer " + token(token));
        }
        CompletableFuture<HttpResponse<T>> answer = client().sendAsync(asked.build(), handler);
        long limit = endpoint.timing().timeout().toMillis();
        try {
            return answer.get(limit, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw failed(name, e);
        } catch (ExecutionException e) {
            throw failed(name, Objects.requireNonNullElse(e.getCause(), e));
        } finally {
            // Ends the exchange unless it is complete.
            answer.cancel(true);
        }
    }

    private static String token(Path file) throws IOException {
        String token = Files.readString(file).strip();
        if (token.isEmpty() || token.chars().anyMatch(c -> c <= ' ' || c > '~')) {
            throw new RestFailure("the token file " + file + " holds no token on one line");
        }
        return token;
    }

    /** Returns the HTTP client, and builds a new one if a TLS file has changed. */
    private synchronized HttpClient client() throws IOException {
        Map<Path, FileTime> now = new HashMap<>();
        if (endpoint.tls().isPresent()) {
            RestEndpoint.TlsFiles files = endpoint.tls().get();
            for (Path file :
                    Stream.of(files.authority(), files.certificate(), files.key())
                            .flatMap(Optional::stream)
                            .toList()) {
                now.put(file, Files.getLastModifiedTime(file));
            }
        }
        if (client == null || !now.equals(tlsFileTimes)) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .connectTimeout(endpoint.timing().timeout());
            if (endpoint.tls().isPresent()) {
                builder.sslContext(TlsContext.of(endpoint.tls().get()));
            }
            if (serverName.isPresent()) {
                SSLParameters parameters = new SSLParameters();
                parameters.setServerNames(List.of(new SNIHostName(serverName.get())));
                builder.sslParameters(parameters);
            }
            close();
            client = builder.build();
            tlsFileTimes = now;
        }
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdownNow();
        }
    }
}
