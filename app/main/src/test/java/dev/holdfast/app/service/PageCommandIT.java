package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Main;
import dev.holdfast.app.Run;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.exit.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast page} serves only whoever has the URL that it prints. */
final class PageCommandIT {
    private static final String CLUSTER = ServedPage.DEMO.toString();
    private static final Pattern LINK = Pattern.compile("(?:href|src|action)=\"([^\"#]+)");

    private final HttpClient client = HttpClient.newHttpClient();
    private final Thread command;
    private final URI printed;
    private final String token;

    PageCommandIT() throws IOException {
        PipedWriter out = new PipedWriter();
        BufferedReader lines = new BufferedReader(new PipedReader(out));
        String[] arguments = {"page", CLUSTER, "--port=0"};
        command =
                Thread.startVirtualThread(() -> {
                    try (PrintWriter writer = new PrintWriter(out)) {
                        Main.commandLine(arguments).setOut(writer).execute(arguments);
                    }
                });
        printed =
                lines.lines()
                        .filter(line -> line.startsWith("Open "))
                        .map(line -> URI.create(line.split(" ", -1)[1]))
                        .findFirst()
                        .orElseThrow();
        token = printed.getPath().replace("/", "");
    }

    @AfterEach
    void end() throws InterruptedException {
        client.close();
        command.interrupt();
        command.join();
    }

    private HttpRequest.Builder to(String link) {
        return HttpRequest.newBuilder(printed.resolve(link));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void refusesEveryRouteWithoutTheToken() throws Exception {
        String wrong = "0".repeat(token.length());
        for (String route :
                List.of(
                        "/",
                        "/nodes",
                        "/try",
                        "/survive",
                        "/waves",
                        "/none",
                        PlacementReview.PATH)) {
            for (HttpRequest.Builder request :
                    List.of(
                            to(route),
                            to(route).POST(HttpRequest.BodyPublishers.ofString("target=a1")),
                            to("/" + wrong + route),
                            to(route).header("Authorization", "Bearer " + wrong))) {
                // The server ends the connection after a refusal.
                try (HttpClient other = HttpClient.newHttpClient()) {
                    var answer = other.send(request.build(), HttpResponse.BodyHandlers.ofString());

                    assertThat(answer.statusCode()).as(route).isEqualTo(401);
                    assertThat(answer.body())
                            .contains("URL that holdfast page has printed")
                            .doesNotContain(token);
                }
            }
        }
    }

    @Test
    void everyLinkKeepsTheTokenAndNoCookieHasIt() throws Exception {
        Set<URI> seen = new HashSet<>(Set.of(printed));
        Deque<URI> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            URI page = open.remove();
            HttpResponse<String> answer = send(HttpRequest.newBuilder(page));

            assertThat(answer.statusCode()).as("%s", page).isEqualTo(200);
            assertThat(answer.headers().firstValue("Set-Cookie")).isEmpty();
            assertThat(answer.headers().firstValue("Referrer-Policy"))
                    .get()
                    .isIn("no-referrer", "same-origin");
            LINK.matcher(answer.body())
                    .results()
                    .map(link -> page.resolve(link.group(1).replace("&amp;", "&")))
                    .filter(seen::add)
                    .forEach(open::add);
        }
        assertThat(seen)
                .extracting(link -> printed.relativize(link).getPath())
                .contains("nodes", "node", "database", "pod", "try", "runbook", "page.css");
    }

    @Test
    void answersTheForm() throws Exception {
        var form = HttpRequest.BodyPublishers.ofString("action=drain&target=a1");

        assertThat(send(to("./try").POST(form)).body()).contains("id=\"verdict\"");
    }

    @Test
    void aHarmlessManifestLeavesTheVerdictOfADrain() throws Exception {
        String manifest =
                URLEncoder.encode(
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: db}}",
                        StandardCharsets.UTF_8);
        for (String more : List.of("", "&manifest=" + manifest)) {
            assertThat(tried("action=drain&target=c3" + more))
                    .contains("the drain makes no goal worse");
            assertThat(tried("action=drain&target=c1" + more))
                    .contains(
                            "the drain is allowed, but cassandra/dc1-r3-sts-0 is down meanwhile",
                            "wiki-0");
        }
    }

    private String tried(String form) throws Exception {
        return send(to("./try").POST(HttpRequest.BodyPublishers.ofString(form)))
                .body()
                .replaceAll("<[^>]*>", "");
    }

    @Test
    void addsTheLastSlash() throws Exception {
        assertThat(send(to("/" + token)).headers().firstValue("Location"))
                .contains(printed.getPath());
    }

    @Test
    void theOptionServerTakesTheUrlOrTheToken(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("token"), token + "\n").toString();
        String bare = printed.resolve("/").toString();
        String expected = Run.of("survive", CLUSTER).out();

        assertThat(Run.of("survive", "--server", printed.toString()).out()).isEqualTo(expected);
        assertThat(Run.of("survive", "--server", bare, "--token-file", file).out())
                .isEqualTo(expected);
        assertThat(Run.of("plan", "--lose", "zone=a", "--server", printed.toString()).out())
                .isEqualTo(Run.of("plan", "--lose", "zone=a", "--state", CLUSTER).out());
        Run refused = Run.of("survive", "--server", bare);
        assertThat(refused.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(refused.err()).contains("token is missing or wrong", "--token-file");
    }
}
