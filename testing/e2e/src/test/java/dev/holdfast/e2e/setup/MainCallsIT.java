package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The program as a process, asked over its sockets. It needs no other program. */
final class MainCallsIT {
    private static JsonNode post(String port, String path, String request)
            throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var answer =
                    client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .POST(
                                            HttpRequest.BodyPublishers.ofFile(
                                                    Terminal.ROOT.resolve(
                                                            "manifests/examples/demo/requests/postgres-"
                                                                    + request
                                                                    + ".json")))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
            return JsonMapper.shared().readTree(answer.body());
        }
    }

    @Test
    void theWebhookFilterPrioritizeAndTheDryRunAllLeadToTheCurrentCopy(@TempDir Path folder)
            throws IOException, InterruptedException {
        Files.createSymbolicLink(folder.resolve("manifests"), Terminal.ROOT.resolve("manifests"));
        try (Terminal.Started demo =
                Terminal.ofDeveloper(folder)
                        .start(Holdfast.program().toArray(), "demo", Unpacked.freePorts())) {
            String calls = demo.await(":(\\d+)/extender/");

            assertThat(post(calls, "/admission/pods", "new").at("/response/patch").binaryValue())
                    .asString(StandardCharsets.UTF_8)
                    .contains("holdfast-scheduler", "topology.kubernetes.io/zone");
            assertThat(post(calls, "/extender/filter", "pending").path("NodeNames"))
                    .map(JsonNode::asString)
                    .containsExactly("c2");
            assertThat(post(calls, "/extender/prioritize", "pending"))
                    .filteredOn(node -> node.path("Score").asInt() == 10)
                    .map(node -> node.path("Host").asString())
                    .containsExactly("c2");
            assertThat(
                            post(
                                            demo.await(":(\\d+)/apis/"),
                                            "/apis/review.holdfast.dev/v1alpha1/placementreviews",
                                            "dry-run")
                                    .at("/status/members/2/node")
                                    .asString())
                    .isEqualTo("c2");
        }
    }
}
