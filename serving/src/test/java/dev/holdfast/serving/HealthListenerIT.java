package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.harness.Wire;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HealthListenerIT {
    private final ServerShell shell = new ServerShell();
    private int port;

    @BeforeEach
    void open() throws ServerShell.OpenFailed {
        port =
                shell.openProbes(
                        new ListenAt("127.0.0.1", 0, Optional.empty()), ListenerLimits.DEFAULT);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void readinessSaysWhatIsMissing() throws IOException {
        AtomicReference<Optional<String>> reason =
                new AtomicReference<>(Optional.of("nodes are not listed yet"));
        shell.health().require("view", reason::get);

        assertThat(get("/readyz"))
                .startsWith("HTTP/1.1 503")
                .endsWith("not ready\nview: nodes are not listed yet\n");
        assertThat(get("/livez")).startsWith("HTTP/1.1 200");
        reason.set(Optional.empty());
        assertThat(get("/readyz")).startsWith("HTTP/1.1 200").endsWith("ready\n");
    }

    @Test
    void drainingIsNotReadyButAlive() throws IOException {
        shell.health().drain();

        assertThat(get("/readyz")).startsWith("HTTP/1.1 503").contains("draining");
        assertThat(get("/livez")).startsWith("HTTP/1.1 200");
    }

    @Test
    void idleConnectionsKeepNobodyFromAsking() throws IOException {
        List<Wire> idle = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            idle.add(new Wire(port));
        }
        assertThat(get("/livez")).startsWith("HTTP/1.1 200");
        assertThat(idle.getFirst().closes()).isTrue();
        for (Wire wire : idle) {
            wire.close();
        }
    }

    @Test
    void metricsAreInPrometheusTextFormat() throws IOException {
        assertThat(get("/metrics"))
                .startsWith("HTTP/1.1 200")
                .contains("text/plain; version=0.0.4", "# TYPE jvm_memory_used_bytes gauge");
    }

    @Test
    void thousandsOfSeriesArriveWhole() throws IOException {
        IntStream.range(0, 10_000)
                .forEach(i -> shell.registry().counter("many", "policy", "n".repeat(50) + i));

        try (InputStream page =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            assertThat(
                            new String(page.readAllBytes(), StandardCharsets.UTF_8)
                                    .lines()
                                    .filter(line -> line.startsWith("many_total{")))
                    .hasSize(10_000);
        }
    }

    @Test
    void anAddressInUseIsToldWithWhatToDo() {
        ListenAt taken = new ListenAt("127.0.0.1", port, Optional.empty());

        assertThatThrownBy(() -> shell.openCalls(taken, ListenerLimits.DEFAULT, "x", List.of()))
                .isInstanceOf(ServerShell.OpenFailed.class)
                .hasMessageContaining("127.0.0.1:" + port)
                .hasMessageContaining("choose another address");
    }

    private String get(String path) throws IOException {
        try (Wire wire = new Wire(port)) {
            return wire.say("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n").answer();
        }
    }
}
