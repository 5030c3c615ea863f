package dev.holdfast.controller.generated;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An API server that has policies and events, and refuses a write without its conditions. */
final class PolicyServer implements AutoCloseable {
    static final JsonMapper JSON = new JsonMapper();

    /** By {@code namespace/name}. */
    final Map<String, ObjectNode> policies = new ConcurrentHashMap<>();

    /** Of all but events, as {@code METHOD path}. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    final List<JsonNode> events = new CopyOnWriteArrayList<>();

    /** The status for the calls that begin with a key. */
    final Map<String, Integer> failures = new ConcurrentHashMap<>();

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private int version;

    PolicyServer() throws IOException {
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized ObjectNode store(ObjectNode policy) {
        ObjectNode metadata = policy.withObjectProperty("metadata");
        metadata.put("resourceVersion", Integer.toString(++version));
        metadata.put("uid", metadata.path("uid").asString("uid-" + version));
        policies.put(
                metadata.path("namespace").asString() + "/" + metadata.path("name").asString(),
                policy);
        return policy;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
            Answer answer = answer(exchange.getRequestMethod(), path, body);
            byte[] bytes = JSON.writeValueAsBytes(answer.body);
            exchange.sendResponseHeaders(answer.status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private record Answer(int status, Object body) {
        static Answer of(int status) {
            return new Answer(
                    status,
                    Map.of(
                            "apiVersion",
                            "v1",
                            "kind",
                            "Status",
                            "code",
                            status,
                            "message",
                            "status " + status));
        }
    }

    private Answer answer(String method, String path, JsonNode body) {
        if (path.startsWith("/apis/events.k8s.io/")) {
            events.add(body);
            return new Answer(201, body);
        }
        String call = method + " " + path;
        calls.add(call);
        for (Map.Entry<String, Integer> failure : failures.entrySet()) {
            if (call.startsWith(failure.getKey())) {
                return Answer.of(failure.getValue());
            }
        }
        String[] parts = path.split("/", -1);
        if (!path.contains("/dataplacementpolicies")) {
            return path.contains("/namespaces/") ? list(List.of()) : Answer.of(404);
        }
        String namespace = parts[5] + "/";
        if (method.equals("POST")) {
            return policies.containsKey(namespace + body.at("/metadata/name").asString())
                    ? Answer.of(409)
                    : new Answer(201, store((ObjectNode) body));
        }
        if (parts.length == 7) {
            return list(
                    policies.entrySet().stream()
                            .filter(each -> each.getKey().startsWith(namespace))
                            .map(Map.Entry::getValue)
                            .toList());
        }
        return ofOne(method, namespace + parts[7], body);
    }

    private static Answer list(List<ObjectNode> items) {
        return new Answer(200, Map.of("metadata", Map.of(), "items", items));
    }

    private Answer ofOne(String method, String key, JsonNode body) {
        ObjectNode stored = policies.get(key);
        if (stored == null) {
            return Answer.of(404);
        }
        if (method.equals("GET")) {
            return new Answer(200, stored);
        }
        JsonNode conditions = body.path(method.equals("PUT") ? "metadata" : "preconditions");
        if (!conditions.path("uid").equals(stored.at("/metadata/uid"))
                || !conditions
                        .path("resourceVersion")
                        .equals(stored.at("/metadata/resourceVersion"))) {
            return Answer.of(409);
        }
        if (method.equals("PUT")) {
            return new Answer(200, store((ObjectNode) body));
        }
        policies.remove(key);
        return Answer.of(200);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
