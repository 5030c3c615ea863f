package dev.holdfast.web.page;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RouteTable;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.access.PageAccess.Decision;
import dev.holdfast.web.access.SignIn;
import dev.holdfast.web.api.DryRunEndpoint;
import dev.holdfast.web.api.FailureStatus;
import dev.holdfast.web.snapshot.LongAnswers;
import dev.holdfast.web.snapshot.Snapshot;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The routes of the page. */
public final class Pages {
    /** How long a page waits for its waves. */
    private static final Duration FOR_WAVES = Duration.ofSeconds(3);

    private final PageAccess access;
    private final OverviewCache overviews;
    private final WavesCache restarted;
    private final WavesCache replaced;
    private final Layout layout;

    private Pages(
            PageAccess access, Snapshot.Source source, Duration fresh, LongAnswers longAnswers) {
        this.access = access;
        this.overviews = new OverviewCache(source, fresh, System::nanoTime);
        this.restarted = new WavesCache(source, longAnswers, /* replace= */ false, FOR_WAVES);
        this.replaced = new WavesCache(source, longAnswers, /* replace= */ true, FOR_WAVES);
        this.layout = new Layout(access.signIn().isPresent());
    }

    /**
     * Adds the page at {@code /}, with all that it needs.
     *
     * @param fresh how long an answer is shown before the cluster is read again
     */
    public static void addTo(
            RouteTable routes,
            PageAccess access,
            Snapshot.Source source,
            Duration fresh,
            LongAnswers longAnswers,
            DryRunEndpoint dryRun) {
        Pages pages = new Pages(access, source, fresh, longAnswers);
        routes.get("/", "overview", pages::overview);
        routes.getLater("/nodes", "nodes", pages::nodes);
        routes.get("/database", "database", pages::database);
        routes.get("/pod", "pod", pages::pod);
        routes.get("/node", "node", pages::node);
        TryPage trying = new TryPage(pages.layout, dryRun);
        routes.get(
                "/try",
                "try",
                request ->
                        pages.refusal(access.decide(request, Optional.empty()), "/try")
                                .orElseGet(() -> trying.blank(source.exampleManifest())));
        routes.post("/try", "try-answer", trying::answer, trying.tooLarge());
        routes.get("/runbook", "runbook", request -> Runbooks.of(request, pages.layout));
        addFile(routes, "page.css", "text/css; charset=utf-8");
        addFile(routes, "page.js", "text/javascript; charset=utf-8");
        addFile(routes, "icon.svg", "image/svg+xml");
        access.signIn()
                .ifPresent(signIn -> {
                    routes.post("/sign-in", "sign-in", request -> pages.signIn(signIn, request));
                    routes.constant(
                            HttpMethod.POST, "/sign-out", "sign-out", redirect("/", signIn.end()));
                });
    }

