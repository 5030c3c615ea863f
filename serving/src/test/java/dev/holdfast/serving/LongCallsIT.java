package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Wire;
import dev.holdfast.serving.Endpoint.Runs;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Endpoints that take their time: on a virtual thread, or with a reply that comes later. */
final class LongCallsIT {
    private static final ListenAt ANYWHERE = new ListenAt("127.0.0.1", 0, Optional.empty());
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /** One thread, for which one request may wait; four requests in all. */
    private static final ListenerLimits LIMITS =
            new ListenerLimits(1_000_000, 4, 50, PATIENCE, PATIENCE, PATIENCE, DEADLINE, 1, 1);

    private final ServerShell shell = new ServerShell();
    private final BlockingQueue<Promise<Reply>> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private int port;

    @BeforeEach
    void open() throws ServerShell.OpenFailed {
        port =
                shell.openCalls(
                        ANYWHERE,
                        LIMITS,
                        "extender",
                        List.of(
                                new Endpoint(
                                        "extender",
                                        "echo",
                                        "/echo",
                                        body -> Reply.json(body, "ok")),
                                endpoint("/blocking", Runs.ON_VIRTUAL_THREAD, _ -> blocked()),
                                endpoint("/long", Runs.ON_VIRTUAL_THREAD, _ -> blocked())
                                        .withQuickAttempt(LongCallsIT::quickIfAsked),
                                endpoint(
                                        "/queued",
                                        Runs.ON_VIRTUAL_THREAD,
                                        request -> {
                                            requests.add(request);
                                            return later();
                                        }),
                                endpoint("/later", Runs.ON_EVENT_LOOP, _ -> later())));
    }

    @AfterEach
    void close() {
        shell.close();
    }

    private static Endpoint endpoint(
            String path, Runs runs, Function<Request, Future<Reply>> function) {
        return new Endpoint("extender", path.substring(1), path, runs, function, Optional.empty());
    }

    /** A reply that the test gives. */
    private Future<Reply> later() {
        Promise<Reply> reply = Promise.promise();
        asked.add(reply);
        return reply.future();
    }

    private Future<Reply> blocked() {
        return Future.succeededFuture(later().toCompletionStage().toCompletableFuture().join());
    }

    private static Optional<Reply> quickIfAsked(byte[] body) {
        return switch (new String(body, StandardCharsets.UTF_8)) {
            case "quick" -> Optional.of(Reply.text(200, "at once", "ok", ""));
            case "bug" -> throw new IllegalStateException("made up by a test");
            default -> Optional.empty();
        };
    }

    private Promise<Reply> next() throws InterruptedException {
        Promise<Reply> reply = asked.poll(10, TimeUnit.SECONDS);
        assertThat(reply).as("the endpoint was called").isNotNull();
        return reply;
    }

    private Wire ask(String path) throws IOException {
        return new Wire(port).say(Wire.post(path, "x"));
    }

    private void assertStillServes() throws IOException {
        try (Wire wire = ask("/echo")) {
            assertThat(wire.answer()).startsWith("HTTP/1.1 200");
        }
    }

