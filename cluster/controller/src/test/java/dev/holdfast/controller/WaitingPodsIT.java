package dev.holdfast.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the API server gets, so that kube-scheduler retries a pod. */
final class WaitingPodsIT {
    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-01-02T03:04:05.006Z"), ZoneOffset.UTC);

    private final List<String> patches = new CopyOnWriteArrayList<>();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final KubernetesClient client;
    private final WaitingPods pods;
    private volatile String spec = "{}";
    private volatile String uid = "uid-db-0";
    private volatile String reason = "Unschedulable";
    private volatile int patchStatus = 200;

    WaitingPodsIT() throws IOException {
        server.createContext("/api/v1/namespaces/db/pods/db-0", this::answer);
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
        pods = new WaitingPods(client, CLOCK);
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean patch = exchange.getRequestMethod().equals("PATCH");
            if (patch) {
                patches.add(
                        new String(
                                exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            byte[] pod =
                    """
                    {"apiVersion": "v1", "kind": "Pod", "spec": %s, "status": {"conditions": [{"type": "PodScheduled", "reason": "%s"}]}, "metadata":
                     {"namespace": "db", "name": "db-0", "uid": "%s", "resourceVersion": "7"}}
                    """
                            .formatted(spec, reason, uid)
                            .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(patch ? patchStatus : 200, pod.length);
            exchange.getResponseBody().write(pod);
        }
    }

    private WaitingPods.Outcome wake() {
        return pods.wake(Scene.member("db-0", Optional.empty()));
    }

    @Test
    void waitingPodGetsAnAnnotationUnlessItChangedMeanwhile() {
        assertThat(wake()).isEqualTo(WaitingPods.Outcome.WRITTEN);
        assertThat(patches)
                .singleElement()
                .asString()
                .isEqualToIgnoringWhitespace(
                        """
                        {"metadata": {"annotations":
                         {"holdfast.dev/copies-changed-at": "2026-01-02T03:04:05.006Z"},
                         "resourceVersion": "7", "uid": "uid-db-0"}}
                        """);

        patchStatus = 409;
        assertThat(wake()).isEqualTo(WaitingPods.Outcome.FAILED);
    }

    @Test
    void podWhoseBindingFailedIsLeftToKubeScheduler() {
        reason = "SchedulerError";

        assertThat(wake()).isEqualTo(WaitingPods.Outcome.NOT_WAITING);
        assertThat(patches).isEmpty();
    }

    @Test
    void podThatWaitsNoLongerIsLeftAlone() {
        for (String other :
                List.of("{\"nodeName\": \"n-a\"}", "{\"schedulingGates\": [{\"name\": \"g\"}]}")) {
            spec = other;
            assertThat(wake()).as(other).isEqualTo(WaitingPods.Outcome.NOT_WAITING);
        }
        spec = "{}";
        uid = "uid of the next db-0";
        assertThat(wake()).isEqualTo(WaitingPods.Outcome.NOT_WAITING);
        assertThat(patches).isEmpty();
    }
}
