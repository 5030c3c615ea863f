package dev.holdfast.packaging;

import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.mockwebserver.MockWebServer;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.Headers;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.net.InetAddress;
import java.util.Locale;
import java.util.logging.LogManager;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An API server in memory, with TLS on loopback. It stores, lists and watches any object, and calls
 * no webhook.
 */
final class MockCluster {
    /** As whom it knows every client. */
    static final String USER = "system:serviceaccount:holdfast:holdfast";

    private final MockWebServer server = new MockWebServer();
    private final KubernetesCrudDispatcher store = new Store();

    /** Adds the requests of Holdfast that fabric8's mock lacks. */
    private static final class Store extends KubernetesCrudDispatcher {
        @Override
        public MockResponse handleCreate(RecordedRequest request) {
            return request.getPath().endsWith("/selfsubjectreviews")
                    ? new MockResponse()
                            .setResponseCode(201)
                            .setBody(
                                    "{\"status\": {\"userInfo\": {\"username\": \""
                                            + USER
                                            + "\"}}}")
                    : super.handleCreate(request);
        }

        /** No operator is installed. The mock would answer a question about a group with a list. */
        @Override
        public MockResponse handleGet(String path) {
            return path.matches("/apis/[^/]+")
                    ? new MockResponse().setResponseCode(404)
                    : super.handleGet(path);
        }

        /** In a new cluster, each server-side apply creates its object. */
        @Override
        public MockResponse handlePatch(RecordedRequest request) {
            return request.getHeader("Content-Type").startsWith("application/apply-patch")
                    ? handleCreate(request)
                    : super.handlePatch(request);
        }
    }

    MockCluster() {
        // The mock would log each request.
        LogManager.getLogManager().reset();
        server.useHttps();
        server.setDispatcher(store);
        server.start(InetAddress.ofLiteral("127.0.0.1"), 0);
    }

    String kubeconfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: mock
        contexts: [{name: mock, context: {cluster: mock, user: mock, namespace: holdfast}}]
        clusters: [{name: mock, cluster: {server: "https://127.0.0.1:%s", certificate-authority: "%s"}}]
        users: [{name: mock, user: {token: mock}}]
        """
                .formatted(server.getPort(), server.getSelfSignedCertificate().certificatePath());
    }

    /** Returns the object as it is stored, with a new uid. Discovery shows its kind from now on. */
    JsonNode create(JsonNode object) {
        String[] version = object.path("apiVersion").asString().split("/", 2);
        if (version.length == 2) {
            store.expectCustomResource(
                    new CustomResourceDefinitionContext.Builder()
                            .withGroup(version[0])
                            .withVersion(version[1])
                            .withKind(object.path("kind").asString())
                            .withPlural(plural(object))
                            .withScope(
                                    object.path("metadata").has("namespace")
                                            ? "Namespaced"
                                            : "Cluster")
                            .withStatusSubresource(!object.has("status"))
                            .build());
        }
        return send(HttpMethod.POST, collection(object), object.toString());
    }

    void merge(JsonNode object, JsonNode patch) {
        send(HttpMethod.PATCH, path(object), patch.toString());
    }

    void delete(JsonNode object) {
        send(HttpMethod.DELETE, path(object), "");
    }

    JsonNode list(String path) {
        return send(HttpMethod.GET, path, "").path("items");
    }

    private JsonNode send(HttpMethod method, String path, String body) {
        Headers headers =
                Headers.builder().add("Content-Type", "application/merge-patch+json").build();
        MockResponse answer =
                store.dispatch(
                        new RecordedRequest(
                                "HTTP/1.1", method, path, headers, new Buffer().writeUtf8(body)));
        if (answer.code() >= 300) {
            throw new IllegalStateException(method + " " + path + " ended with " + answer.code());
        }
        return JsonMapper.shared().readTree(answer.getBody().readUtf8());
    }

    private static String path(JsonNode object) {
        return collection(object) + "/" + object.at("/metadata/name").asString();
    }

    private static String collection(JsonNode object) {
        String version = object.path("apiVersion").asString();
        String namespace = object.at("/metadata/namespace").asString("");
        return (version.contains("/") ? "/apis/" : "/api/")
                + version
                + (namespace.isEmpty() ? "/" : "/namespaces/" + namespace + "/")
                + plural(object);
    }

    private static String plural(JsonNode object) {
        return Pluralize.toPlural(object.path("kind").asString().toLowerCase(Locale.ROOT));
    }
}
