package dev.holdfast.app.laws;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Run;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.Permission;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Answers the lists of a recorded cluster on loopback, and lets the requests for one path fail. */
final class FlakyApiServer implements AutoCloseable {
    /** The connection ends without an answer, as after a timeout. */
    static final int SILENCE = 0;

    private static final Pattern LIST =
            Pattern.compile("/(?:api/(v1)|apis/([^/]+/[^/]+))(?:/namespaces/([^/]+))?/([^/]+)");

    final Set<String> asked = new ConcurrentSkipListSet<>();

    /** What the access reviews have asked about. */
    final Set<Permission> reviewed = ConcurrentHashMap.newKeySet();

    /** The permissions that the list requests would have needed. */
    final Set<Permission> listed = ConcurrentHashMap.newKeySet();

    /** Answers the access reviews. Watches are never allowed, so a watched view lists again. */
    volatile Predicate<Permission> grants = _ -> false;

    private final Recorded cluster;
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final Path kubeconfig;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile String failing = "";
    private volatile int status;

    FlakyApiServer(Recorded cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.kubeconfig =
                Files.writeString(
                        folder.resolve("kubeconfig"),
                        "{current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: 'http://127.0.0.1:%d'}}]}"
                                .formatted(server.getAddress().getPort()));
        server.createContext("/", this::answer);
        server.start();
    }

    Run run(String... arguments) {
        return Run.of(
                Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig=" + kubeconfig))
                        .toArray(String[]::new));
    }

    /** Returns a client of this server, which the caller closes. */
    KubernetesClient client() {
        return ClusterClient.of(
                new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build());
    }

    void fail(String path, int code, int times) {
        failing = path;
        status = code;
        failures.set(times);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            asked.add(path);
            int code = path.equals(failing) && failures.getAndDecrement() > 0 ? status : 200;
            if (Objects.toString(exchange.getRequestURI().getQuery(), "").contains("watch=true")) {
                code = 403;
            }
            if (code == 429 && failures.get() < 10) {
                exchange.getResponseHeaders().add("Retry-After", "0");
            }
            Optional<Object> found =
                    code == 200
                            ? content(exchange)
                            : Optional.of(
                                    Map.of(
                                            "kind", "Status", "code", code, "message", "not now",
                                            "details", Map.of()));
            if (code != SILENCE) {
                byte[] body = Recorded.JSON.writeValueAsBytes(found.orElse(Map.of()));
                // Without this, each answer on a kept connection waits for a delayed ACK.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(found.isPresent() ? code : 404, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private boolean allows(HttpExchange review) {
        JsonNode about =
                Recorded.JSON.readTree(review.getRequestBody()).at("/spec/resourceAttributes");
        String subresource = about.path("subresource").asString("");
        Permission permission =
                new Permission(
                        about.path("verb").asString(""),
                        about.path("group").asString(""),
                        about.path("resource").asString("")
                                + (subresource.isEmpty() ? "" : "/" + subresource),
                        about.path("namespace").asString(""),
                        about.path("name").asString(""));
        reviewed.add(permission);
        return !permission.verb().equals("watch") && grants.test(permission);
    }

    private Optional<Object> content(HttpExchange exchange) {
        String path = exchange.getRequestURI().getPath();
        String query = Objects.toString(exchange.getRequestURI().getQuery(), "");
        if (path.endsWith("/selfsubjectaccessreviews")) {
            return Optional.of(Map.of("status", Map.of("allowed", allows(exchange))));
        }
        Matcher list = LIST.matcher(path);
        if (list.matches()) {
            String apiGroup = Objects.toString(list.group(2), "").split("/", -1)[0];
            listed.add(
                    Permission.to("list", apiGroup, list.group(4))
                            .in(Objects.toString(list.group(3), "")));
            return Optional.of(
                    Map.of(
                            "items",
                            cluster.objects().stream()
                                    .filter(object ->
                                            object.path("apiVersion")
                                                            .asString("")
                                                            .equals(
                                                                    list.group(
                                                                            list.group(1) == null
                                                                                    ? 2
                                                                                    : 1))
                                                    && Recorded.isOf(object, list.group(4)))
                                    .filter(object ->
                                            list.group(3) == null
                                                    || object.at("/metadata/namespace")
                                                            .asString("")
                                                            .equals(list.group(3)))
                                    .filter(object ->
                                            !query.contains("metadata.name=")
                                                    || query.endsWith(
                                                            "="
                                                                    + object.at("/metadata/name")
                                                                            .asString()))
                                    .toList()));
        }
        List<Map<String, String>> kinds =
                cluster.objects().stream()
                        .filter(object ->
                                path.equals("/apis/" + object.path("apiVersion").asString("")))
                        .map(object ->
                                Map.of(
                                        "kind",
                                        object.path("kind").asString(),
                                        "name",
                                        object.path("kind").asString()))
                        .distinct()
                        .toList();
        if (!kinds.isEmpty()) {
            return Optional.of(
                    Map.of("kind", "APIResourceList", "apiVersion", "v1", "resources", kinds));
        }
        String group = path.substring(path.lastIndexOf('/') + 1) + "/";
        return cluster.objects().stream()
                .map(object -> object.path("apiVersion").asString(""))
                .filter(version -> version.startsWith(group))
                .findFirst()
                .map(version ->
                        Map.of(
                                "preferredVersion",
                                Map.of("version", version.substring(group.length()))));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
