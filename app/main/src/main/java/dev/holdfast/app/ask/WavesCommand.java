package dev.holdfast.app.ask;

import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.web.api.NodeQuery;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code holdfast waves}. */
@Command(
        name = "waves",
        header = "Which nodes may be down together?",
        description =
                "Says which nodes may be down together, and in which order. It also names the nodes that cannot be drained, and the PodDisruptionBudgets that slow the drain. It"
                        + " changes nothing.",
        footerHeading =
                "%nExits with 0 if each node has a wave, 1 if a node cannot be drained, and 2 for unknown.%n%nExamples:%n",
        footer = {
            "  holdfast waves",
            "  holdfast waves -l topology.kubernetes.io/zone=c --max 2",
            "  holdfast waves --replace  # new machines, with empty disks",
            "  holdfast waves --state cluster.yaml -o json"
        },
        mixinStandardHelpOptions = true)
public final class WavesCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private NodeSelection selection = new NodeSelection();
    @Mixin private ReplaceOption replace = new ReplaceOption();
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private RequireOption required = new RequireOption();
    @Mixin private OutputOptions.WithVerbose output = new OutputOptions.WithVerbose();
    @Mixin private AskOptions ask = new AskOptions();
    @Mixin private ServerOptions server = new ServerOptions();

    @Option(
            names = "--max",
            paramLabel = "N",
            description = "at most N nodes in one wave (default: no limit)")
    private Optional<Integer> max = Optional.empty();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        if (max.filter(most -> most < 1).isPresent()) {
            throw new CommandFailed(ExitCode.USAGE, "--max must be 1 or more, not " + max.get());
        }
        if (source.namespace().isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "a node has pods of all namespaces; leave out -n");
        }
        NodeChoice choice = selection.choice();
        NodeArguments.refuseFiles("waves takes nodes", choice.names());
        ask.check(source, List.of(), server, replace.isWanted());
        replace.check(server);
        if (server.isAsked()) {
            Map<String, String> query = new LinkedHashMap<>(NodeQuery.of(choice));
            query.putAll(replace.query());
            query.putAll(required.query());
            max.ifPresent(most -> query.put(NodeQuery.MAX, most.toString()));
            return server.ask(source, List.of(), "/waves", query, output, out);
        }
        Questions read = source.cluster(List.of(), Optional.of(""), ExitCode.CANNOT_TELL, err);
        List<String> nodes = NodeArguments.resolve("waves takes nodes", choice, read);
        Questions cluster =
                replace.applyTo(read, nodes, /* together= */ false, ask, source, err)
                        .requiring(required.evidence());
        WaveOptions options =
                new WaveOptions(nodes, max.orElse(WaveOptions.UNLIMITED), replace.isWanted());
        return output.print(
                out, err, Printout.of(source.withSilentNodes(cluster, nodes, err).waves(options)));
    }
}
