package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.locality.LocalityGaps;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast locality}. */
@Command(
        name = "locality",
        header = "Which pods run on a node that has their data?",
        description =
                "Lists each pod with a replicated volume, its node, and the nodes with the volume's copies. For a remote pod, it says what would make the pod local.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast locality -A", "  holdfast locality cluster.yaml -o json"},
        mixinStandardHelpOptions = true)
public final class LocalityCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();
    @Mixin private ServerOptions server = new ServerOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        String namespace = source.namespace().orElse("");
        if (server.isAsked()) {
            return server.ask(
                    source, files, "/locality", Map.of("namespace", namespace), output, out);
        }
        Optional<String> place = source.isLive(files) ? Optional.empty() : Optional.of(namespace);
        Questions cluster =
                source.asInstalled(source.cluster(files, place, ExitCode.DATA, err), files);
        return output.print(
                out,
                err,
                Printout.of(
                        cluster.locality(namespace),
                        LocalityGaps.of(cluster.situation(), namespace),
                        cluster.situation().coverage()));
    }
}
