package dev.holdfast.web;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.InlineObjects;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.dryrun.plan.ManifestUpdates;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import dev.holdfast.serving.RouteTable;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.api.ReviewReader;
import dev.holdfast.web.snapshot.Snapshot;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The page and the answers by GET on a free port, on a cluster from files. */
public final class ServedPage implements AutoCloseable {
    /** The example cluster. */
    public static final Path DEMO =
            Path.of("../../app/main/src/test/resources/two-pending/cluster");

    private final ServerShell shell = new ServerShell();
    private final HttpClient client = HttpClient.newHttpClient();
    private final int port;
    private final Function<Situation, Snapshot> taking;
    private volatile Snapshot snapshot;

    public ServedPage(PageAccess access, Path cluster)
            throws ServerShell.OpenFailed, UnreadableDocumentException {
        this(access, cluster, situation -> Snapshot.of(situation, ""));
    }

    public ServedPage(PageAccess access, Path cluster, Function<Situation, Snapshot> taking)
            throws ServerShell.OpenFailed, UnreadableDocumentException {
        this.taking = taking;
        this.snapshot = read(cluster);
        RouteTable routes =
                WebRoutes.pageAndApi(access, () -> snapshot, Duration.ZERO, new StatefulSetsOnly());
        ListenAt anywhere = new ListenAt("127.0.0.1", 0, Optional.empty());
        this.port = shell.openRoutes(anywhere, ListenerLimits.DEFAULT, routes);
    }

    private Snapshot read(Path cluster) throws UnreadableDocumentException {
        Dump read = Dump.read(List.of(cluster), Dump.Options.defaults());
        return taking.apply(
                new Situation(
                        read.view(),
                        Presets.builtIn(),
                        PresetResources.NONE,
                        read.newest().orElseGet(Instant::now),
                        read.view().hasEveryPod(),
                        List.of()));
    }

    /** Serves another cluster from now on. */
    public void become(Path cluster) throws UnreadableDocumentException {
        snapshot = read(cluster);
    }

    /** On loopback. */
    public int port() {
        return port;
    }

    /** Of a path, or of a page's relative link. */
    public String url(String path) {
        return "http://127.0.0.1:" + port + path.replaceFirst("^\\./", "/");
    }

    /** What it answers to a GET, or to a POST of a body that is not empty. */
    public HttpResponse<String> ask(String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url(path)));
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** A page with its waves. On a busy machine the first one comes without them. */
    public String withWaves(String path) throws IOException, InterruptedException {
        String body = ask(path, "").body();
        for (int tries = 0; tries < 20 && body.contains("still looking"); tries++) {
            body = ask(path, "").body();
        }
        return body;
    }

    @Override
    public void close() {
        client.close();
        shell.close();
    }

    /** The reader of the program is in a module that depends on this one. */
    private static final class StatefulSetsOnly implements ReviewReader {
        @Override
        public List<Map<String, Object>> documents(
                byte[] body, String called, List<Problem> problems, List<String> warnings) {
            return InlineObjects.documents(
                    body, called, ListenerLimits.DEFAULT.bodyBytes(), problems, warnings);
        }

        @Override
        public Situation state(Map<String, Object> objects, List<Problem> problems) {
            throw new UnsupportedOperationException("no test sends a state");
        }

        @Override
        public Manifests applied(
                Map<String, Object> objects,
                String namespace,
                Situation situation,
                List<Problem> problems) {
            return new InlineObjects("spec.apply", objects)
                    .asApplied(
                            namespace,
                            read ->
                                    new Manifests(
                                            read.changes(),
                                            List.of(),
                                            Optional.empty(),
                                            List.of(),
                                            List.copyOf(read.accounts().values()),
                                            ManifestUpdates.NONE),
                            problems);
        }
    }
}
