package dev.holdfast.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.harness.Wire;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Several listeners for calls in one process. */
final class ListenersIT {
    private static final Endpoint ECHO =
            new Endpoint("any", "echo", "/echo", body -> Reply.json(body, "ok"));

    private final ServerShell shell = new ServerShell();
    private final CountDownLatch begun = new CountDownLatch(2);
    private final Promise<Reply> reply = Promise.promise();
    private final Endpoint later =
            new Endpoint(
                    "any",
                    "later",
                    "/later",
                    Endpoint.Runs.ON_EVENT_LOOP,
                    _ -> begun(),
                    Optional.empty());

    private Future<Reply> begun() {
        begun.countDown();
        return reply.future();
    }

    @AfterEach
    void close() {
        shell.close();
    }

    private int open(int port, String service, Endpoint endpoint) throws ServerShell.OpenFailed {
        ListenAt at = new ListenAt("127.0.0.1", port, Optional.empty());
        return shell.openCalls(at, ListenerLimits.DEFAULT, service, List.of(endpoint));
    }

    @Test
    void allAreDrained() throws Exception {
        int extender = open(0, "extender", later);
        int hooks = open(0, "hooks", later);
        try (Wire one = new Wire(extender).say(Wire.post("/later", "x"));
                Wire other = new Wire(hooks).say(Wire.post("/later", "x"))) {
            assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
            Thread drain =
                    Thread.ofPlatform()
                            .start(() -> shell.drain(Duration.ZERO, Duration.ofSeconds(20)));
            CallListenerIT.awaitNoListener(extender);
            CallListenerIT.awaitNoListener(hooks);

            reply.complete(Reply.text(200, "done", "ok", ""));
            assertThat(one.answer()).startsWith("HTTP/1.1 200").endsWith("done\n");
            assertThat(other.answer()).startsWith("HTTP/1.1 200").endsWith("done\n");
            assertThat(drain.join(Duration.ofSeconds(30))).isTrue();
        }
    }

    @Test
    void oneThatDoesNotEndDoesNotKeepTheOthersEventLoopsAlive() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        AtomicReference<Thread> loop = new AtomicReference<>();
        Endpoint stuck =
                new Endpoint(
                        "any",
                        "stuck",
                        "/stuck",
                        body -> {
                            begun.countDown();
                            CallListenerIT.awaitEnd(end);
                            return Reply.json(body, "ok");
                        });
        Endpoint tells =
                new Endpoint(
                        "any",
                        "tells",
                        "/tells",
                        body -> {
                            loop.set(Thread.currentThread());
                            begun.countDown();
                            return Reply.json(body, "ok");
                        });
        int one = open(0, "extender", stuck);
        int other = open(0, "hooks", tells);
        try (Wire _ = new Wire(one).say(Wire.post("/stuck", "x"));
                Wire _ = new Wire(other).say(Wire.post("/tells", "x"))) {
            assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
            shell.close();

            assertThat(loop.get().join(Duration.ofSeconds(10))).isTrue();
        } finally {
            end.countDown();
        }
    }

    @Test
    void oneWhoseEventLoopIsBusyHoldsUpNoOther() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        Endpoint busy =
                new Endpoint(
                        "any",
                        "busy",
                        "/busy",
                        body -> {
                            begun.countDown();
                            CallListenerIT.awaitEnd(end);
                            return Reply.json(body, "ok");
                        });
        int first = open(0, "first", busy);
        int second = open(0, "second", busy);
        int third = open(0, "third", ECHO);
        try (Wire one = new Wire(first).say(Wire.post("/busy", "x"));
                Wire other = new Wire(second).say(Wire.post("/busy", "x"));
                Wire free = new Wire(third).say(Wire.post("/echo", "x"))) {
            assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
            assertThat(free.answer()).startsWith("HTTP/1.1 200");
            end.countDown();
            assertThat(one.answer()).startsWith("HTTP/1.1 200");
            assertThat(other.answer()).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void twoCannotShareAnAddress() throws Exception {
        int port = free();
        assertThat(open(port, "extender", ECHO)).isEqualTo(port);

        assertThatThrownBy(() -> open(port, "hooks", ECHO))
                .isInstanceOf(ServerShell.OpenFailed.class)
                .hasMessageContaining("127.0.0.1:" + port);
    }

    private static int free() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
