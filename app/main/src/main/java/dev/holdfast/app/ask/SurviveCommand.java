package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.survive.FailOn;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.dryrun.survive.Survive.Detail;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.web.api.StricterOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast survive}. */
@Command(
        name = "survive",
        header = "Which failures do my databases survive?",
        description =
                "Says which failures your databases survive, and what to do about the others.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast survive                 # the cluster of your kubeconfig",
            "  holdfast survive -n db --advice  # one namespace, with all fixes",
            "  holdfast survive --fail-on no    # for a CI job; -o junit is its report",
            "  holdfast survive --ask           # query the databases first",
            "  holdfast survive --watch         # again whenever the result changes",
            "  holdfast survive -n db --server https://holdfast.example",
            "  holdfast survive cluster.yaml    # what kubectl get ... -o yaml printed",
            "  holdfast survive cluster.yaml --policy policy.yaml"
        },
        mixinStandardHelpOptions = true)
public final class SurviveCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private RequireOption required = new RequireOption();
    @Mixin private OutputOptions.WithReport output = new OutputOptions.WithReport();
    @Mixin private AskOptions ask = new AskOptions();
    @Mixin private WatchOption watch = new WatchOption();
    @Mixin private ServerOptions server = new ServerOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "a dump to read instead of the cluster, as with --state")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--advice",
            description = "also list all changes that let the database tolerate a failure")
    private boolean advice;

    @Option(
            names = "--exposure",
            description = "also print how much of the data is unavailable or at risk right now")
    private boolean exposure;

    @Option(
            names = "--fail-on",
            paramLabel = "ANSWER",
            description =
                    "which results fail the command. With `no`, exit with 1 if a database would not survive. With `unknown`, also exit with 2 if a result is unknown (default: none, which exits with 0 for any result)")
    private FailOn failOn = FailOn.none;

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        ask.check(source, files, server);
        return watch.ask(
                this::answer,
                source.isLive(files),
                output,
                spec.commandLine().getOut(),
                spec.commandLine().getErr());
    }

    private int answer(PrintWriter out, PrintWriter err) throws CommandFailed, Unanswerable {
        Set<Detail> details = EnumSet.noneOf(Detail.class);
        if (advice) {
            details.add(Detail.ADVICE);
        }
        if (exposure) {
            details.add(Detail.EXPOSURE);
        }
        if (server.isAsked()) {
            Map<String, String> query = new LinkedHashMap<>();
            query.put("namespace", source.namespace().orElse(""));
            query.putAll(required.query());
            if (failOn != FailOn.none) {
                query.put(StricterOptions.FAIL_ON, failOn.name());
            }
            details.forEach(detail -> query.put(detail.name().toLowerCase(Locale.ROOT), "true"));
            return server.ask(source, files, "/survive", query, output, out);
        }
        // A dump is read whole, and -n chooses from the answer.
        Optional<String> place = source.isLive(files) ? Optional.empty() : Optional.of("");
        Questions read = source.judged(files, place, ExitCode.DATA, err);
        Questions cluster =
                ask.of(read, source, pod -> read.situation().coverage().shows(pod.key()), err)
                        .requiring(required.evidence());
        Survive answer = cluster.survive(source.namespace().orElse(""));
        return output.print(
                out, err, Printout.of(answer, details, cluster.situation().coverage(), failOn));
    }
}
