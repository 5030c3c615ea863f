package dev.holdfast.controller.protect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.presets.format.PresetResources.Kind;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What presets get of a namespace, and when the leader hears that it changed. */
final class PresetInputsIT {
    private static final Kind KAFKA = new Kind("kafka.strimzi.io", "Kafka", "kafkas");
    private static final String KAFKAS = "/apis/kafka.strimzi.io/v1/namespaces/bus/kafkas";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/bus/configmaps";

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final KubernetesClient client;
    private final PresetInputs inputs;
    private long nanos;

    private record Reply(int status, String body) {}

    PresetInputsIT() throws IOException {
        server.createContext("/", this::answer);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        client =
                ClusterClient.of(
                        new ConfigBuilder().withAutoConfigure(false).withMasterUrl(url).build());
        inputs = new PresetInputs(client, () -> nanos);
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    @Test
    void aDefinitionThatComesAnObjectThatChangesAndADefinitionThatGoesAreEachToldOnce() {
        assertThat(inputs.read("bus").in(KAFKA, "bus")).contains(Map.of());
        assertThat(later()).isEmpty();

        kafka("1");
        assertThat(inputs.poll()).as("before the pause has ended").isEmpty();
        assertThat(later()).containsExactly("bus");
        assertThat(later()).isEmpty();
        assertThat(inputs.read("bus").in(KAFKA, "bus").orElseThrow()).containsOnlyKeys("main");

        kafka("2");
        assertThat(later()).containsExactly("bus");

        replies.clear();
        assertThat(later()).containsExactly("bus");
    }

    @Test
    void aMissingRightIsNoFailureAndItsGrantIsAChange() {
        replies.put(CONFIG_MAPS, new Reply(403, "{}"));
        PresetInputs.Reading reading = inputs.read("bus");

        assertThat(reading.in(Kind.CONFIG_MAP, "bus")).isEmpty();
        assertThat(reading.in(Kind.CONFIG_MAP, "bus")).isEmpty();
        assertThat(requests).hasValue(1);
        assertThat(reading.whyUnlisted(Kind.CONFIG_MAP, "db")).contains("readConfigMaps");
        assertThat(reading.failure()).isEmpty();

        replies.put(CONFIG_MAPS, new Reply(200, "{\"metadata\":{},\"items\":[]}"));
        assertThat(later()).containsExactly("bus");
    }

    @Test
    void aListThatFailsIsNotAnEmptyOne() {
        kafka("1");
        replies.put(KAFKAS, new Reply(500, "{}"));
        PresetInputs.Reading reading = inputs.read("bus");

        assertThat(reading.in(KAFKA, "bus")).isEmpty();
        assertThat(reading.failure().orElseThrow())
                .startsWith("kafkas.kafka.strimzi.io cannot be listed: answered 500");
        assertThat(later()).isEmpty();

        kafka("1");
        assertThat(later()).containsExactly("bus");
    }

    @Test
    void aListWithoutEndIsGivenUp() {
        String page =
                """
                {"metadata":{"continue":"more"},"items":[{"metadata":{"name":"a"},"data":{"a":"%s"}}]}
                """;
        replies.put(CONFIG_MAPS, new Reply(200, page.formatted("x".repeat(1 << 20))));
        PresetInputs.Reading reading = inputs.read("bus");

        assertThat(reading.in(Kind.CONFIG_MAP, "bus")).isEmpty();
        assertThat(reading.failure()).isEmpty();
        assertThat(reading.whyUnlisted(Kind.CONFIG_MAP, "db")).doesNotContain("readConfigMaps");
    }

    @Test
    void aPollListsFewNamespacesAndEachGetsItsTurn() {
        int count = 2 * PresetInputs.LISTS;
        for (int i = 0; i <= count; i++) {
            String namespace = "team-" + i;
            assertThat(inputs.read(namespace).in(Kind.CONFIG_MAP, namespace)).isPresent();
            replies.put("/api/v1/namespaces/" + namespace + "/configmaps", new Reply(403, "{}"));
        }
        inputs.forget("team-0");

        Set<String> changed = new HashSet<>(later());
        assertThat(changed).hasSize(PresetInputs.LISTS);
        changed.addAll(later());
        assertThat(changed).hasSize(count).doesNotContain("team-0");
    }

    private Set<String> later() {
        nanos += PresetInputs.PAUSE.toNanos();
        return inputs.poll();
    }

    private void kafka(String version) {
        replies.put(
                "/apis/kafka.strimzi.io",
                new Reply(
                        200,
                        """
                        {"preferredVersion":{"version":"v1"},"versions":[{"version":"v1"}]}
                        """));
        replies.put(
                KAFKAS,
                new Reply(
                        200,
                        """
                        {"metadata":{},"items":[{"metadata":{"name":"main","resourceVersion":"%s"}}]}
                        """
                                .formatted(version)));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.incrementAndGet();
            Reply reply =
                    replies.getOrDefault(exchange.getRequestURI().getPath(), new Reply(404, "{}"));
            byte[] body = reply.body.getBytes(UTF_8);
            exchange.sendResponseHeaders(reply.status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
