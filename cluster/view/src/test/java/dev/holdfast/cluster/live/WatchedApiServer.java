package dev.holdfast.cluster.live;

import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** An API server that lists and watches what a test puts. A selector is the key of one label. */
final class WatchedApiServer implements AutoCloseable {
    private static final Map<String, String> KINDS =
            Map.of(
                    "namespaces", "apiVersion: v1\nkind: Namespace",
                    "pods", "apiVersion: v1\nkind: Pod",
                    "dataplacementpolicies",
                            "apiVersion: holdfast.dev/v1alpha1\nkind: DataPlacementPolicy");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern PATH =
            Pattern.compile("/(?:api/v1|apis/[^/]+/[^/]+)(?:/namespaces/([^/]+))?/([a-z]+)");

    private final Vertx vertx = Vertx.vertx();
    private final KubernetesClient client;
    private final Map<String, Map<String, ObjectNode>> objects = new HashMap<>();
    private final List<Told> history = new ArrayList<>();
    private final Map<ServerWebSocket, Scope> watches = new HashMap<>();
    private final Set<String> forbidden = new HashSet<>();

    /** Whether nodes are in an etcd of their own, whose revision stays behind. */
    volatile boolean nodesApart;

    /** How many lists of nodes it has answered. */
    final AtomicInteger nodeLists = new AtomicInteger();

    private record Told(String plural, String type, JsonNode object) {}

    private record Scope(String plural, @Nullable String namespace, @Nullable String label) {
        boolean has(String otherPlural, JsonNode object) {
            return plural.equals(otherPlural)
                    && (namespace == null
                            || namespace.equals(object.at("/metadata/namespace").asString()))
                    && (label == null || object.at("/metadata/labels").has(label));
        }
    }

    WatchedApiServer() {
        int port =
                vertx.createHttpServer()
                        .requestHandler(this::answer)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        client =
                ClusterClient.of(
                        new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl("http://127.0.0.1:" + port)
                                .withWatchReconnectInterval(50)
                                .build());
    }

    KubernetesClient client() {
        return client;
    }

    synchronized void put(String plural, String yaml) {
        // The client ends a watch at an object without its kind.
        ObjectNode object =
                (ObjectNode)
                        YAML.readTree("%s\n%s".formatted(KINDS.getOrDefault(plural, ""), yaml));
        String key =
                object.at("/metadata/namespace").asString("")
                        + "/"
                        + object.at("/metadata/name").asString();
        tell(plural, of(plural).put(key, object) == null ? "ADDED" : "MODIFIED", object);
    }

    /** Deletes {@code namespace/name}. */
    synchronized void delete(String plural, String key) {
        tell(plural, "DELETED", YAML.valueToTree(of(plural).remove(key)));
    }

    /** The same, but no watch hears of it. */
    synchronized void deleteUnheard(String plural, String key) {
        of(plural).remove(key);
    }

    /** Refuses a resource from now on, and ends its watches. */
    synchronized void forbid(String plural) {
        forbidden.add(plural);
        Map.copyOf(watches)
                .forEach((socket, scope) -> {
                    if (scope.plural.equals(plural)) {
                        var _ = socket.close();
                    }
                });
    }

    synchronized void allow(String plural) {
        forbidden.remove(plural);
    }

    /** How many watches of a resource are open. */
    synchronized long watches(String plural) {
        return watches.values().stream().filter(scope -> scope.plural.equals(plural)).count();
    }

    private Map<String, ObjectNode> of(String plural) {
        return objects.computeIfAbsent(plural, _ -> new TreeMap<>());
    }

    private void tell(String plural, String type, ObjectNode object) {
        object.withObject("/metadata").put("resourceVersion", String.valueOf(history.size() + 1));
        Told told = new Told(plural, type, object.deepCopy());
        history.add(told);
        watches.forEach((socket, scope) -> send(socket, scope, told));
    }

    private static void send(ServerWebSocket socket, Scope scope, Told told) {
        if (scope.has(told.plural, told.object)) {
            var _ =
                    socket.writeTextMessage(
                            "{\"type\":\"%s\",\"object\":%s}".formatted(told.type, told.object));
        }
    }

    private synchronized void answer(HttpServerRequest request) {
        Matcher path = PATH.matcher(request.uri().replaceFirst("\\?.*", ""));
        if (!path.matches()) {
            boolean version = request.uri().startsWith("/version");
            reply(request, version ? 200 : 404, "{}");
            return;
        }
        Scope scope = new Scope(path.group(2), path.group(1), request.getParam("labelSelector"));
        if (forbidden.contains(scope.plural)) {
            reply(request, 403, "{\"kind\":\"Status\",\"code\":403,\"message\":\"forbidden\"}");
        } else if (request.getParam("watch") != null) {
            int since = Integer.parseInt(request.getParam("resourceVersion"));
            var _ = request.toWebSocket().onSuccess(socket -> watch(socket, scope, since));
        } else {
            nodeLists.addAndGet(scope.plural.equals("nodes") ? 1 : 0);
            List<ObjectNode> items =
                    of(scope.plural).values().stream()
                            .filter(object -> scope.has(scope.plural, object))
                            .toList();
            reply(
                    request,
                    200,
                    "{\"metadata\":{\"resourceVersion\":\"%d\"},\"items\":%s}"
                            .formatted(
                                    scope.plural.equals("nodes") && nodesApart ? 0 : history.size(),
                                    items));
        }
    }

    private synchronized void watch(ServerWebSocket socket, Scope scope, int since) {
        history.subList(since, history.size()).forEach(told -> send(socket, scope, told));
        watches.put(socket, scope);
        socket.closeHandler(_ -> closed(socket));
    }

    private synchronized void closed(ServerWebSocket socket) {
        watches.remove(socket);
    }

    private static void reply(HttpServerRequest request, int status, String body) {
        var _ = request.response().setStatusCode(status).end(body);
    }

    @Override
    public void close() {
        client.close();
        vertx.close().await();
    }
}
