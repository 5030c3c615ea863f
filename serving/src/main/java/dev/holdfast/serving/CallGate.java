package dev.holdfast.serving;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts or refuses the calls of one listener. Every request ends here, so none escapes the {@link
 * ListenerLimits} or the metrics. Belongs to one event loop.
 */
final class CallGate {
    private final Capacity capacity;
    private final MeterRegistry registry;
    private final CallMetrics strangers;
    private final Map<HttpConnection, CallerIdentity> callers = new HashMap<>();
    private int inFlight;

    /**
     * @param service the name in the metrics of requests that reach no endpoint
     */
    CallGate(Capacity capacity, MeterRegistry registry, String service) {
        this.capacity = capacity;
        this.registry = registry;
        this.strangers = new CallMetrics(registry, service, "none");
    }

    /** Registers the meters of an endpoint. */
    CallMetrics meters(String service, String verb) {
        return new CallMetrics(registry, service, verb);
    }

    /** Lets an endpoint answer, unless too many requests are in flight. */
    void run(HttpServerRequest request, Endpoint endpoint, CallMetrics meters) {
        HttpCall call = call(request, meters);
        if (inFlight > capacity.limits().inFlight()) {
            call.refuse(busy());
        } else {
            call.run(endpoint, callers.computeIfAbsent(request.connection(), CallerIdentity::of));
        }
    }

    /** Answers 405. */
    void wrongMethod(
            HttpServerRequest request, String path, List<String> allowed, CallMetrics meters) {
        request.response().putHeader("allow", String.join(", ", allowed));
        String text = "holdfast: " + path + " takes " + String.join(" or ", allowed) + " only";
        call(request, meters).refuse(Reply.text(405, text, "bad_request", "wrong_method"));
    }

    /** Answers 404 with the paths that there are. */
    void notFound(HttpServerRequest request, Collection<String> paths) {
        String text =
                "holdfast: there is nothing here; paths are "
                        + String.join(", ", paths.stream().sorted().toList());
        refuseStranger(request, Reply.text(404, text, "bad_request", "not_found"));
    }

    /** Refuses a request that reaches no endpoint. */
    void refuseStranger(HttpServerRequest request, Reply reply) {
        call(request, strangers).refuse(reply);
        if (!callers.containsKey(request.connection())) {
            // This caller has never reached an endpoint, and others may need the connection.
            var _ = request.connection().shutdown();
        }
    }

    /** Answers what cannot be parsed as HTTP. */
    void notHttp(HttpServerRequest request) {
        strangers.answered(Reply.text(400, "", "bad_request", "not_http"), 0);
        HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
    }

    /** Forgets the caller of a connection. */
    void closed(HttpConnection connection) {
        callers.remove(connection);
    }

    private HttpCall call(HttpServerRequest request, CallMetrics meters) {
        inFlight++;
        return new HttpCall(request, meters, capacity, () -> inFlight--);
    }

    private Reply busy() {
        String text = "holdfast: more than " + capacity.limits().inFlight() + " requests at a time";
        return Reply.text(503, text, "shed", "");
    }
}
