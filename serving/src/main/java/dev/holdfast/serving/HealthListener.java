package dev.holdfast.serving;

import dev.holdfast.serving.log.OneLine;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.OutputStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/** The listener for people and probes: {@code /livez}, {@code /readyz} and {@code /metrics}. */
public final class HealthListener {
    private static final int MOST_CONNECTIONS = 64;
    private static final int CHUNK = 1 << 18;

    private final SequencedSet<HttpConnection> connections = new LinkedHashSet<>();
    private final Vertx vertx;
    private final ListenAt at;
    private final HttpServer server;
    private final ProcessHealth health;
    private final PrometheusMeterRegistry registry;

    /**
     * Plain HTTP or TLS as the address says.
     *
     * @throws ServerShell.OpenFailed when there is no certificate or key for TLS
     */
    public HealthListener(
            Vertx vertx,
            ListenAt at,
            ListenerLimits limits,
            ProcessHealth health,
            PrometheusMeterRegistry registry)
            throws ServerShell.OpenFailed {
        this.vertx = vertx;
        this.at = at;
        this.health = health;
        this.registry = registry;
        Router router = Router.router(vertx);
        router.get("/livez").handler(context -> text(context, 200, "alive\n"));
        router.get("/readyz").handler(this::ready);
        router.get("/metrics").handler(this::metrics);
        this.server =
                at.server(vertx, limits).connectionHandler(this::connected).requestHandler(router);
    }

    /** Everybody may connect, and nobody may keep a probe from it: the oldest connection goes. */
    private void connected(HttpConnection connection) {
        connections.add(connection);
        connection.closeHandler(_ -> connections.remove(connection));
        if (connections.size() > MOST_CONNECTIONS) {
            var _ = connections.removeFirst().close();
        }
    }

    /** Starts to listen; fails when the address is taken. */
    public Future<Integer> listen() {
        return server.listen()
                .onSuccess(_ ->
                        at.tls()
                                .ifPresent(source ->
                                        TlsRenewal.watch(
                                                vertx, server, source, "probes", registry, health)))
                .map(HttpServer::actualPort);
    }

    /** Takes no more connections, finishes requests, and closes what is left after the limit. */
    public Future<Void> shutdown(Duration limit) {
        return server.shutdown(limit);
    }

    private void ready(RoutingContext context) {
        Map<String, String> reasons = health.reasons();
        if (reasons.isEmpty()) {
            text(context, 200, "ready\n");
            return;
        }
        String lines =
                reasons.entrySet().stream()
                        .map(reason ->
                                reason.getKey() + ": " + OneLine.of(reason.getValue()) + "\n")
                        .collect(Collectors.joining());
        text(context, 503, "not ready\n" + lines);
    }

    private void metrics(RoutingContext context) {
        context.response().putHeader("content-type", "text/plain; version=0.0.4; charset=utf-8");
        Chunks body = new Chunks(context.response());
        // The series of thousands of policies are megabytes. Probes must not wait for them, and one
        // scrape at a time bounds the memory.
        var _ =
                vertx.executeBlocking(
                                () -> {
                                    registry.scrape(body);
                                    return body.end();
                                })
                        .onFailure(context::fail);
    }

    /** A short answer goes in one piece, with its length. */
    private static final class Chunks extends OutputStream {
        private final HttpServerResponse response;
        private Buffer chunk = Buffer.buffer();

        Chunks(HttpServerResponse response) {
            this.response = response;
        }

        @Override
        public void write(int one) {
            chunk.appendByte((byte) one);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            chunk.appendBytes(bytes, from, length);
            if (chunk.length() >= CHUNK) {
                if (!response.isChunked()) {
                    response.setChunked(true);
                }
                var _ = response.write(chunk);
                chunk = Buffer.buffer();
            }
        }

        Future<Void> end() {
            return response.end(chunk);
        }
    }

    private static void text(RoutingContext context, int status, String body) {
        var _ =
                context.response()
                        .setStatusCode(status)
                        .putHeader("content-type", "text/plain; charset=utf-8")
                        .end(body);
    }
}
