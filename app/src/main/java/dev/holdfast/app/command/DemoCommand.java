package dev.holdfast.app.command;

import dev.holdfast.app.ask.Colours;
import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.app.service.Service;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.survive.SurviveText;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.snapshot.Snapshot;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code holdfast demo}. */
@Command(
        name = "demo",
        header = "Serve an example cluster",
        description =
                "Serves on an example cluster: 3 zones, 9 nodes, a Cassandra and a PostgreSQL.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast demo"},
        mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--extender-port",
            paramLabel = "PORT",
            defaultValue = "9446",
            description = "default 9446")
    private int extenderPort;

    @Option(
            names = "--probes-port",
            paramLabel = "PORT",
            defaultValue = "9440",
            description = "default 9440")
    private int probesPort;

    @Option(
            names = "--page-port",
            paramLabel = "PORT",
            defaultValue = "9445",
            description = "default 9445")
    private int pagePort;

    @Override
    public Integer call() throws CommandFailed {
        Path demo = home().resolve("manifests/examples/demo");
        if (!Files.isDirectory(demo.resolve("cluster"))) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "the example cluster is not at " + demo + "; run ./holdfast from its clone");
        }
        try {
            return serve(demo);
        } catch (CommandFailed e) {
            if (e.getCause() instanceof ServerShell.OpenFailed) {
                throw e.followedBy(
                        List.of(
                                "Beside another demo: holdfast demo --probes-port 0 --extender-port 0 --page-port 0"));
            }
            throw e;
        }
    }

    private static Path home() {
        return Path.of(System.getProperty("holdfast.home", "."));
    }

    private int serve(Path demo) throws CommandFailed {
        return ServeCommand.serve(
                ConfigurationKeys.NONE
                        .with("source.state", List.of(demo.resolve("cluster").toString()))
                        .with("extender.listen.port", extenderPort)
                        .with("probes.port", probesPort)
                        .with("dryRun.listen.port", pagePort),
                service -> {
                    PrintWriter out = spec.commandLine().getOut();
                    out.print(Colours.forTerminal(survive(service)) + more(service, demo));
                    out.flush();
                });
    }

    private static Lines survive(Service service) {
        try {
            return SurviveText.of(service.clusters().read().questions().survive(""), Set.of());
        } catch (Snapshot.NotKnown | Unanswerable e) {
            throw new IllegalStateException("the example is always known, and has databases", e);
        }
    }

    private String more(Service service, Path demo) {
        return """

        This is an example cluster: 3 zones with 3 nodes each. See it in your browser:

          http://127.0.0.1:%d

        More questions, in another terminal:

          %s why --state %s db/pay-3
          %2$s drain-check --state %3$s a1

        kube-scheduler would ask http://127.0.0.1:%d/extender/filter. Ctrl-C ends it.
        """
                .formatted(
                        service.pagePort(),
                        // Only a clone has the launcher at its top.
                        Files.exists(home().resolve("holdfast")) ? "./holdfast" : "holdfast",
                        demo.resolve("cluster"),
                        service.extenderPort());
    }
}
