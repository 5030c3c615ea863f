package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Verdicts;
import dev.holdfast.app.service.Running;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Stands between kube-scheduler and the service, passes on what they say, and keeps it. */
final class Recorder implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final ConcurrentLinkedQueue<Conversation> kept = new ConcurrentLinkedQueue<>();
    private final Cluster cluster;
    private final InProcess holdfast;
    private final Path folder;
    private final HttpServer server;

    /**
     * One question and its answer.
     *
     * @param verb filter, prioritize or preempt
     * @param pod {@code namespace/name} of the pod asked about
     */
    record Conversation(String verb, String pod, String request, String answer) {
        /** The answer as JSON. */
        JsonNode said() {
            return JSON.readTree(answer);
        }

        /** What was asked, as JSON. */
        JsonNode asked() {
            return JSON.readTree(request);
        }
    }

    Recorder(Cluster cluster, InProcess holdfast, Path folder) throws IOException {
        this.cluster = cluster;
        this.holdfast = holdfast;
        this.folder = folder;
        this.server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::pass);
        server.setExecutor(workers);
        server.start();
    }

    /** Starts the scheduler that Holdfast prints, with this in between. */
    void startScheduler() {
        String url =
                "http://%s:%d/extender"
                        .formatted(cluster.hostAddress(), server.getAddress().getPort());
        holdfast.startScheduler(printed -> printed.replace(holdfast.url(), url));
    }

    /**
     * Asks a service on a dump of this very cluster, which must not move meanwhile, what
     * kube-scheduler asked, and {@code why}: both say what the live service said.
     *
     * @param scenario name of the golden files, when they are to be written
     */
    void liveAndDryRunAgree(String scenario, Conversation said) throws IOException {
        Path dump = Files.writeString(folder.resolve(scenario + ".json"), dump());
        try (Running dry = Running.onDump(dump)) {
            assertThat(Verdicts.of(dry.post("/extender/" + said.verb(), said.request()).body()))
                    .isEqualTo(Verdicts.of(said.answer()));
        } catch (CommandFailed e) {
            throw new AssertionError(e);
        }
        if (said.verb().equals("filter")) {
            Verdicts.sameInWhy(dump, said.pod(), said.answer());
        }
        Recording.keep(scenario, Files.readString(dump), List.of(said));
    }

    /** What {@code kubectl get} prints of all that rules read, as JSON. */
    String dump() {
        String storage =
                cluster.client().hasApiGroup("longhorn.io", true)
                        ? ",volumes.longhorn.io,replicas.longhorn.io"
                        : "";
        return cluster.kubectl("get", "nodes,pods,pvc,pv,sts,dpp" + storage, "-A", "-o", "json")
                .orThrow()
                .output();
    }

    private void pass(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            HttpResponse<byte[]> answer =
                    client.send(
                            HttpRequest.newBuilder(
                                            URI.create(
                                                    "http://127.0.0.1:"
                                                            + holdfast.running()
                                                                    .service()
                                                                    .extenderPort()
                                                            + path))
                                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofByteArray());
            keep(path.substring(path.lastIndexOf('/') + 1), body, answer.body());
            answer.headers()
                    .firstValue("content-type")
                    .ifPresent(type -> exchange.getResponseHeaders().set("Content-Type", type));
            exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private void keep(String verb, byte[] request, byte[] answer) {
        JsonNode pod = JSON.readTree(request).at("/Pod/metadata");
        kept.add(
                new Conversation(
                        verb,
                        pod.path("namespace").asString() + "/" + pod.path("name").asString(),
                        new String(request, StandardCharsets.UTF_8),
                        new String(answer, StandardCharsets.UTF_8)));
    }

    /** All of a verb about the pods whose {@code namespace/name} starts so, oldest first. */
    List<Conversation> of(String verb, String start) {
        return kept.stream()
                .filter(said -> said.verb().equals(verb) && said.pod().startsWith(start))
                .toList();
    }

    /** All about one pod, oldest first. */
    List<Conversation> about(String pod) {
        return kept.stream().filter(said -> said.pod().equals(pod)).toList();
    }

    @Override
    public void close() {
        server.stop(0);
        workers.close();
        client.close();
    }
}
