package dev.holdfast.app.command;

import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.app.service.Service;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.serving.ServerShell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
                "Serves the extender, the webhook for pods and the dry-run API on an example cluster, and prints how to call them.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast demo"},
        mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Option(
            names = "--extender-port",
            paramLabel = "PORT",
            defaultValue = "9446",
            description = "port of the extender and the webhook (default: 9446)")
    private int extenderPort;

    @Option(
            names = "--probes-port",
            paramLabel = "PORT",
            defaultValue = "9440",
            description = "port of the probes (default: 9440)")
    private int probesPort;

    @Option(
            names = "--page-port",
            paramLabel = "PORT",
            defaultValue = "9445",
            description = "port of the web UI and the dry-run API (default: 9445)")
    private int pagePort;

    @Override
    public Integer call() throws CommandFailed {
        Path demo = home().resolve("manifests/examples/demo").toAbsolutePath().normalize();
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
                configuration -> {
                    Service service =
                            Service.startDemo(
                                    configuration, read(demo.resolveSibling("store.yaml")));
                    PrintWriter out = spec.commandLine().getOut();
                    out.print(whatToTry(service, demo));
                    out.flush();
                    return service;
                });
    }

    /** The paths are absolute, because the other terminal may be in any folder. */
    private static String whatToTry(Service service, Path demo) {
        String extender = "http://127.0.0.1:" + service.extenderPort();
        String page = "http://127.0.0.1:" + service.pagePort();
        String cluster = demo.resolve("cluster").toString();
        return """

        Holdfast serves an example cluster: 3 zones with 3 nodes each. The pod db/pay-3
        is pending. Its volume has a current copy on c2, and a stale copy on c3.
        Try these in another terminal.

        kube-scheduler asks where the pod may run, and which node is best:
          %s
          %s
        The API server asks the mutating webhook about the new pod:
          %s
          To read the patch, add: | jq -r .response.patch | base64 -d
        A dry run asks where the members would run:
          %s
        wiki/wiki-0 has no policy, only a label on its namespace. Its copies are on a2 and b2:
          %s
          %s

        The command line needs no service:
          %s
          %s
          %s

        See the cluster in your browser: %s
        Ctrl-C ends the demo.
        """
                .formatted(
                        curl(demo, "postgres-pending.json", extender + "/extender/filter"),
                        curl(demo, "postgres-pending.json", extender + "/extender/prioritize"),
                        curl(demo, "postgres-new.json", extender + "/admission/pods"),
                        curl(demo, "postgres-dry-run.json", page + PlacementReview.PATH),
                        curl(demo, "wiki-new.json", extender + "/admission/locality"),
                        curl(demo, "wiki-pending.json", extender + "/extender/prioritize"),
                        ShellCommand.of(launcher(), "locality", cluster),
                        ShellCommand.of(launcher(), "why", "db/pay-3", "--state", cluster),
                        ShellCommand.of(launcher(), "survive", cluster),
                        page);
    }

    private static String curl(Path demo, String request, String url) {
        return "curl -sS -d @%s %s"
                .formatted(
                        ShellCommand.of(demo.resolve("requests").resolve(request).toString()), url);
    }

    /** A clone has the launcher at its top, and an archive in {@code bin}. */
    private static String launcher() {
        Path ofClone = home().resolve("holdfast");
        return (Files.exists(ofClone) ? ofClone : home().resolve("bin/holdfast")).toString();
    }

    private static String read(Path example) throws CommandFailed {
        try {
            return Files.readString(example);
        } catch (IOException _) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "the example " + example + " cannot be read; run ./holdfast from its clone");
        }
    }
}