    private void awaitOutcome(String outcome, String verb, int requests) {
        String line =
                "holdfast_extender_requests_total{outcome=\"%s\",verb=\"%s\"} %d.0"
                        .formatted(outcome, verb, requests);
        long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (!shell.registry().scrape().contains(line)) {
            assertThat(System.nanoTime()).as(line).isLessThan(end);
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/blocking", "/long"})
    void aCallThatBlocksDoesNotHoldUpAShortOne(String path) throws Exception {
        try (Wire wire = ask(path)) {
            Promise<Reply> reply = next();
            assertStillServes();

            reply.complete(Reply.text(200, "done", "ok", ""));
            assertThat(wire.answer()).startsWith("HTTP/1.1 200").endsWith("done\n");
            assertThat(wire.say(Wire.post("/echo", "x")).answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aQuickAttemptAnswersWhileAllThreadsAreBusy() throws Exception {
        try (Wire running = ask("/long");
                Wire wire = new Wire(port)) {
            Promise<Reply> reply = next();

            assertThat(wire.say(Wire.post("/long", "quick")).answer()).endsWith("at once\n");
            assertThat(wire.say(Wire.post("/long", "bug")).answer()).startsWith("HTTP/1.1 500");

            reply.complete(Reply.text(200, "done", "ok", ""));
            assertThat(running.answer()).endsWith("done\n");
        }
    }

    @Test
    void aReplyMayComeLaterFromAnyThreadOrFail() throws Exception {
        try (Wire wire = ask("/later")) {
            Promise<Reply> reply = next();
            assertStillServes();
            reply.complete(Reply.text(200, "done", "ok", ""));
            assertThat(wire.answer()).startsWith("HTTP/1.1 200").endsWith("done\n");

            wire.say(Wire.post("/later", "x"));
            next().fail("made up by a test");
            assertThat(wire.answer()).startsWith("HTTP/1.1 500").contains("this is a bug");
        }
    }

    @Test
    void whoFindsNoPlaceToWaitIsRefusedAndTheOthersHaveTheirTurn() throws Exception {
        try (Wire running = ask("/blocking")) {
            Promise<Reply> first = next();
            assertOneOfTwoWaits(first);
            assertThat(running.answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aCallerThatGoesAwayWhileItWaitsMakesRoom() throws Exception {
        try (Wire running = ask("/blocking")) {
            Promise<Reply> first = next();
            ask("/blocking").close();
            awaitOutcome("lost", "blocking", 1);

            assertOneOfTwoWaits(first);
            assertThat(running.answer()).startsWith("HTTP/1.1 200");
        }
    }

    /** Nobody knows which of them comes first. */
    private void assertOneOfTwoWaits(Promise<Reply> running) throws Exception {
        try (Wire one = ask("/blocking");
                Wire other = ask("/blocking")) {
            awaitOutcome("shed", "blocking", 1);
            assertThat(asked).isEmpty();
            running.complete(Reply.text(200, "done", "ok", ""));
            next().complete(Reply.text(200, "done", "ok", ""));

            assertThat(List.of(one.answer(), other.answer()))
                    .anyMatch(answer -> answer.startsWith("HTTP/1.1 200"))
                    .anyMatch(answer ->
                            answer.startsWith("HTTP/1.1 503")
                                    && answer.contains("more than 1 requests wait"));
        }
    }

    @Test
    void whoWaitedForAThreadPastTheDeadlineIsToldSo() throws Exception {
        String head = "POST /blocking HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n";
        try (Wire running = ask("/blocking");
                Wire waiting = new Wire(port).say(head);
                Wire _ = new Wire(port).say(head);
                Wire _ = new Wire(port).say(head)) {
            Promise<Reply> first = next();
            CallListenerIT.awaitShedding(port, LIMITS.inFlight());
            long late = System.nanoTime() + DEADLINE.toNanos();
            waiting.say("x");
            while (System.nanoTime() <= late) {
                LockSupport.parkNanos(late - System.nanoTime());
            }
            first.complete(Reply.text(200, "done", "ok", ""));

            assertThat(waiting.answer())
                    .startsWith("HTTP/1.1 503")
                    .contains("waited longer than 2000 ms");
            assertThat(running.answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aReplyThatComesLaterHoldsNoThreadAndHearsThatItsCallerHasGone() throws Exception {
        Wire first = ask("/queued");
        next();
        Request request = requests.take();
        try (Wire second = ask("/queued")) {
            next().complete(Reply.text(200, "done", "ok", ""));
            assertThat(second.answer()).startsWith("HTTP/1.1 200");
        }
        assertThat(request.gone().isComplete()).isFalse();

        first.close();

        request.gone().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
        assertThat(requests.take().gone().isComplete()).isFalse();
    }

    @Test
    void aCallerThatSaysHowLongItWaitsMayWaitLongerThanTheDeadline() throws Exception {
        for (String query : List.of("?timeout=30s", "?timeout=9999s", "?timeout=1s", "")) {
            try (Wire wire = ask("/queued" + query)) {
                next().complete(Reply.text(200, "done", "ok", ""));
                assertThat(wire.answer()).startsWith("HTTP/1.1 200");
            }
        }

        assertThat(requests)
                .extracting(request -> request.patience().compareTo(DEADLINE) > 0)
                .containsExactly(true, true, false, false);
        assertThat(requests).allMatch(request -> request.patience().toSeconds() < 30);
    }
}
