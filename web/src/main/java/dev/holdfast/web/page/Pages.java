package dev.holdfast.web.page;

import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Endpoint.Runs;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.Request;
import dev.holdfast.web.access.Access;
import dev.holdfast.web.access.Access.Decision;
import dev.holdfast.web.access.SignIn;
import dev.holdfast.web.api.AnswerEndpoints;
import dev.holdfast.web.api.FailureStatus;
import dev.holdfast.web.api.Query;
import dev.holdfast.web.snapshot.Snapshot;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The page as endpoints. */
public final class Pages {
    private final Access access;
    private final OverviewCache overviews;
    private final Layout layout;

    private Pages(Access access, OverviewCache overviews) {
        this.access = access;
        this.overviews = overviews;
        this.layout = new Layout(access.signIn().isPresent());
    }

    /** The page at {@code /}, with all that it needs. */
    public static List<Endpoint> of(Access access, OverviewCache overviews) {
        Pages pages = new Pages(access, overviews);
        List<Endpoint> all =
                new ArrayList<>(
                        List.of(
                                pages.page("overview", "/", pages::overview),
                                pages.page("nodes", "/nodes", pages::nodes),
                                pages.page("database", "/database", pages::database),
                                file("/page.css", "text/css; charset=utf-8"),
                                file("/page.js", "text/javascript; charset=utf-8"),
                                file("/icon.svg", "image/svg+xml")));
        access.signIn()
                .ifPresent(signIn -> {
                    all.add(
                            form(
                                    "sign-in",
                                    Runs.ON_VIRTUAL_THREAD,
                                    request -> pages.signIn(signIn, request)));
                    all.add(form("sign-out", Runs.ON_EVENT_LOOP, _ -> redirect("/", signIn.end())));
                });
        return all;
    }

    private Endpoint page(String name, String path, Function<Request, Reply> function) {
        return endpoint(name, HttpMethod.GET, path, Runs.ON_VIRTUAL_THREAD, function);
    }

    private static Endpoint form(String name, Runs runs, Function<Request, Reply> function) {
        return endpoint(name, HttpMethod.POST, "/" + name, runs, function);
    }

    private static Endpoint endpoint(
            String name,
            HttpMethod method,
            String path,
            Runs runs,
            Function<Request, Reply> function) {
        return new Endpoint(
                AnswerEndpoints.SERVICE,
                name,
                method,
                path,
                runs,
                request -> Future.succeededFuture(function.apply(request)),
                Optional.empty());
    }

    private static Endpoint file(String path, String type) {
        try (InputStream in = Pages.class.getResourceAsStream(path.substring(1))) {
            Reply reply =
                    new Reply(200, type, Objects.requireNonNull(in, path).readAllBytes(), "ok", "")
                            .with(Layout.SAFE);
            return endpoint("file", HttpMethod.GET, path, Runs.ON_EVENT_LOOP, _ -> reply);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // --- the pages

    private Reply overview(Request request) {
        String namespace = query(request).get("namespace");
        return answered(
                "/",
                request,
                namespace,
                known -> {
                    OverviewView view = new OverviewView(known.overview(), namespace);
                    return layout.page(
                            Layout.Tab.ZONES,
                            view.answer().getFirst(),
                            view.content(),
                            about(known));
                });
    }

    private Reply nodes(Request request) {
        return answered(
                "/nodes",
                request,
                "",
                known -> {
                    NodesView view =
                            new NodesView(
                                    known.overview(),
                                    known.snapshot().questions().situation().everyPod());
                    return layout.page(
                            Layout.Tab.NODES, view.answer(), view.content(), about(known));
                });
    }

    private Reply database(Request request) {
        Query query = query(request);
        String name = query.get("name");
        if (name.indexOf('/') <= 0) {
            return noDatabase(name);
        }
        return answered(
                "/database",
                request,
                name.substring(0, name.indexOf('/')),
                known ->
                        known.overview()
                                .database(name)
                                .map(database ->
                                        layout.page(
                                                Layout.Tab.NONE,
                                                name,
                                                new DatabaseView(known, database, query.get("lose"))
                                                        .content(),
                                                about(known)))
                                .orElseGet(() -> noDatabase(name)));
    }

    private Reply noDatabase(String name) {
        return layout.failure(
                FailureStatus.NOT_FOUND,
                "There is no such database",
                Html.of(
                        "<h1>There is no database {}.</h1>\n<p><a href=\"/\">All databases</a></p>\n",
                        name));
    }

    private static String about(OverviewCache.Known known) {
        return known.snapshot().about();
    }

    /** An escape that is none asks for nothing. */
    private static Query query(Request request) {
        try {
            return Query.of(request.query());
        } catch (IllegalArgumentException _) {
            return new Query(Map.of());
        }
    }

    // --- who may see them

    private Reply answered(
            String path,
            Request request,
            String namespace,
            Function<OverviewCache.Known, Reply> page) {
        String to = request.query().isEmpty() ? path : path + "?" + request.query();
        return decided(
                access.decide(request, Optional.of(namespace)),
                to,
                () -> {
                    try {
                        return page.apply(overviews.known());
                    } catch (Snapshot.NotKnown e) {
                        return notNow(String.valueOf(e.getMessage()));
                    }
                });
    }

    /** What was asked for, or why the caller may not have it. */
    private Reply decided(Decision decision, String to, Supplier<Reply> granted) {
        return switch (decision) {
            case Decision.Granted() -> granted.get();
            case Decision.Unknown(String message) ->
                    layout.failure(
                            FailureStatus.UNAUTHORIZED, "Sign in", SignInView.content(to, message));
            case Decision.Denied(String message) ->
                    layout.failure(
                            FailureStatus.FORBIDDEN,
                            "You may not see this",
                            SignInView.denied(message, access.signIn().isPresent()));
            case Decision.Unavailable(String message) -> notNow(message);
        };
    }

    private Reply notNow(String why) {
        return layout.failure(
                FailureStatus.UNAVAILABLE,
                "No answer now",
                Html.of("<h1>There is no answer now.</h1>\n<p class=\"lead\">{}.</p>\n", why));
    }

    private Reply signIn(SignIn signIn, Request request) {
        if (!Access.isFromOurPage(request)) {
            return FailureStatus.FORBIDDEN.reply("sign in on the page itself");
        }
        Query form;
        try {
            form = Query.of(new String(request.body(), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return FailureStatus.BAD_REQUEST.reply("this is no form");
        }
        String to = form.get("to");
        // Two slashes would lead to another site. A header takes no control characters.
        boolean ours = to.matches("/[a-z]*(\\?[!-\\[\\]-~]*)?");
        String next = ours ? to : "/";
        String token = form.get("token").strip();
        return decided(signIn.check(token), next, () -> redirect(next, signIn.begin(token)));
    }

    private static Reply redirect(String to, String cookie) {
        Map<String, String> headers = new LinkedHashMap<>(Layout.SAFE);
        headers.put("Location", to);
        headers.put("Set-Cookie", cookie);
        return Reply.text(303, "see " + to, "ok", "").with(headers);
    }
}