    /** From memory: vert.x-web would copy it out of the jar, and the disk may be read-only. */
    private static void addFile(RouteTable routes, String name, String type) {
        try (InputStream in = Pages.class.getResourceAsStream(name)) {
            byte[] content = Objects.requireNonNull(in, name).readAllBytes();
            Reply reply = new Reply(200, type, content, "ok", "").with(Layout.SAFE);
            routes.constant(HttpMethod.GET, "/" + name, "file", reply);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // --- the pages

    private Reply overview(RoutedRequest request) {
        String namespace = request.parameter("namespace");
        return answered(
                "/",
                request,
                namespace,
                known -> {
                    Questions cluster = known.snapshot().questions();
                    Set<String> applications =
                            cluster.databases().known().entrySet().stream()
                                    .filter(each -> each.getValue().isSinglePod())
                                    .map(Map.Entry::getKey)
                                    .collect(Collectors.toSet());
                    OverviewView view =
                            new OverviewView(
                                    known.overview(),
                                    namespace,
                                    cluster.situation().notes(),
                                    applications,
                                    LocalityView.answer(cluster, namespace));
                    return layout.page(
                            Layout.Tab.OVERVIEW,
                            view.answer().getFirst(),
                            view.content(cluster.databases().view()),
                            about(known));
                });
    }

    private Reply node(RoutedRequest request) {
        String name = request.parameter("name");
        return answered(
                "/node",
                request,
                "",
                known -> {
                    ClusterView view = known.snapshot().questions().databases().view();
                    @Nullable NodeState node = view.node(name);
                    return node == null
                            ? layout.failure(
                                    FailureStatus.NOT_FOUND,
                                    "There is no such node",
                                    Html.of("<h1>There is no node {}.</h1>\n", name))
                            : layout.page(
                                    Layout.Tab.NONE,
                                    name,
                                    Html.all(
                                            NodeView.page(
                                                    view, node, known.overview().podsAtRisk()),
                                            DatabaseView.notes(
                                                    known.snapshot()
                                                            .questions()
                                                            .situation()
                                                            .notes())),
                                    about(known));
                });
    }

    private Future<Reply> nodes(RoutedRequest request) {
        boolean replace = request.parameter("replace").equals("true");
        return answered(
                "/nodes", request, "", known -> nodes(known, replace), Future::succeededFuture);
    }

    private Future<Reply> nodes(OverviewCache.Known known, boolean replace) {
        if (known.overview().nodes().isEmpty()) {
            return Future.succeededFuture(nodes(known, Html.NONE));
        }
        Snapshot shown = known.snapshot();
        return Future.fromCompletionStage(
                (replace ? replaced : restarted)
                        .of(shown)
                        .thenApplyAsync(
                                found ->
                                        nodes(
                                                known,
                                                new WavesView(found, shown, replace).content()),
                                Thread::startVirtualThread));
    }

    private Reply nodes(OverviewCache.Known known, Html waves) {
        try {
            NodesView view =
                    new NodesView(
                            known.snapshot().questions().situation().view(),
                            known.overview(),
                            known.drains(),
                            waves,
                            known.snapshot().questions().situation().everyPod());
            return layout.page(Layout.Tab.NODES, view.answer(), view.content(), about(known));
        } catch (Snapshot.NotKnown e) {
            return notNow(String.valueOf(e.getMessage()));
        }
    }

    private Reply database(RoutedRequest request) {
        String name = request.parameter("name");
        if (name.indexOf('/') <= 0) {
            return noDatabase(name);
        }
        Optional<SimulatedLoss> loss = SimulatedLoss.of(request.parameter("lose"));
        return answered(
                "/database",
                request,
                DatabaseName.of(name).namespace(),
                known -> database(known, name, loss));
    }

    private Reply database(OverviewCache.Known known, String name, Optional<SimulatedLoss> loss) {
        return known.overview()
                .database(name)
                .map(database ->
                        layout.page(
                                Layout.Tab.NONE,
                                database.policy(),
                                new DatabaseView(known, database, loss).content(),
                                about(known)))
                .orElseGet(() -> noDatabase(name));
    }

    private Reply pod(RoutedRequest request) {
        String[] name = request.parameter("name").split("/", 2);
        return name.length < 2 || name[0].isEmpty()
                ? noPod("a pod is named NAMESPACE/POD")
                : answered(
                        "/pod",
                        request,
                        name[0],
                        known -> pod(known, new PodName(name[0], name[1])));
    }

    private Reply pod(OverviewCache.Known known, PodName name) {
        Questions cluster = known.snapshot().questions();
        try {
            return layout.page(
                    Layout.Tab.NONE,
                    name.toString(),
                    PodView.page(
                            cluster.databases().view(),
                            cluster.why(name),
                            known.overview().podsAtRisk().contains(name.toString()),
                            LocalityView.ofRemotePod(cluster, name.toString())),
                    about(known));
        } catch (Unanswerable e) {
            String why = String.valueOf(e.getMessage());
            return e.reason() == Unanswerable.Cause.UNREAD ? notNow(why) : noPod(why);
        }
    }

    private Reply noPod(String why) {
        return layout.failure(
                FailureStatus.NOT_FOUND,
                "No map of this pod",
                Html.of("<h1>There is no map of this pod.</h1>\n<p class=\"lead\">{}.</p>\n", why));
    }

    private Reply noDatabase(String name) {
        return layout.failure(
                FailureStatus.NOT_FOUND,
                "There is no such database",
                Html.of(
                        "<h1>There is no database {}.</h1>\n<p><a href=\"./\">Overview</a></p>\n",
                        name));
    }

    private static String about(OverviewCache.Known known) {
        return known.snapshot().about();
    }

    // --- who may see them

    private Reply answered(
            String path,
            RoutedRequest request,
            String namespace,
            Function<OverviewCache.Known, Reply> page) {
        return answered(path, request, namespace, page, Function.identity());
    }

    /**
     * @param instead takes the reply that says why there is no page
     */
    private <R> R answered(
            String path,
            RoutedRequest request,
            String namespace,
            Function<OverviewCache.Known, R> page,
            Function<Reply, R> instead) {
        String to = request.encodedQuery().isEmpty() ? path : path + "?" + request.encodedQuery();
        Optional<Reply> refusal = refusal(access.decide(request, Optional.of(namespace)), to);
        try {
            return refusal.isPresent()
                    ? instead.apply(refusal.get())
                    : page.apply(overviews.known());
        } catch (Snapshot.NotKnown e) {
            return instead.apply(notNow(String.valueOf(e.getMessage())));
        }
    }

    /** Why the caller may not have what it asked for; empty when it may. */
    private Optional<Reply> refusal(Decision decision, String to) {
        return switch (decision) {
            case Decision.Granted() -> Optional.empty();
            case Decision.Unknown(String message) ->
                    Optional.of(
                            layout.failure(
                                    FailureStatus.UNAUTHORIZED,
                                    "Sign in",
                                    SignInView.content(to, message)));
            case Decision.Denied(String message) ->
                    Optional.of(
                            layout.failure(
                                    FailureStatus.FORBIDDEN,
                                    "You may not see this",
                                    SignInView.denied(message, access.signIn().isPresent())));
            case Decision.Unavailable(String message) -> Optional.of(notNow(message));
        };
    }

    private Reply notNow(String why) {
        return layout.failure(
                FailureStatus.UNAVAILABLE,
                "No result now",
                Html.of("<h1>There is no result now.</h1>\n<p class=\"lead\">{}.</p>\n", why));
    }

    private Reply signIn(SignIn signIn, RoutedRequest request) {
        if (!PageAccess.isFromOurPage(request)) {
            return FailureStatus.FORBIDDEN.reply("sign in through the web UI's own form");
        }
        Optional<Map<String, String>> form = request.form();
        if (form.isEmpty()) {
            return FailureStatus.BAD_REQUEST.reply("this is no form");
        }
        String to = form.get().getOrDefault("to", "");
        // Two slashes would lead to another site. A header takes no control characters.
        boolean ours = to.matches("/[a-z]*(\\?[!-\\[\\]-~]*)?");
        String next = ours ? to : "/";
        String token = form.get().getOrDefault("token", "").strip();
        return refusal(signIn.check(token), next)
                .orElseGet(() -> redirect(next, signIn.begin(token)));
    }

    private static Reply redirect(String to, String cookie) {
        Map<String, String> headers = new LinkedHashMap<>(Layout.SAFE);
        headers.put("Location", to);
        headers.put("Set-Cookie", cookie);
        return Reply.text(303, "see " + to, "ok", "").with(headers);
    }
}
