package dev.holdfast.serving;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A listener for calls on one event loop, over HTTP/1.1 and HTTP/2, with {@link Limits}. No router:
 * the paths are few and exact.
 */
public final class CallListener {
    /** So long connections without a request are open while the process ends. */
    private static final Duration LAST_CALLS = Duration.ofSeconds(1);

    private static final long LOOK_MILLIS = 50;

    private final Vertx vertx;
    private final ListenAt at;
    private final Limits limits;
    private final String service;
    private final MeterRegistry registry;
    private final Health health;
    private final HttpServer server;
    private final UnaryOperator<String> paths;
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Map<String, CallMetrics> metrics = new HashMap<>();
    private final CallMetrics strangers;
    private final Capacity capacity;
    private final Map<HttpConnection, Long> withoutRequest = new HashMap<>();
    private final Map<HttpConnection, Caller> callers = new HashMap<>();
    private @Nullable HttpConnection first;
    private int connections;
    private int inFlight;

    /**
     * @param vertx for this listener alone, with one event loop
     * @param service what its endpoints belong to, for metrics
     * @param paths from what a caller says to the path of an endpoint
     * @param health is told of a certificate that cannot be served, and knows whether the process
     *     is about to end
     * @throws Shell.OpenFailed when there is no certificate or key for TLS
     */
    public CallListener(
            Vertx vertx,
            ListenAt at,
            Limits limits,
            String service,
            List<Endpoint> endpoints,
            UnaryOperator<String> paths,
            MeterRegistry registry,
            Health health)
            throws Shell.OpenFailed {
        this.vertx = vertx;
        this.at = at;
        this.limits = limits;
        this.service = service;
        this.paths = paths;
        this.registry = registry;
        this.health = health;
        this.capacity = Capacity.of(vertx, limits, health::draining);
        this.strangers = new CallMetrics(registry, service, "none");
        for (Endpoint endpoint : endpoints) {
            this.endpoints.put(endpoint.path(), endpoint);
            metrics.put(
                    endpoint.path(),
                    new CallMetrics(registry, endpoint.service(), endpoint.name()));
        }
        this.server =
                at.server(vertx, limits)
                        .connectionHandler(this::connected)
                        .invalidRequestHandler(this::notHttp)
                        .requestHandler(this::handle);
    }

    /**
     * Starts to listen, and to follow the source of its certificate; fails when the address is
     * taken.
     */
    public Future<Integer> listen() {
        return server.listen()
                .onSuccess(_ ->
                        at.tls()
                                .ifPresent(source ->
                                        TlsRenewal.watch(
                                                vertx, server, source, service, registry, health)))
                .map(HttpServer::actualPort);
    }

    /**
     * Takes no more connections, finishes requests, and closes what is left after the limit.
     * Whoever has connected by now, or was told nothing yet, may have sent a call: it is answered,
     * too.
     */
    public Future<Void> shutdown(Duration limit) {
        if (limit.isZero()) {
            return server.shutdown(limit);
        }
        Promise<Void> quiet = Promise.promise();
        long end = System.nanoTime() + Math.min(limit.toNanos(), LAST_CALLS.toNanos());
        vertx.runOnContext(_ -> {
            if (first != null) {
                VertxInternals.acceptWaitingAndClose(first);
            }
            vertx.setPeriodic(
                    LOOK_MILLIS,
                    timer -> {
                        if (connections == 0 || System.nanoTime() - end > 0) {
                            vertx.cancelTimer(timer);
                            quiet.complete();
                        }
                    });
        });
        return quiet.future().compose(_ -> server.shutdown(limit));
    }

    private void connected(HttpConnection connection) {
        connections++;
        first = first == null ? connection : first;
        if (connections > limits.connections()) {
            connection.closeHandler(_ -> connections--);
            var _ = connection.close();
            return;
        }
        VertxInternals.readInTurns(connection);
        long timer =
                vertx.setTimer(
                        limits.firstRequest().toMillis(),
                        _ -> {
                            withoutRequest.remove(connection);
                            var _ = connection.close();
                        });
        withoutRequest.put(connection, timer);
        connection.closeHandler(_ -> {
            connections--;
            spokeFirst(connection);
            callers.remove(connection);
        });
    }

    private void spokeFirst(HttpConnection connection) {
        @Nullable Long timer = withoutRequest.remove(connection);
        if (timer != null) {
            vertx.cancelTimer(timer);
        }
    }

    private void handle(HttpServerRequest request) {
        spokeFirst(request.connection());
        @Nullable String said = request.path();
        @Nullable Endpoint endpoint = endpoints.get(said == null ? "" : paths.apply(said));
        if (endpoint == null) {
            call(request, strangers).refuse(notFound());
            if (!callers.containsKey(request.connection())) {
                // Others may need the connection, and who knows no address here needs none.
                var _ = request.connection().shutdown();
            }
            return;
        }
        Call call = call(request, metrics.getOrDefault(endpoint.path(), strangers));
        if (!request.method().equals(endpoint.method())) {
            request.response().putHeader("allow", endpoint.method().name());
            call.refuse(wrongMethod(endpoint));
        } else if (inFlight > limits.inFlight()) {
            call.refuse(busy());
        } else {
            call.run(endpoint, callers.computeIfAbsent(request.connection(), Caller::of));
        }
    }

    private void notHttp(HttpServerRequest request) {
        strangers.answered(Reply.text(400, "", "bad_request", "not_http"), 0);
        HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
    }

    private Call call(HttpServerRequest request, CallMetrics meters) {
        inFlight++;
        return new Call(request, meters, capacity, () -> inFlight--);
    }

    private Reply notFound() {
        return Reply.text(
                404,
                "holdfast: there is nothing here; paths are "
                        + String.join(", ", endpoints.keySet().stream().sorted().toList()),
                "bad_request",
                "not_found");
    }

    private static Reply wrongMethod(Endpoint endpoint) {
        return Reply.text(
                405,
                "holdfast: " + endpoint.path() + " takes " + endpoint.method() + " only",
                "bad_request",
                "wrong_method");
    }

    private Reply busy() {
        return Reply.text(
                503,
                "holdfast: more than " + limits.inFlight() + " requests at a time",
                "shed",
                "");
    }
}
