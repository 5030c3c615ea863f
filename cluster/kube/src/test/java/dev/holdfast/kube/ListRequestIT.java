package dev.holdfast.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ListRequestIT {
    private static final ListRequest PODS = ListRequest.of(ApiResource.POD, "db");

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final Queue<String> pages = new ConcurrentLinkedQueue<>();
    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private final List<Map<String, Object>> objects = new ArrayList<>();
    private final KubernetesClient client;
    private volatile int status = 200;

    ListRequestIT() throws IOException {
        server.createContext("/", this::answer);
        server.start();
        client =
                ClusterClient.of(
                        new ConfigBuilder()
                                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                                .withRequestRetryBackoffLimit(0)
                                .build());
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    /** As the API server, it compresses only what is long. */
    private void answer(HttpExchange exchange) throws IOException {
        asked.add(exchange.getRequestURI().toString());
        byte[] page = pages.remove().getBytes(UTF_8);
        boolean compressed = page.length > 100;
        if (compressed) {
            exchange.getResponseHeaders().add("Content-Encoding", "gzip");
        }
        exchange.sendResponseHeaders(status, 0);
        try (OutputStream body =
                compressed
                        ? new GZIPOutputStream(exchange.getResponseBody())
                        : exchange.getResponseBody()) {
            body.write(page);
        }
    }

    @Test
    void allPagesComeWithoutTheUnreadFields() {
        pages.add(
                """
                {"metadata": {"continue": "a+b"}, "items": [{"metadata": {"name": "one", "managedFields": [{}]},
                 "spec": {"nodeName": "n", "priority": 1, "hostname": null, "containers": [{"livenessProbe": {"exec": {}}}]}}]}\
                """);
        pages.add("{\"items\": [{\"metadata\": {\"name\": \"two\"}}], \"metadata\": {}}");
        UnreadFields unread =
                UnreadFields.of("Pod.spec.containers livenessProbe").of(ApiResource.POD);

        assertThat(PODS.labelled(Optional.of("app=db")).without(unread).all(client, objects::add))
                .isTrue();

        assertThat(asked)
                .last()
                .isEqualTo(
                        "/api/v1/namespaces/db/pods?continue=a%2Bb&labelSelector=app%3Ddb&limit=5000");
        assertThat(objects)
                .hasSize(2)
                .first()
                .isEqualTo(
                        Map.of(
                                "apiVersion",
                                "v1",
                                "kind",
                                "Pod",
                                "metadata",
                                Map.of("name", "one"),
                                "spec",
                                Map.of(
                                        "nodeName",
                                        "n",
                                        "priority",
                                        1,
                                        "containers",
                                        List.of(Map.of()))));
    }

    @Test
    void whatIsNoWholeListNeverCountsAsOne() {
        for (String page :
                List.of(
                        "{\"items\": [{\"metadata\": {}}",
                        "{\"items\": [1, {}]}",
                        "{\"kind\": \"Status\"}",
                        "<html>",
                        "")) {
            pages.add(page);
            assertThatThrownBy(() -> PODS.all(client, objects::add))
                    .as(page)
                    .isInstanceOf(KubernetesClientException.class);
        }
    }

    @Test
    void aRefusalHasTheWordsOfTheApiServerAndAnUnknownResourceIsNone() {
        status = 403;
        pages.add("{\"kind\": \"Status\", \"code\": 403, \"message\": \"pods is forbidden\"}");
        assertThatThrownBy(() -> PODS.all(client, objects::add))
                .extracting(ApiErrors::of)
                .isEqualTo("answered 403: pods is forbidden");

        status = 404;
        pages.add("404 page not found");
        assertThat(PODS.all(client, objects::add)).isFalse();
    }
}
