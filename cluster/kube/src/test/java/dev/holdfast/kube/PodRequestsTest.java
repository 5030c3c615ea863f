package dev.holdfast.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How each answer of the API server to an eviction or a patch is read. */
final class PodRequestsTest {
    private static final PodRef POD = new PodRef("db", "db-0", "ours");

    private final AtomicInteger writes = new AtomicInteger();
    private final HttpServer server;
    private final KubernetesClient client;

    PodRequestsTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        Config config = Config.empty();
        config.setMasterUrl("http://localhost:" + server.getAddress().getPort());
        client = ClusterClient.of(config);
    }

    /**
     * @param uid that of the pod with the name now
     */
    private void answer(int code, String cause, String uid) {
        server.createContext(
                "/",
                exchange -> {
                    boolean reads = exchange.getRequestMethod().equals("GET");
                    writes.addAndGet(reads ? 0 : 1);
                    String body =
                            reads || code < 300
                                    ? "{'kind': 'Pod', 'apiVersion': 'v1', 'metadata': {'name': 'db-0', 'uid': '%s'}}"
                                            .formatted(uid)
                                    : "{'kind': 'Status', 'apiVersion': 'v1', 'code': %d, 'message': 'no', 'details': {'causes': [{'field': '%s', 'reason': '%<s'}]}}"
                                            .formatted(code, cause);
                    exchange.sendResponseHeaders(reads ? 200 : code, 0);
                    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
                    exchange.close();
                });
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "201, -, ours, Evicted",
        "404, -, ours, Gone",
        "409, -, later, Gone",
        "409, -, ours, Refused",
        "429, -, ours, Refused",
        "403, NamespaceTerminating, ours, Refused"
    })
    void anEvictionIsOneAttempt(int code, String cause, String uid, String outcome) {
        answer(code, cause, uid);

        assertThat(Evictions.evict(client, POD).getClass().getSimpleName()).isEqualTo(outcome);
        assertThat(writes).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"200, -, WRITTEN", "404, -, GONE", "422, metadata.uid, GONE", "409, -, CHANGED"})
    void aPatchTellsALaterPodFromAChangedOne(int code, String cause, PodPatch.Outcome outcome) {
        answer(code, cause, "ours");

        assertThat(new PodPatch(POD).ifVersion("7").label("a", Optional.empty()).apply(client))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 422, 500})
    void aFailureIsNotTakenForAPodThatIsGone(int code) {
        answer(code, "-", "ours");

        assertThatThrownBy(() ->
                        new PodPatch(POD)
                                .label("a", Optional.empty())
                                .apply(ClusterClient.impatient(client)))
                .isInstanceOf(KubernetesClientException.class);
        assertThatThrownBy(() -> Evictions.evict(client, POD))
                .isInstanceOf(KubernetesClientException.class);
    }

    @Test
    void aConflictWithoutAVersionIsAFailureWhileThePodIsThere() {
        answer(409, "-", "ours");

        assertThatThrownBy(() -> new PodPatch(POD).label("a", Optional.empty()).apply(client))
                .isInstanceOf(KubernetesClientException.class);
        assertThat(new PodPatch(new PodRef("db", "db-0", "earlier")).apply(client))
                .isEqualTo(PodPatch.Outcome.GONE);
    }
}
