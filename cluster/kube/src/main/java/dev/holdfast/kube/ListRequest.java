package dev.holdfast.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.internal.OperationSupport;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A list whose objects are handed out while they arrive. fabric8 would hold a whole page, with all
 * fields: 37 KB for each pod.
 *
 * @param namespace empty: all
 * @param selector of labels
 * @param fields a selector of fields
 * @param unread is skipped, and costs no memory
 * @param limit how many objects a page has
 * @param managers whether objects keep their {@code managedFields}
 * @param cached whether the API server may answer from its watch cache, however old that is
 */
public record ListRequest(
        ApiResource resource,
        String namespace,
        Optional<String> selector,
        Optional<String> fields,
        UnreadFields unread,
        long limit,
        boolean managers,
        boolean cached) {
    /**
     * For each page the API server walks all objects behind it. With kubectl's 500, that doubles
     * its work for 150,000 pods.
     */
    public static final long PAGE = 5000;

    private static final JsonFactory JSON = new JsonFactory();
    private static final int BUFFER = 1 << 16;

    /**
     * What the API server allows itself for a request, and the longest wait for one that is busy.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** As in client-go. */
    private static final int RETRIES = 10;

    private static final int STARTS = 3;

    /** All fields of all objects. */
    public static ListRequest of(ApiResource resource, String namespace) {
        return new ListRequest(
                resource,
                namespace,
                Optional.empty(),
                Optional.empty(),
                UnreadFields.NOTHING,
                PAGE,
                false,
                false);
    }

    /** The same list without some fields. */
    public ListRequest without(UnreadFields skipped) {
        return new ListRequest(
                resource, namespace, selector, fields, skipped, limit, managers, cached);
    }

    /** The same list with a selector of labels, or without one. */
    public ListRequest labelled(Optional<String> labels) {
        return new ListRequest(
                resource, namespace, labels, fields, unread, limit, managers, cached);
    }

    /** Returns this list with or without {@code resourceVersion=0}, which spares etcd. */
    public ListRequest fromCache(boolean allowed) {
        return new ListRequest(
                resource, namespace, selector, fields, unread, limit, managers, allowed);
    }

    /** The same list with a selector of fields. */
    public ListRequest where(String field) {
        return new ListRequest(
                resource, namespace, selector, Optional.of(field), unread, limit, managers, cached);
    }

    /** Returns this list request, changed so that each object keeps its {@code managedFields}. */
    ListRequest withManagers() {
        return new ListRequest(resource, namespace, selector, fields, unread, limit, true, cached);
    }

    /** The same list in pages of another size. */
    public ListRequest inPagesOf(long objects) {
        return new ListRequest(
                resource, namespace, selector, fields, unread, objects, managers, cached);
    }

    /**
     * Hands out the plain trees of all objects.
     *
     * @return false when the API server does not know the resource
     * @throws KubernetesClientException when it refuses or fails
     */
    public boolean all(KubernetesClient client, Consumer<Map<String, Object>> objects) {
        return isFound(() -> {
            String next = "";
            do {
                next = Objects.requireNonNullElse(page(client, next, objects).getContinue(), "");
            } while (!next.isEmpty());
        });
    }

    /**
     * Whether the API server knows the resource, by a list of one object.
     *
     * @throws KubernetesClientException when it refuses or fails
     */
    boolean isServed(KubernetesClient client) {
        return isFound(() -> tryOut(client));
    }

    /**
     * Lists one object.
     *
     * @throws KubernetesClientException when the API server refuses or fails
     */
    public void tryOut(KubernetesClient client) {
        inPagesOf(1).page(client, "", _ -> {});
    }

    /**
     * Begins some lists again when the token of a page has expired. Pages of two revisions make no
     * list.
     *
     * @param lists keeps nothing of an attempt that failed
     */
    public static <T> T againIfExpired(Supplier<T> lists) {
        for (int start = 1; ; start++) {
            try {
                return lists.get();
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_GONE || start == STARTS) {
                    throw e;
                }
            }
        }
    }

    private static boolean isFound(Runnable request) {
        try {
            request.run();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /**
     * @param next the token of the page; empty for the first
     */
    ListMeta page(KubernetesClient client, String next, Consumer<Map<String, Object>> objects) {
        // A client that retries nothing belongs to a caller who cannot wait.
        boolean patient = client.getConfiguration().getRequestRetryBackoffLimit() > 0;
        HttpRequest request =
                client.getHttpClient()
                        .newHttpRequestBuilder()
                        .uri(
                                URLUtils.join(
                                                client.getMasterUrl().toString(),
                                                resource.path(namespace))
                                        + query(next))
                        .timeout(
                                patient
                                        ? PATIENCE.toMillis()
                                        : client.getConfiguration().getRequestTimeout(),
                                TimeUnit.MILLISECONDS)
                        .header("Accept-Encoding", "gzip")
                        .build();
        try {
            HttpResponse<InputStream> response = send(client, request, patient ? RETRIES : 0);
            try (InputStream body = response.body()) {
                if (!response.isSuccessful()) {
                    throw OperationSupport.requestFailure(
                            request,
                            OperationSupport.createStatus(
                                    response, client.getKubernetesSerialization()));
                }
                return read(
                        response.headers("Content-Encoding").contains("gzip")
                                ? new GZIPInputStream(body, BUFFER)
                                : body,
                        objects);
            }
        } catch (ExecutionException | IOException | JacksonException e) {
            throw OperationSupport.requestException(request, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw OperationSupport.requestException(request, e);
        }
    }

    /** fabric8 reads Retry-After, but waits only for its own short pause. */
    private static HttpResponse<InputStream> send(
            KubernetesClient client, HttpRequest request, int retries)
            throws ExecutionException, InterruptedException, IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int retry = 0; ; retry++) {
            HttpResponse<InputStream> response =
                    client.getHttpClient().sendAsync(request, InputStream.class).get();
            Optional<Duration> wait =
                    response.headers("Retry-After").stream()
                            .filter(seconds -> seconds.matches("[0-9]{1,4}"))
                            .findFirst()
                            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                            .filter(it -> it.toNanos() < end - System.nanoTime());
            if (response.isSuccessful() || wait.isEmpty() || retry == retries) {
                return response;
            }
            response.body().close();
            Thread.sleep(wait.get());
        }
    }

    private String query(String next) {
        return "?"
                + (next.isEmpty() ? "" : "continue=" + URLEncoder.encode(next, UTF_8) + "&")
                + selector.map(labels -> "labelSelector=" + URLEncoder.encode(labels, UTF_8) + "&")
                        .orElse("")
                + fields.map(field -> "fieldSelector=" + URLEncoder.encode(field, UTF_8) + "&")
                        .orElse("")
                + (cached && next.isEmpty() ? "resourceVersion=0&" : "")
                + "limit="
                + limit;
    }

    private ListMeta read(InputStream body, Consumer<Map<String, Object>> objects)
            throws IOException {
        ListMeta metadata = new ListMeta();
        boolean isList = false;
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                JsonToken token = parser.nextToken();
                isList |= name.equals("items");
                if (name.equals("items") && token == JsonToken.START_ARRAY) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        objects.accept(ObjectTree.read(resource, parser, unread, managers));
                    }
                    isList = parser.currentToken() == JsonToken.END_ARRAY;
                } else if (name.equals("metadata") && token == JsonToken.START_OBJECT) {
                    Map<String, Object> said =
                            ObjectTree.read(resource, parser, UnreadFields.NOTHING, false);
                    metadata.setContinue(Objects.toString(said.get("continue"), null));
                    metadata.setResourceVersion(
                            Objects.toString(said.get("resourceVersion"), null));
                } else {
                    parser.skipChildren();
                }
            }
            // A connection whose answer was not read to its end is closed.
            if (parser.nextToken() != null || !isList) {
                throw new IOException("the answer is no list of " + resource.plural());
            }
        }
        return metadata;
    }
}
