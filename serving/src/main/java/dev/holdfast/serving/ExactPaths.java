package dev.holdfast.serving;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds endpoints for kube-scheduler and the API server by one lookup. They need no router: their
 * paths are few and exact, they call by POST, and only the body is decoded.
 */
final class ExactPaths implements Handler<HttpServerRequest> {
    private final CallGate calls;
    private final UnaryOperator<String> paths;
    private final Map<String, Target> targets = new HashMap<>();

    private record Target(Endpoint endpoint, CallMetrics meters) {}

    /**
     * @param paths from what a caller says to the path of an endpoint
     */
    ExactPaths(CallGate calls, List<Endpoint> endpoints, UnaryOperator<String> paths) {
        this.calls = calls;
        this.paths = paths;
        for (Endpoint endpoint : endpoints) {
            CallMetrics meters = calls.meters(endpoint.service(), endpoint.name());
            targets.put(endpoint.path(), new Target(endpoint, meters));
        }
    }

    @Override
    public void handle(HttpServerRequest request) {
        @Nullable String said = request.path();
        @Nullable Target target = targets.get(said == null ? "" : paths.apply(said));
        if (target == null) {
            calls.notFound(request, targets.keySet());
        } else if (request.method().equals(HttpMethod.POST)) {
            calls.run(request, target.endpoint, target.meters);
        } else {
            calls.wrongMethod(request, target.endpoint.path(), HttpMethod.POST, target.meters);
        }
    }
}
