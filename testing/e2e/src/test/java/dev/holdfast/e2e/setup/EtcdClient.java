package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes numbered keys to an etcd, and goes to the next member when one fails, as its own client
 * does.
 */
final class EtcdClient implements AutoCloseable {
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(1);
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient writer = newClient();
    private final List<Integer> ports;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private int member;
    private int keys;

    /**
     * @param ports of the members, on loopback
     */
    EtcdClient(List<Integer> ports) {
        this.ports = List.copyOf(ports);
    }

    /** For one thread. */
    void write() throws IOException, InterruptedException {
        String key = "key-" + keys++;
        try {
            post(
                    writer,
                    ports.get(member),
                    "put",
                    Map.of("key", base64(key), "value", base64(key)),
                    WRITE_LIMIT);
            acknowledged.add(key);
        } catch (IOException e) {
            member = (member + 1) % ports.size();
            throw e;
        }
    }

    /**
     * Asserts that each member has each key whose write was acknowledged; returns how many these
     * are.
     */
    int assertNothingIsLost() throws IOException, InterruptedException {
        Set<String> wanted = Set.copyOf(acknowledged);
        for (int port : ports) {
            var missing = new HashSet<>(wanted);
            missing.removeAll(values(port));
            assertThat(missing).as("missing on member %d", ports.indexOf(port)).isEmpty();
        }
        return wanted.size();
    }

    /** A member whose node has just booted may still count as Ready from before. */
    boolean allMembersAnswer() {
        try {
            for (int port : ports) {
                var _ = values(port);
            }
            return true;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Over a new connection: the writer's may lead to an earlier life of that member. */
    private static Set<String> values(int port) throws IOException, InterruptedException {
        try (HttpClient reader = newClient()) {
            return post(
                            reader,
                            port,
                            "range",
                            Map.of("key", base64("key-"), "range_end", base64("key.")),
                            READ_LIMIT)
                    .path("kvs")
                    .valueStream()
                    .map(pair -> Base64.getDecoder().decode(pair.path("value").asString()))
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .collect(Collectors.toSet());
        }
    }

    private static HttpClient newClient() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    private static JsonNode post(
            HttpClient http, int port, String verb, Map<String, String> body, Duration limit)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(
                        HttpRequest.newBuilder(
                                        URI.create("http://127.0.0.1:" + port + "/v3/kv/" + verb))
                                .timeout(limit)
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                JSON.writeValueAsString(body)))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.body());
        }
        return JSON.readTree(response.body());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        writer.shutdownNow();
    }
}
