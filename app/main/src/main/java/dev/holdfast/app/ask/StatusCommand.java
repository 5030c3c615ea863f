package dev.holdfast.app.ask;

import dev.holdfast.app.status.InstallationStatus;
import dev.holdfast.app.status.InstalledHoldfast;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.config.Kubeconfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code holdfast status}. */
@Command(
        name = "status",
        header = "Does the installation work?",
        description =
                "Says whether Holdfast runs, whether the API server and kube-scheduler call it, whether it can read the storage systems, and where it is switched on.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast status", "  holdfast status -o json"},
        mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description =
                    "Holdfast's namespace (default: the one in its webhook configuration, else holdfast)")
    private Optional<String> namespace = Optional.empty();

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

    @Override
    public Integer call() throws CommandFailed {
        Kubeconfig cluster = Kubeconfig.of(kubeconfig, context);
        try (KubernetesClient client = cluster.client(1)) {
            InstallationStatus status =
                    InstallationStatus.read(
                            InstalledHoldfast.find(client, namespace), Instant.now());
            return output.print(
                    spec.commandLine().getOut(),
                    spec.commandLine().getErr(),
                    new Printout(
                            status::json, status::lines, new Lint(List.of()), status.result()));
        } catch (KubernetesClientException e) {
            throw cluster.unavailable(e);
        }
    }
}
