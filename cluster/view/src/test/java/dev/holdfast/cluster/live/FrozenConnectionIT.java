package dev.holdfast.cluster.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A connection may die without a word before a watch stands. A real API server does not on cue. */
final class FrozenConnectionIT {
    private static final byte[] LIST =
            "{\"metadata\": {\"resourceVersion\": \"1\"}, \"items\": []}".getBytes(UTF_8);

    private final CountDownLatch attempts = new CountDownLatch(2);

    enum Moment {
        IN_THE_MIDDLE_OF_A_LIST,
        BEFORE_THE_WATCH_IS_ACCEPTED
    }

    @ParameterizedTest
    @EnumSource
    void theRequestIsMadeAgain(Moment moment) throws IOException, InterruptedException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> answer(call, moment));
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (KubernetesClient client =
                ClusterClient.of(
                        new ConfigBuilder().withMasterUrl(url).build(), Duration.ofSeconds(1))) {
            ObjectReader reader = new ObjectReader(new StorageReader(List.of()));
            ResourceWatch source =
                    new ResourceWatch(
                            client, ListRequest.of(Kinds.POD, "team"), reader::read, _ -> {});
            source.start();

            if (moment == Moment.BEFORE_THE_WATCH_IS_ACCEPTED) {
                source.markListed();
            }

            for (int asked = 0; !attempts.await(200, TimeUnit.MILLISECONDS); asked++) {
                assertThat(asked).as("looks without a second attempt").isLessThan(600);
                source.ask(client, Duration.ofMillis(500));
            }
            source.stop();
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange call, Moment moment) throws IOException {
        if (call.getRequestURI().toString().contains("watch=true")) {
            attempts.countDown();
            return;
        }
        call.sendResponseHeaders(200, LIST.length);
        if (moment == Moment.IN_THE_MIDDLE_OF_A_LIST) {
            call.getResponseBody().write(LIST, 0, LIST.length / 2);
            call.getResponseBody().flush();
            attempts.countDown();
        } else {
            call.getResponseBody().write(LIST);
            call.close();
        }
    }
}
