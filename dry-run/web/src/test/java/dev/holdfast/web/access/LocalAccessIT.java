package dev.holdfast.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.harness.Wire;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.ServedPage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page of another site cannot read the local page by a name of its own. */
final class LocalAccessIT {
    private final ServedPage page = new ServedPage(new LocalAccess(), ServedPage.DEMO);

    LocalAccessIT() throws ServerShell.OpenFailed, UnreadableDocumentException {}

    @AfterEach
    void close() {
        page.close();
    }

    private String answer(String path, String host) throws IOException {
        try (Wire wire = new Wire(page.port())) {
            // Any page may set this header.
            String head = "Host: " + host + "\r\nX-Forwarded-Host: localhost";
            return wire.say("GET " + path + " HTTP/1.1\r\n" + head + "\r\n\r\n").answer();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:9445", "localhost", "LOCALHOST:9445", "[::1]:9445"})
    void namesOfThisMachineAreAnswered(String host) throws IOException {
        assertThat(answer("/", host)).startsWith("HTTP/1.1 200").contains("cassandra");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other.example", "127.0.0.1.other.example:9445", "localhost.example"})
    void otherNamesAreRefused(String host) throws IOException {
        for (String path : List.of("/", "/nodes", "/survive")) {
            assertThat(answer(path, host))
                    .as(path)
                    .startsWith("HTTP/1.1 403")
                    .doesNotContain("cassandra");
        }
    }
}
