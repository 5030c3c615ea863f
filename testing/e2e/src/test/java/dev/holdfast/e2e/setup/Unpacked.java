package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A package outside the clone, and what every package must be able to do. */
record Unpacked(Path home) {
    /** The one file of a directory whose name ends so. */
    static Path file(Path directory, String regex) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found = files.filter(file -> file.toString().matches(".*" + regex)).toList();
            assertThat(found).as(regex).hasSize(1);
            return found.getFirst();
        }
    }

    /** The words that run what follows as somebody who owns no file, where that is possible. */
    static String[] asStranger() {
        return System.getProperty("user.name").equals("root")
                ? new String[] {
                    "/usr/bin/setpriv", "--reuid=65532", "--regid=65532", "--clear-groups"
                }
                : new String[0];
    }

    static String[] freePorts() {
        return new String[] {"--extender-port=0", "--probes-port=0", "--page-port=0"};
    }

    Path launcher() {
        return home.resolve("bin/holdfast");
    }

    Path cluster() {
        return home.resolve("manifests/examples/demo/cluster");
    }

    /** The command, with {@code survive}, gives the answer of the build that was packaged. */
    void answersSurvive(Terminal terminal, Object[] before, Object... command) {
        Run run = terminal.run(before, command, "survive", cluster());

        // The advice that follows the table depends on how much a busy machine finds in time.
        String expected = Run.of("survive", cluster().toString()).out();
        assertThat(run.out()).startsWith(expected.substring(0, expected.indexOf("To fix")));
        assertThat(run).extracting(Run::exitCode, Run::err).containsExactly(0, "");
    }

    /** The command, with {@code serve}, answers kube-scheduler. */
    void servesFilter(Terminal terminal, Object[] before, Object... command)
            throws IOException, InterruptedException {

        try (Terminal.Started service =
                        terminal.start(
                                before, command, "serve", "--state", cluster(), freePorts());
                HttpClient client = HttpClient.newHttpClient()) {
            String port = service.await("\"extender\":(\\d+)");
            Path pod = cluster().resolveSibling("requests/postgres-pending.json");
            HttpRequest filter =
                    HttpRequest.newBuilder(
                                    URI.create("http://127.0.0.1:" + port + "/extender/filter"))
                            .POST(BodyPublishers.ofFile(pod))
                            .build();
            service.await("(\"warm\")");

            String answer = client.send(filter, BodyHandlers.ofString()).body();

            assertThat(new JsonMapper().readTree(answer).path("NodeNames").values())
                    .as(answer)
                    .extracting(JsonNode::asString)
                    .isNotEmpty()
                    .allMatch(node -> node.startsWith("c"));
        }
    }
}
