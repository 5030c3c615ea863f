package dev.holdfast.app.ask;

import dev.holdfast.app.config.DryRunConfig;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.presets.Presets;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerToken;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.view.ListedFact;
import dev.holdfast.web.WebRoutes;
import dev.holdfast.web.access.LocalAccess;
import dev.holdfast.web.snapshot.Snapshot;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast page}. */
@Command(
        name = "page",
        header = "Open the web UI",
        description =
                "Serves a web UI that shows where pods and their data are, and which failures they survive. It reads the cluster with your permissions. Only someone with the printed URL can open it.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast page               # the cluster of your kubeconfig",
            "  holdfast page cluster.yaml  # what kubectl get ... -o yaml printed"
        },
        mixinStandardHelpOptions = true)
public final class PageCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private RequireOption required = new RequireOption();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9445",
            description = "port of the web UI; 0 picks a free port (default: 9445)")
    private int port;

    @Override
    public Integer call() throws CommandFailed {
        PrintWriter out = spec.commandLine().getOut();
        Clusters clusters = new Clusters(read(spec.commandLine().getErr()));
        clusters.first.coverage().note().ifPresent(out::println);
        ListenerToken token = new ListenerToken("Use the whole URL that holdfast page has printed");
        try (ServerShell shell = new ServerShell()) {
            int open =
                    shell.openRoutes(
                            new ListenAt("127.0.0.1", port, Optional.empty()),
                            DryRunConfig.DEFAULT_LIMITS,
                            WebRoutes.pageAndApi(
                                            new LocalAccess(),
                                            clusters,
                                            WatchOption.PAUSE,
                                            new ReviewObjects(
                                                    StorageProfiles.builtIn(), Presets.builtIn()))
                                    .requiring(token));
            out.println(
                    "Open http://127.0.0.1:"
                            + open
                            + token.path()
                            + " in your browser. Ctrl-C ends it.");
            out.flush();
            new CountDownLatch(1).await();
        } catch (ServerShell.OpenFailed e) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE, e.getMessage() + "; --port 0 takes a free port");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    private Snapshot read(PrintWriter err) throws CommandFailed {
        Questions read =
                source.asInstalled(
                                source.cluster(files, Optional.empty(), ExitCode.DATA, err), files)
                        .requiring(required.evidence());
        return Snapshot.of(
                read.situation(),
                read.situation().everyPod() || read.situation().coverage().note().isPresent()
                        ? ""
                        : "Pods of some namespaces are not in it.");
    }

    /** Files are read once; a running cluster is listed again for whoever looks. */
    private final class Clusters implements Snapshot.Source {
        private final Snapshot first;
        private final long readAt = System.nanoTime();

        Clusters(Snapshot first) {
            this.first = first;
        }

        @Override
        public Snapshot read() throws Snapshot.NotKnown {
            if (!source.isLive(files) || System.nanoTime() - readAt < WatchOption.PAUSE.toNanos()) {
                return first;
            }
            try {
                // What is missing was said at the start.
                return PageCommand.this.read(new PrintWriter(Writer.nullWriter()));
            } catch (CommandFailed e) {
                @Nullable String message = e.getMessage();
                throw new Snapshot.NotKnown(
                        message == null ? "the cluster cannot be read" : message);
            }
        }

        @Override
        public List<ListedFact> forManifest(Set<String> namespaces, Set<String> kinds)
                throws Snapshot.NotKnown {
            try {
                return source.stored(files, namespaces, kinds);
            } catch (CommandFailed e) {
                throw new Snapshot.NotKnown(String.valueOf(e.getMessage()));
            }
        }
    }
}
