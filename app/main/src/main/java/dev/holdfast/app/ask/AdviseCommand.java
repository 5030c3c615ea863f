package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast advise}. */
@Command(
        name = "advise",
        header = "What would make my databases safer?",
        description =
                "Lists the changes that would let a database tolerate its failures, and the members that could be removed.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast advise -n db", "  holdfast advise cluster.yaml --policy policy.yaml"},
        mixinStandardHelpOptions = true)
public final class AdviseCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter err = spec.commandLine().getErr();
        Questions cluster = source.asInstalled(source.judgedInNamespace(files, err), files);
        return output.print(
                spec.commandLine().getOut(),
                err,
                Printout.of(cluster.advise(), cluster.findings(), cluster.situation().coverage()));
    }
}
