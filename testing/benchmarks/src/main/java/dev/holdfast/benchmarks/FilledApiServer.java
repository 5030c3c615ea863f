package dev.holdfast.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An etcd and an API server with the objects of a {@link MixedDump}, and nothing else. The objects
 * go straight into etcd: through the API server they would take an hour.
 */
final class FilledApiServer implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LONGEST_START = Duration.ofMinutes(15);

    /** etcd takes 128 operations in one transaction. */
    private static final int BATCH = 100;

    private final Path work;
    private final Path binaries;
    private final String token = UUID.randomUUID().toString();
    private final int port = ServiceProcess.freePort();
    private final List<Process> processes = new ArrayList<>();
    private final HttpClient client;

    /**
     * @param work has {@code tls.crt} for 127.0.0.1 and its RSA key {@code tls.key}
     */
    FilledApiServer(Path work, Path binaries) throws IOException, GeneralSecurityException {
        this.work = work;
        this.binaries = binaries;
        this.client =
                HttpClient.newBuilder()
                        .sslContext(Caller.trusting(work.resolve("tls.crt")))
                        .build();
    }

    /** Returns when it lists the objects, and knows Holdfast's resources. */
    void start(Path dump) throws IOException, InterruptedException {
        String etcd = "http://127.0.0.1:" + ServiceProcess.freePort();
        run(
                "etcd",
                "--data-dir=" + work.resolve("etcd"),
                "--unsafe-no-fsync",
                "--quota-backend-bytes=8000000000",
                "--listen-peer-urls=http://127.0.0.1:" + ServiceProcess.freePort(),
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd);
        await(etcd + "/health");
        fill(etcd, dump);
        Path key = work.resolve("tls.key");
        run(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--tls-cert-file=" + work.resolve("tls.crt"),
                "--tls-private-key-file=" + key,
                "--token-auth-file="
                        + Files.writeString(
                                work.resolve("tokens"), token + ",admin,admin,system:masters\n"),
                "--authorization-mode=RBAC",
                // That check decodes all objects every five minutes, on the cores that the service
                // needs.
                "--feature-gates=DetectCacheInconsistency=false",
                "--disable-admission-plugins=ServiceAccount",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key);
        Files.writeString(
                kubeconfig(),
                """
                apiVersion: v1
                kind: Config
                current-context: it
                contexts: [{name: it, context: {cluster: it, user: it, namespace: default}}]
                clusters: [{name: it, cluster: {server: "%s", certificate-authority: tls.crt}}]
                users: [{name: it, user: {token: "%s"}}]
                """
                        .formatted(url(""), token));
        await(url("/readyz"));
        await(url("/api/v1/pods?resourceVersion=0&labelSelector=none"));
        kubectl("apply", "--server-side", "-k", "manifests/crd");
        kubectl("wait", "--for=condition=Established", "crd", "--all");
    }

    private void run(String program, String... flags) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                Stream.concat(
                                                Stream.of(binaries.resolve(program).toString()),
                                                Stream.of(flags))
                                        .toList())
                        .redirectErrorStream(true)
                        .redirectOutput(work.resolve(program + ".log").toFile());
        // Go would let the heap grow to twice what lives, which is 8 GiB for 150,000 pods.
        builder.environment().put("GOMEMLIMIT", "14GiB");
        processes.add(builder.start());
    }

    private void await(String url) throws IOException, InterruptedException {
        long end = System.nanoTime() + LONGEST_START.toNanos();
        while (true) {
            try {
                var _ = exchange("GET", url, "");
                return;
            } catch (IOException e) {
                if (System.nanoTime() > end || !processes.getLast().isAlive()) {
                    throw new IOException("no answer; the logs are in " + work, e);
                }
                Thread.sleep(500);
            }
        }
    }

    private void fill(String etcd, Path dump) throws IOException, InterruptedException {
        Set<String> namespaces = new HashSet<>();
        ArrayNode batch = JSON.createArrayNode();
        try (BufferedReader lines = Files.newBufferedReader(dump)) {
            lines.readLine();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode object =
                        JSON.readTree(
                                line.substring(0, line.length() - (line.endsWith(",") ? 1 : 2)));
                String namespace = object.at("/metadata/namespace").asString("");
                if (!namespace.isEmpty() && namespaces.add(namespace)) {
                    add(
                            batch,
                            JSON.readTree(
                                    """
                                    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "%s", "uid": "%s"}, "status": {"phase": "Active"}}\
                                    """
                                            .formatted(namespace, UUID.randomUUID())));
                }
                add(batch, object);
                if (batch.size() >= BATCH || !line.endsWith(",")) {
                    var _ =
                            exchange(
                                    "POST",
                                    etcd + "/v3/kv/txn",
                                    JSON.writeValueAsString(Map.of("success", batch)));
                    batch.removeAll();
                }
            }
        }
    }

    private static void add(ArrayNode batch, JsonNode object) {
        ObjectNode metadata = object.withObjectProperty("metadata");
        metadata.remove("resourceVersion");
        String kind = object.path("kind").asString();
        String key =
                "/registry/%s/%s%s"
                        .formatted(
                                kind.equals("Node")
                                        ? "minions"
                                        : kind.toLowerCase(Locale.ROOT) + "s",
                                metadata.has("namespace")
                                        ? metadata.path("namespace").asString() + "/"
                                        : "",
                                metadata.path("name").asString());
        batch.addObject()
                .putObject("requestPut")
                .put("key", Base64.getEncoder().encodeToString(key.getBytes(UTF_8)))
                .put("value", Base64.getEncoder().encodeToString(JSON.writeValueAsBytes(object)));
    }

    Path kubeconfig() {
        return work.resolve("kubeconfig");
    }

    /** Runs kubectl, and drops its output. */
    void kubectl(String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                binaries.resolve("kubectl").toString(),
                                "--kubeconfig=" + kubeconfig(),
                                "--cache-dir=" + work.resolve("cache")));
        command.addAll(List.of(words));
        if (new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException(command + " has failed");
        }
    }

    /** One request. A PATCH is a strategic merge, and any answer but a success is an exception. */
    ObjectNode send(String method, String path, Object body)
            throws IOException, InterruptedException {
        return (ObjectNode) JSON.readTree(exchange(method, url(path), body.toString()));
    }

    /** The objects of a watch's events, as they come. Closing the stream ends the watch. */
    Stream<JsonNode> watch(String path) throws IOException, InterruptedException {
        return client.send(
                        request("GET", url(path + "?watch=true"), ""),
                        HttpResponse.BodyHandlers.ofLines())
                .body()
                .map(line -> JSON.readTree(line).path("object"));
    }

    private HttpRequest request(String method, String url, String body) {
        return HttpRequest.newBuilder(URI.create(url))
                .version(
                        url.startsWith("https")
                                ? HttpClient.Version.HTTP_2
                                : HttpClient.Version.HTTP_1_1)
                .header("Authorization", url.startsWith("https") ? "Bearer " + token : "")
                .header(
                        "Content-Type",
                        method.equals("PATCH")
                                ? "application/strategic-merge-patch+json"
                                : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private String url(String path) {
        return "https://127.0.0.1:" + port + path;
    }

    private byte[] exchange(String method, String url, String body)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> answer =
                client.send(request(method, url, body), HttpResponse.BodyHandlers.ofByteArray());
        if (answer.statusCode() >= 300) {
            throw new IOException(method + " " + url + ": " + new String(answer.body(), UTF_8));
        }
        return answer.body();
    }

    /** The processor time of etcd and the API server so far. */
    Duration cpu() {
        return processes.stream()
                .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        client.shutdownNow();
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
