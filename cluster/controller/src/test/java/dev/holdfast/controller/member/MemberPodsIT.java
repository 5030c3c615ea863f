package dev.holdfast.controller.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.controller.Scene;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the API server gets about members. */
final class MemberPodsIT {

    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final KubernetesClient client;
    private final MemberPods pods;
    private volatile String labels = "{\"app\": \"db\", \"set\": \"db-0\"}";

    private volatile String node = "";

    MemberPodsIT() throws IOException {
        server.createContext(
                "/api/v1/namespaces/db/pods/db-0", exchange -> answer(exchange, pod()));

        server.start();
        client =
                new KubernetesClientBuilder()
                        .withConfig(
                                new ConfigBuilder()
                                        .withMasterUrl(
                                                "http://127.0.0.1:" + server.getAddress().getPort())
                                        .withRequestRetryBackoffLimit(0)
                                        .build())
                        .build();
        pods = new MemberPods(client);
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    private String pod() {
        return """
        {"apiVersion": "v1", "kind": "Pod", "spec": {%s},
         "metadata": {"namespace": "db", "name": "db-0", "uid": "uid-db-0",
                      "resourceVersion": "7", "labels": %s}}
        """
                .formatted(node, labels);
    }

    private void answer(HttpExchange exchange, String object) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                String body =
                        new String(
                                exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                writes.add(exchange.getRequestMethod() + " " + body);
            }
            byte[] answer = object.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private static PodState member() {
        return Scene.member("db-0", Optional.empty());
    }

    @Test
    void labelIsWrittenOnConditionOfWhatWasRead() {
        pods.label(member(), Optional.of("pg"), Map.of());
        pods.label(member(), Optional.empty(), Map.of());

        assertThat(writes)
                .hasSize(2)
                .allMatch(write -> write.contains("\"resourceVersion\":\"7\""))
                .satisfiesExactly(
                        given -> assertThat(given).contains("{\"holdfast.dev/policy\":\"pg\"}"),
                        taken -> assertThat(taken).contains("{\"holdfast.dev/policy\":null}"));
    }

    @Test
    void podThatLeavesTheViewLosesItsLabelHoweverItHasChanged() {
        labels = "{\"app\": \"web\"}";
        pods.forget(member());

        assertThat(writes)
                .singleElement()
                .asString()
                .contains("\"uid\":\"uid-db-0\"", "{\"holdfast.dev/policy\":null}")
                .doesNotContain("resourceVersion");
    }

    @Test
    void podWithOtherLabelsThanTheViewKnowsIsLeftAlone() {
        labels = "{\"app\": \"web\"}";
        pods.label(member(), Optional.of("pg"), Map.of());
        pods.replace(member());

        assertThat(writes).isEmpty();
    }

    @Test
    void pinnedPodIsDeletedOnConditionOfWhatWasRead() {
        pods.replace(member());

        assertThat(writes)
                .singleElement()
                .asString()
                .startsWith("DELETE ")
                .contains("\"resourceVersion\":\"7\"");
    }

    @Test
    void podThatIsBoundIsNotDeleted() {
        node = "\"nodeName\": \"n-a\"";
        pods.replace(member());

        assertThat(writes).isEmpty();
    }

    @Test
    void parkedPodIsNotDeletedOnceItRuns() {
        node = "\"nodeName\": \"n-a\"";
        pods.unpark(member());
        assertThat(writes).isEmpty();

        node = "";
        pods.unpark(member());
        assertThat(writes).singleElement().asString().startsWith("DELETE");
    }
}
