package dev.holdfast.web.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.harness.Wire;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.LocalAccess;
import dev.holdfast.web.snapshot.Snapshot;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code survive}, {@code why} and {@code drain-check} by GET. */
final class AnswerEndpointsIT {
    private final ServedPage page = new ServedPage(new LocalAccess(), ServedPage.DEMO);

    AnswerEndpointsIT() throws ServerShell.OpenFailed, UnreadableDocumentException {}

    @AfterEach
    void close() {
        page.close();
    }

    @Test
    void aTableHasColoursOnlyForWhoeverAsks() throws IOException, InterruptedException {
        String plain = page.ask("/survive", "").body();
        String coloured = page.ask("/survive?color=true", "").body();

        assertThat(plain).doesNotContain("\u001b");
        assertThat(coloured).contains("\u001b[32m", "\u001b[31m");
        assertThat(coloured.replaceAll("\u001b\\[[0-9]+m", "")).isEqualTo(plain);
    }

    @Test
    void anAnswerAboutAllNamespacesNamesThoseThatAreWatched()
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        try (ServedPage live =
                new ServedPage(new LocalAccess(), ServedPage.DEMO, Snapshot::ofWatched)) {
            assertThat(live.ask("/survive", "").body()).contains("This covers only ");
            assertThat(live.ask("/survive", "", "Accept", "application/junit+xml").body())
                    .contains("This covers only ");
            assertThat(live.ask("/survive?namespace=db", "").body())
                    .contains("db/postgres")
                    .doesNotContain("This covers");
        }
        assertThat(page.ask("/survive", "").body()).doesNotContain("This covers");
    }

    @Test
    void jsonHasNoColours() throws IOException, InterruptedException {
        String path = "/drain-check?pod=db%2Fpay-1";

        assertThat(page.ask(path + "&color=true", "", "Accept", "application/json").body())
                .startsWith("{")
                .isEqualTo(page.ask(path, "", "Accept", "application/json").body());
    }

    @Test
    void aNoIsAnAnswerWithTheExitCodeOfTheCommand() throws IOException, InterruptedException {
        HttpResponse<String> answer = page.ask("/drain-check?pod=db%2Fpay-1", "");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue(AnswerEndpoints.EXIT_CODE)).contains("1");
    }

    @Test
    void anInstallationThatMissesNamespacesGivesOnlyTentativeWaves(@TempDir Path folder)
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        for (String file : List.of("nodes.yaml", "postgres.yaml")) {
            Files.copy(ServedPage.DEMO.resolve(file), folder.resolve(file));
        }
        try (ServedPage live = new ServedPage(new LocalAccess(), folder, Snapshot::ofWatched)) {
            HttpResponse<String> answer =
                    live.ask("/waves?nodes=c1,c3", "", "Accept", "application/json");
            JsonNode waves = new JsonMapper().readTree(answer.body());

            assertThat(answer.headers().firstValue(AnswerEndpoints.EXIT_CODE)).contains("2");
            assertThat(waves.required("waves")).isEmpty();
            assertThat(waves.at("/tentative/0/nodes")).hasToString("[\"c1\",\"c3\"]");
            assertThat(waves.at("/unknown/0").asString()).contains("watches only");
            assertThat(live.ask("/drain-check?nodes=c1,c3", "").body())
                    .startsWith("Whether c1, c3 ")
                    .contains("watches only")
                    .doesNotContain("make a dump");
            assertThat(live.ask("/drain-check?require=declared", "").body())
                    .contains("watches only");
            assertThat(live.withWaves("/nodes"))
                    .containsSubsequence(
                            "together is unknown", "watches only", "would be:", "Wave 1:");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/why?pod=%zz, 400, cannot be decoded",
        "/drain-check?pod=, 400, NAMESPACE/POD expected",
        "/drain-check?pod=db/pay-1&nodes=a1, 400, has no parameter pod",
        "/drain-check?node=a1, 400, has no parameter node",
        "/drain-check?nodes=a1&nodes=c1, 400, give each parameter once",
        "/drain-check?nodes=, 400, the name of a node is empty",
        "/drain-check?nodes=a11, 404, did you mean a1?",
        "/waves?replace=yes, 400, replace must be true or false",
        "/waves?max=0, 400, max must be a number from 1",
        "/waves?selector=, 400, the selector is empty",
        "/waves?selector=pool%3Ddb, 404, none has the label pool",
        "/why?pod=pay-1, 400, NAMESPACE/POD expected",
        "/why?pod=db/nobody, 404, there is no pod db/nobody"
    })
    void aWrongQuestionGetsAStatus(String path, int status, String message) throws IOException {
        try (Wire wire = new Wire(page.port())) {
            assertThat(wire.say("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").answer())
                    .startsWith("HTTP/1.1 " + status)
                    .contains("\"kind\":\"Status\"", message);
        }
    }
}
