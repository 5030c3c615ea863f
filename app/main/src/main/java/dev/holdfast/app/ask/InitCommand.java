package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.generate.Init;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast init}. */
@Command(
        name = "init",
        header = "Print policies for databases that have none",
        description =
                "Prints a policy for each database that has none, based on the software's usual settings. Review the policies before you apply them.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast init > policies.yaml  # then read it, and kubectl apply -f it",
            "  holdfast init --enforce",
            "  holdfast init cluster.yaml"
        },
        mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();

    @Option(
            names = "--enforce",
            description =
                    "set enforcement: Enforce, except in policies for which Holdfast had to guess")
    private boolean enforce;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Questions cluster = source.judgedInNamespace(files, err);
        NamespaceScope coverage = cluster.situation().coverage();
        Init init = cluster.init(enforce ? Enforcement.Enforce : Enforcement.Warn);
        if (!init.guesses().isEmpty()) {
            err.println(
                    "holdfast: these rest on a guess, so they only warn; their comments say why: "
                            + Printable.escape(String.join(", ", init.guesses())));
        }
        if (!init.skeletons().isEmpty()) {
            err.println(
                    "holdfast: no preset knows these, so each gets a skeleton in comments: "
                            + Printable.escape(String.join(", ", init.skeletons())));
        }
        if (!init.unselectable().isEmpty()) {
            err.println(
                    "holdfast: the pods of these lack a label that tells them apart, so their policies are in comments: "
                            + Printable.escape(String.join(", ", init.unselectable())));
        }
        if (init.text().isEmpty()) {
            err.println(
                    "holdfast: every database that a preset knows"
                            + coverage.where()
                            + " has a policy");
        } else if (init.policies().isEmpty()) {
            err.println(
                    "holdfast: the output has only comments; complete a policy before you lint or apply it");
        }
        coverage.note().ifPresent(note -> out.println("# " + Printable.escape(note)));
        out.print(init.text());
        out.flush();
        return ExitCode.OK;
    }
}
