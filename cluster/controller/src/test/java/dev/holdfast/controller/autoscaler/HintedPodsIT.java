package dev.holdfast.controller.autoscaler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.controller.Scene;
import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What the API server gets through the service's own client, which drops managedFields. */
final class HintedPodsIT {
    private static final byte[] POD =
            """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {
              "namespace": "db", "name": "db-0", "uid": "uid-db-0", "resourceVersion": "7",
              "labels": {"holdfast.dev/autoscaler-marks": "both"},
              "annotations": {"karpenter.sh/do-not-disrupt": "true",
                              "cluster-autoscaler.kubernetes.io/safe-to-evict": "false"},
              "managedFields": [{"manager": "kubectl-annotate", "fieldsV1":
                {"f:metadata": {"f:annotations": {"f:karpenter.sh/do-not-disrupt": {}}}}}]}}
            """
                    .getBytes(UTF_8);

    @Test
    void aMarkThatAPersonWroteAgainStays() throws IOException {
        List<String> patches = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
        server.createContext(
                "/api/v1/namespaces/db/pods/db-0",
                exchange -> {
                    if (exchange.getRequestMethod().equals("PATCH")) {
                        patches.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    }
                    exchange.sendResponseHeaders(200, POD.length);
                    exchange.getResponseBody().write(POD);
                    exchange.close();
                });
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        try (KubernetesClient client =
                ClusterClient.of(
                        new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl(address)
                                .build())) {
            HintedPods pods = new HintedPods(client);

            assertThat(pods.mark(Scene.member("gone", Optional.empty()), Set.of())).isFalse();
            assertThat(pods.mark(Scene.member("db-0", Optional.empty()), Set.of())).isTrue();
        } finally {
            server.stop(0);
        }

        assertThat(patches)
                .singleElement()
                .asString()
                .contains("safe-to-evict\":null", "\"resourceVersion\":\"7\"")
                .doesNotContain("karpenter");
    }
}
