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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
 */
public record ListRequest(
        ApiResource resource,
        String namespace,
        Optional<String> selector,
        Optional<String> fields,
        UnreadFields unread,
        long limit) {
    /**
     * For each page the API server walks all objects behind it. With kubectl's 500, that doubles
     * its work for 150,000 pods.
     */
    public static final long PAGE = 5000;

    private static final JsonFactory JSON = new JsonFactory();
    private static final int BUFFER = 1 << 16;

    /** All fields of all objects. */
    public static ListRequest of(ApiResource resource, String namespace) {
        return new ListRequest(
                resource,
                namespace,
                Optional.empty(),
                Optional.empty(),
                UnreadFields.NOTHING,
                PAGE);
    }

    /** The same list without some fields. */
    public ListRequest without(UnreadFields skipped) {
        return new ListRequest(resource, namespace, selector, fields, skipped, limit);
    }

    /** The same list with a selector of labels, or without one. */
    public ListRequest labelled(Optional<String> labels) {
        return new ListRequest(resource, namespace, labels, fields, unread, limit);
    }

    /** The same list with a selector of fields. */
    public ListRequest where(String field) {
        return new ListRequest(resource, namespace, selector, Optional.of(field), unread, limit);
    }

    /** The same list in pages of another size. */
    public ListRequest inPagesOf(long objects) {
        return new ListRequest(resource, namespace, selector, fields, unread, objects);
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
        HttpRequest request =
                client.getHttpClient()
                        .newHttpRequestBuilder()
                        .uri(
                                URLUtils.join(
                                                client.getMasterUrl().toString(),
                                                resource.path(namespace))
                                        + query(next))
                        .timeout(
                                client.getConfiguration().getRequestTimeout(),
                                TimeUnit.MILLISECONDS)
                        .header("Accept-Encoding", "gzip")
                        .build();
        try {
            HttpResponse<InputStream> response =
                    client.getHttpClient().sendAsync(request, InputStream.class).get();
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

    private String query(String next) {
        return "?"
                + (next.isEmpty() ? "" : "continue=" + URLEncoder.encode(next, UTF_8) + "&")
                + selector.map(labels -> "labelSelector=" + URLEncoder.encode(labels, UTF_8) + "&")
                        .orElse("")
                + fields.map(field -> "fieldSelector=" + URLEncoder.encode(field, UTF_8) + "&")
                        .orElse("")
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
                        objects.accept(ObjectTree.read(resource, parser, unread));
                    }
                    isList = parser.currentToken() == JsonToken.END_ARRAY;
                } else if (name.equals("metadata") && token == JsonToken.START_OBJECT) {
                    Map<String, Object> said =
                            ObjectTree.read(resource, parser, UnreadFields.NOTHING);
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
