package dev.holdfast.packaging;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Runs {@code serve} as an installation does, against a {@link MockCluster} whose pods are all
 * recreated. The JVM keeps the classes and profiles of this run, so the first members after a start
 * find TLS, the webhooks and the API client prepared.
 */
final class TrainingRun {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private final Process service;
    private final Path log;
    private final long begun = System.nanoTime();

    private TrainingRun(String launcher, Path work, MockCluster cluster) throws IOException {
        Path config =
                Files.writeString(
                        work.resolve("serve.yaml"),
                        "{admission: {listen: {host: 127.0.0.1, port: 0}}, certificates: {names: [127.0.0.1]}}");
        Path kubeconfig = Files.writeString(work.resolve("kubeconfig"), cluster.kubeconfig());
        log = work.resolve("serve.log");
        service =
                new ProcessBuilder(
                                launcher,
                                "--train",
                                "serve",
                                "--config=" + config,
                                "--kubeconfig=" + kubeconfig,
                                "--extender-port=0",
                                "--probes-port=0",
                                "--page-port=0")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    /**
     * Ends with 0 when the JVM has written its cache.
     *
     * @param arguments the launcher, a folder that gets {@code serve.log}, and the files with the
     *     cluster's objects
     */
    public static void main(String[] arguments) throws InterruptedException {
        // The mock's threads would keep the JVM alive, so both paths exit.
        try {
            List<JsonNode> objects = read(List.of(arguments).subList(2, arguments.length));
            MockCluster cluster = new MockCluster();
            objects.forEach(cluster::create);
            TrainingRun run = new TrainingRun(arguments[0], Path.of(arguments[1]), cluster);
            run.recreatePods(cluster, objects);
            run.writeCache();
            System.exit(0);
        } catch (IOException | GeneralSecurityException | RuntimeException | LinkageError e) {
            System.err.println("image: " + e);
            System.exit(1);
        }
    }

    private static List<JsonNode> read(List<String> files) {
        List<JsonNode> objects = new ArrayList<>();
        for (String file : files) {
            for (JsonNode document :
                    YAMLMapper.shared()
                            .readerFor(JsonNode.class)
                            .<JsonNode>readValues(Path.of(file))
                            .readAll()) {
                objects.addAll(
                        document.has("items")
                                ? document.path("items").values()
                                : List.of(document));
            }
        }
        return objects;
    }

    private void recreatePods(MockCluster cluster, List<JsonNode> objects)
            throws IOException, InterruptedException, GeneralSecurityException {
        while (listening().isEmpty()) {
            await("listen");
        }
        JsonNode ports = JsonMapper.shared().readTree(listening().orElseThrow());
        TrainingCalls calls =
                new TrainingCalls(
                        cluster, ports.path("extender").asInt(), ports.path("admission").asInt());
        while (!isReady(ports.path("probes").asInt())) {
            await("become ready");
        }
        while (calls.hook("bindings").isEmpty()) {
            await("write its webhook configuration");
        }
        List<String> nodes =
                cluster.list("/api/v1/nodes")
                        .valueStream()
                        .map(node -> node.at("/metadata/name").asString())
                        .toList();
        for (JsonNode object : objects) {
            if (object.path("kind").asString().equals("Pod")
                    && object.path("spec").has("nodeName")) {
                calls.recreate(object, nodes);
            }
        }
        if (cluster.list("/apis/holdfast.dev/v1alpha1/namespaces/db/placementledgers").isEmpty()) {
            throw new IOException("the service allowed no binding");
        }
    }

    /** The line of the log with the ports. */
    private Optional<String> listening() throws IOException {
        return Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains("\"listening\"") && line.endsWith("}"))
                .findFirst();
    }

    /** A ready service is warm, and serves a certificate of its authority. */
    private static boolean isReady(int probes) throws IOException, InterruptedException {
        try (HttpClient client = TrainingCalls.builder().build()) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + probes + "/readyz"))
                            .timeout(LONGEST_WAIT)
                            .build();
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        }
    }

    private void await(String step) throws IOException, InterruptedException {
        if (service.waitFor(Duration.ofMillis(500))
                || System.nanoTime() - begun > LONGEST_WAIT.toNanos()) {
            throw new IOException("the service did not " + step);
        }
    }

    private void writeCache() throws IOException, InterruptedException {
        service.destroy();
        if (!service.waitFor(LONGEST_WAIT)) {
            throw new IOException("the service did not end");
        }
    }

    /** A child of the service writes the cache. */
    private void kill() {
        service.descendants().forEach(ProcessHandle::destroyForcibly);
        service.destroyForcibly();
    }
}
