package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Wire;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that come through the router have the same limits, refusals and metrics as all others. */
final class RouteTableIT {
    private static final ListenAt ANYWHERE = new ListenAt("127.0.0.1", 0, Optional.empty());
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /** Bodies of 100 bytes; one thread, for which one request may wait. */
    private static final ListenerLimits LIMITS =
            new ListenerLimits(100, 50, 2_000, PATIENCE, PATIENCE, PATIENCE, DEADLINE, 1, 1);

    private final ServerShell shell = new ServerShell();
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<Reply> released = new CompletableFuture<>();
    private int port;

    @BeforeEach
    void open() throws ServerShell.OpenFailed {
        RouteTable routes = new RouteTable("page");
        routes.get("/query", "query", request -> said(request.query().map(TreeMap::new)));
        routes.get("/cookie", "cookie", request -> said(request.cookies().get("mine")));
        routes.get(
                "/slow",
                "slow",
                _ -> {
                    begun.complete(true);
                    return released.join();
                });
        routes.post(
                "/form",
                "form",
                request -> said(request.form().map(TreeMap::new)),
                Reply.text(413, "shorter, please", "refused", ""));
        routes.constant(HttpMethod.GET, "/file", "file", said("content"));
        port = shell.openRoutes(ANYWHERE, LIMITS, routes);
    }

    @AfterEach
    void close() {
        released.complete(said(""));
        shell.close();
    }

    private static Reply said(@Nullable Object value) {
        return Reply.text(200, String.valueOf(value), "ok", "");
    }

    private static String get(String target) {
        return "GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n";
    }

    private String answer(String request) throws IOException {
        try (Wire wire = new Wire(port)) {
            return wire.say(request).answer();
        }
    }

    private double badRequests(String verb, String kind) {
        return shell.registry()
                .get("holdfast.bad.requests")
                .tags("service", "page", "verb", verb, "kind", kind)
                .counter()
                .count();
    }

    @Test
    void aQueryAndAFormAreDecodedAlike() throws IOException {
        String encoded = "a=first&a=last&b=x%2Fy+z;w&c=%C3%A4";
        String decoded = "Optional[{a=last, b=x/y z;w, c=\u00e4}]\n";

        assertThat(answer(get("/query?" + encoded))).endsWith(decoded);
        assertThat(answer(Wire.post("/form", encoded))).endsWith(decoded);
    }

    @Test
    void theHandlerDecidesAboutAMalformedEscape() throws IOException {
        assertThat(answer(get("/query?a=%zz"))).endsWith("Optional.empty\n");
        assertThat(answer(Wire.post("/form", "a=%zz"))).endsWith("Optional.empty\n");
    }

    @Test
    void aMalformedCookieOfAnotherProgramHidesNoneOfOurs() throws IOException {
        String cookies = "theme={\"a\": \"b, c\"}; odd; mine=value";

        assertThat(answer("GET /cookie HTTP/1.1\r\nHost: x\r\nCookie: " + cookies + "\r\n\r\n"))
                .endsWith("value\n")
                .doesNotContainIgnoringCase("set-cookie");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nothing", "/file/more", "/file/", "//file", "/%zz", "*"})
    void anUnknownPathIsAnsweredWithTheKnownOnes(String path) throws IOException {
        assertThat(answer(get(path)))
                .startsWith("HTTP/1.1 404")
                .endsWith("paths are /cookie, /file, /form, /query, /slow\n");
        assertThat(badRequests("none", "not_found")).isOne();
    }

    @Test
    void aWrongMethodIsCountedForItsRoute() throws IOException {
        assertThat(answer(get("/form")))
                .startsWith("HTTP/1.1 405")
                .contains("allow: POST")
                .endsWith("/form takes POST only\n");
        assertThat(badRequests("form", "wrong_method")).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /file HTTP/1.1",
                "GET /file HTTP/1.1\r\nHost: a b",
                "GET /file HTTP/1.1\r\nHost: a%",
                "GET /file HTTP/1.1\r\nHost: a:99999999999"
            })
    void aMalformedHostIsRefusedAndCounted(String head) throws IOException {
        assertThat(answer(head + "\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(badRequests("none", "not_http")).isOne();
    }

    @Test
    void aBodyAboveTheLimitGetsTheReplyOfItsRoute() throws IOException {
        assertThat(answer(Wire.post("/form", "x".repeat(101))))
                .startsWith("HTTP/1.1 413")
                .endsWith("shorter, please\n");
    }

    @Test
    void aThousandCallsAreRefusedWhileTheThreadIsBusyAndHoldUpNobody()
            throws IOException, ServerShell.OpenFailed {
        Endpoint echo = new Endpoint("extender", "echo", "/echo", body -> Reply.json(body, "ok"));
        int extender = shell.openCalls(ANYWHERE, LIMITS, "extender", List.of(echo));
        List<Wire> crowd = new ArrayList<>();
        try (Wire first = new Wire(port).say(get("/slow"));
                Wire waiting = new Wire(port);
                Wire scheduler = new Wire(extender)) {
            begun.join();
            waiting.say(get("/slow"));
            assertThat(answer(get("/file"))).endsWith("content\n");
            for (int i = 0; i < 1_000; i++) {
                crowd.add(new Wire(port).say(get("/slow")));
            }

            assertThat(scheduler.say(Wire.post("/echo", "x")).answer()).startsWith("HTTP/1.1 200");
            for (Wire wire : crowd) {
                assertThat(wire.answer()).startsWith("HTTP/1.1 503").contains("wait for a thread");
            }
            released.complete(said("done"));
            assertThat(first.answer()).endsWith("done\n");
        } finally {
            for (Wire wire : crowd) {
                wire.close();
            }
        }
    }

    @Test
    void aCallThatWaitedBeyondTheDeadlineIsNotRun() throws IOException, InterruptedException {
        try (Wire first = new Wire(port).say(get("/slow"));
                Wire late = new Wire(port)) {
            begun.join();
            late.say(get("/query"));
            assertThat(answer(get("/file"))).endsWith("content\n");
            Thread.sleep(DEADLINE.plusMillis(200));
            released.complete(said("done"));

            assertThat(first.answer()).endsWith("done\n");
            assertThat(late.answer()).startsWith("HTTP/1.1 503").contains("longer than 2000 ms");
        }
    }
}
