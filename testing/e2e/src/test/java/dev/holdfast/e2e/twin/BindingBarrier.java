package dev.holdfast.e2e.twin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.PemFiles;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A webhook that delays all bindings of a namespace until it is closed. Meanwhile each scheduler
 * chooses nodes without seeing the other's choices, which is the worst order of their race.
 */
final class BindingBarrier implements AutoCloseable {
    private static final String PROBE = "barrier-probe";

    /**
     * The name sorts before those of Holdfast's configurations, so this webhook is called first.
     */
    private static final String CONFIGURATION =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: barrier}
            webhooks:
            - name: barrier.holdfast.dev
              admissionReviewVersions: [v1]
              sideEffects: None
              failurePolicy: Ignore
              timeoutSeconds: 30
              clientConfig: {url: "https://127.0.0.1:%d/", caBundle: "%s"}
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/binding]}]
            """;

    private final Cluster cluster;
    private final HttpsServer server;
    private final HasMetadata configuration;
    private final Set<String> pods = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** Returns once the API server calls the webhook. */
    BindingBarrier(Cluster cluster, String namespace) {
        this.cluster = cluster;
        try {
            PemFiles tls =
                    PemFiles.make(
                            Files.createTempDirectory(Path.of("target"), "barrier"), "barrier");
            server =
                    HttpsServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls.client(Optional.of(tls))));
            server.setExecutor(Thread::startVirtualThread);
            server.createContext("/", this::answer);
            server.start();
            String authority =
                    Base64.getEncoder().encodeToString(Files.readAllBytes(tls.certificate()));
            configuration =
                    cluster.client()
                            .resource(
                                    CONFIGURATION.formatted(
                                            server.getAddress().getPort(), authority, namespace))
                            .create();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot start the barrier", e);
        }
        cluster.await(() -> isCalled(namespace), "the API server calls the barrier");
    }

    private boolean isCalled(String namespace) {
        var _ =
                cluster.kubectlOn(
                        """
                        {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "%s"}, "target": {"name": "none"}}
                        """
                                .formatted(PROBE),
                        "create",
                        "--raw=/api/v1/namespaces/%s/pods/%s/binding?dryRun=All"
                                .formatted(namespace, PROBE));
        return pods.remove(PROBE);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode request =
                    JsonMapper.shared().readTree(exchange.getRequestBody()).get("request");
            pods.add(request.get("name").asString());
            if (!request.get("dryRun").asBoolean()) {
                released.join();
            }
            byte[] answer =
                    """
                    {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": {"uid": %s, "allowed": true}}
                    """
                            .formatted(request.get("uid"))
                            .getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    /** Returns the number of pods whose bindings have arrived. */
    int delayedPods() {
        return pods.size();
    }

    /** Lets all delayed bindings go on at the same moment. */
    @Override
    public void close() {
        released.complete(null);
        cluster.client().resource(configuration).delete();
        server.stop(0);
    }
}
