package dev.holdfast.serving;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Builds the {@link Router} of a listener, for the extender, the webhooks and the page alike. Every
 * request ends at the listener's {@link CallGate}, so that the limits and the metrics cover it.
 */
final class CallRouter {
    private static final Reply MALFORMED =
            Reply.text(
                    400,
                    "holdfast: the request needs a valid Host header and a valid path",
                    "bad_request",
                    "not_http");

    /** Marks a rerouted request, which passes the first handler a second time. */
    private static final String CHECKED_PATH = "holdfast.path";

    private final Router router;
    private final CallGate calls;
    private final Map<String, List<String>> methods = new HashMap<>();
    private final Set<String> paths = methods.keySet();

    /**
     * @param canonicalPath maps the path of a request to the path of a route, for example by
     *     removing a secret key
     */
    CallRouter(Vertx vertx, CallGate calls, UnaryOperator<String> canonicalPath) {
        this.router = Router.router(vertx);
        this.calls = calls;
        router.route().handler(context -> requireExactPath(context, canonicalPath));
        router.errorHandler(404, context -> calls.notFound(context.request(), paths));
        router.errorHandler(400, context -> calls.refuseStranger(context.request(), MALFORMED));
    }

    /** Returns the router for kube-scheduler or the API server, which call only by POST. */
    static Router of(
            Vertx vertx,
            CallGate calls,
            List<Endpoint> endpoints,
            UnaryOperator<String> canonicalPath) {
        CallRouter routes = new CallRouter(vertx, calls, canonicalPath);
        for (Endpoint endpoint : endpoints) {
            routes.add(
                    HttpMethod.POST,
                    endpoint.path(),
                    calls.meters(endpoint.service(), endpoint.name()),
                    _ -> endpoint);
        }
        return routes.router;
    }

    void add(
            HttpMethod method,
            String path,
            CallMetrics meters,
            Function<HttpServerRequest, Endpoint> endpoint) {
        List<String> allowed = methods.computeIfAbsent(path, _ -> new ArrayList<>());
        allowed.add(method.name());
        router.route(method, path)
                .handler(context ->
                        calls.run(context.request(), endpoint.apply(context.request()), meters));
        // Unlike the router's own 405, this one is counted for its route.
        // It comes after all routes, because a path may have a second method.
        router.route(path)
                .order(Integer.MAX_VALUE - router.getRoutes().size())
                .handler(context -> calls.wrongMethod(context.request(), path, allowed, meters));
    }

    Router router() {
        return router;
    }

    /**
     * The router would also take /survive/ and //survive, which a proxy's rule for the path misses.
     */
    private void requireExactPath(RoutingContext context, UnaryOperator<String> canonicalPath) {
        HttpServerRequest request = context.request();
        String given = Objects.requireNonNullElse(request.path(), "");
        String path = context.get(CHECKED_PATH, canonicalPath.apply(given));
        if (!paths.contains(path)) {
            calls.notFound(request, paths);
        } else if (path.equals(given)) {
            context.next();
        } else {
            context.put(CHECKED_PATH, path);
            context.reroute(request.query() == null ? path : path + "?" + request.query());
        }
    }
}
