package dev.holdfast.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Discovery, look by look. Twelve looks are a minute. */
final class ServedResourcesIT {
    private static final ApiResource DISK =
            new ApiResource("acme.example", "v1", "disks", "Disk", false);

    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean installed;

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.incrementAndGet();
            String text =
                    exchange.getRequestURI().getPath().equals("/apis")
                            ? "{'kind': 'APIGroupList', 'groups': [{'versions': [{'groupVersion': '%s/v1'}]}]}"
                                    .formatted(installed ? DISK.group() : "apps")
                            : "{'kind': 'APIResourceList', 'resources': [{'kind': 'Disk'}]}";
            byte[] body = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Test
    void anAbsentSystemCostsTwoRequestsAMinuteAndIsFoundWithinHalfOfOne() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        try (KubernetesClient client =
                ClusterClient.of(
                        new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                                .build())) {
            ServedResources served = new ServedResources(client, Stream.of(DISK));
            look(served, 12);
            requests.set(0);

            assertThat(look(served, 12)).hasOnlyElementsOfType(ViewEvent.Looked.class);
            assertThat(requests).hasValue(2);

            installed = true;
            assertThat(look(served, 6)).containsOnlyOnce(new ViewEvent.Served(DISK));
        } finally {
            server.stop(0);
        }
    }

    private static List<ViewEvent> look(ServedResources served, int times) {
        List<ViewEvent> told = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            served.look(_ -> false, told::add);
        }
        return told;
    }
}
