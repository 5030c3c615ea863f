package dev.holdfast.operations.drain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A drain that finds the Lease held. */
final class LeaseJournalTest {
    @Test
    void theSameDrainDoesNotQueueUpBehindOneThatRuns() throws IOException {
        AtomicInteger version = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    byte[] lease =
                            """
                            {"metadata": {"resourceVersion": "%d"}, "spec": {"holderIdentity": "bastion pid 7 same abcd"}}
                            """
                                    .formatted(version.incrementAndGet())
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, lease.length);
                    exchange.getResponseBody().write(lease);
                    exchange.close();
                });
        server.start();
        Config config = Config.empty();
        config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
        DrainProgress progress =
                new DrainProgress(new PrintWriter(Writer.nullWriter()), false, Instant::now);
        Duration timeout = Duration.ofMinutes(1);
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
                LeaseJournal journal =
                        new LeaseJournal(new PatientApi(client, timeout, progress), "same")) {
            assertThatThrownBy(() -> journal.acquire(timeout, progress))
                    .hasMessageStartingWith("the same drain runs on bastion (pid 7)");
        } finally {
            server.stop(0);
        }
    }
}
