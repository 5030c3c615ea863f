package dev.holdfast.app.report;

import dev.holdfast.app.config.MetricsConfig;
import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.operations.report.ReportOnce;
import dev.holdfast.operations.report.ReportScope;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.serving.ListenAt;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code holdfast report}. Every start makes one, so it names no class of the reporters. */
@Command(
        name = "report",
        header = "Run the reporter, which queries the databases",
        description =
                "Queries your databases for which members are in sync, and writes a DataReport for each database. It must be able to reach the pods' IP addresses.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast report -A                     # until it is stopped",
            "  holdfast report -n db --once           # writes each report one time",
            "  holdfast report -n db --once --dry-run -o yaml"
        },
        mixinStandardHelpOptions = true)
public final class ReportCommand implements Callable<Integer> {
    private enum Choice {
        table,
        json,
        yaml
    }

    @Spec private CommandSpec spec;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "the kubeconfig to use (default: as kubectl finds it)")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "the context of the kubeconfig to use")
    private Optional<String> context = Optional.empty();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "the databases of this namespace")
    private Optional<String> namespace = Optional.empty();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "the databases of all namespaces")
    private boolean everywhere;

    @Option(
            names = "--preset",
            paramLabel = "FILE",
            description = "a preset for a database that Holdfast does not know; may be repeated")
    private List<Path> presets = new ArrayList<>();

    @Option(names = "--allow-host-network", description = "also query pods on the host network")
    private boolean hostNetwork;

    @Option(
            names = "--once",
            description =
                    "query each database once, and delete no report. Exits with 2 if a query fails")
    private boolean once;

    @Option(names = "--dry-run", description = "with --once: print the reports, and write none")
    private boolean dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "with --once: table, json or yaml (default: table)")
    private Optional<Choice> output = Optional.empty();

    @Option(
            names = "--probes-port",
            paramLabel = "PORT",
            defaultValue = "9440",
            description =
                    "port of the probes. It also serves metrics if it listens on loopback (default 9440)")
    private int port;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description =
                    "port that serves metrics over TLS to callers with a token (default 9444; off when listening on loopback)")
    private Optional<Integer> metricsPort = Optional.empty();

    @Option(
            names = "--anonymous-metrics",
            description = "serve metrics without a token, on the port of the probes")
    private boolean anonymousMetrics;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "the address to listen on (default: all)")
    private String host = "0.0.0.0";

    @Override
    public Integer call() throws CommandFailed {
        check();
        List<Preset> known = presets();
        ReportScope scope =
                new ReportScope(
                        Kubeconfig.of(kubeconfig, context),
                        namespace.orElse(""),
                        known,
                        hostNetwork);
        if (once) {
            return new ReportOnce(scope, spec.commandLine().getOut(), spec.commandLine().getErr())
                    .run(OutputFormat.valueOf(output.orElse(Choice.table).name()), dryRun);
        }
        return ReportService.run(
                scope,
                new ListenAt(host, port, Optional.empty()),
                new MetricsConfig(metricsPort, anonymousMetrics, Optional.empty()));
    }

    private void check() throws CommandFailed {
        refuseIf(namespace.isPresent() == everywhere, "give either -n NAME or -A");
        refuseIf(
                namespace.filter(it -> !it.matches("[a-z0-9][-a-z0-9]{0,62}")).isPresent(),
                "-n needs the name of a namespace");
        refuseIf(!once && (dryRun || output.isPresent()), "--dry-run and -o need --once");
        refuseIf(port < 0 || port > 0xffff, "--probes-port must be from 0 to 65535");
        refuseIf(
                metricsPort.filter(it -> it < 0 || it > 0xffff).isPresent(),
                "--metrics-port must be from 0 to 65535");
    }

    private static void refuseIf(boolean wrong, String message) throws CommandFailed {
        if (wrong) {
            throw new CommandFailed(ExitCode.USAGE, message);
        }
    }

    private List<Preset> presets() throws CommandFailed {
        try {
            return Presets.with(presets);
        } catch (InvalidPresetException e) {
            throw new CommandFailed(ExitCode.DATA, e.getMessage());
        }
    }
}
