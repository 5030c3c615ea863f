package dev.holdfast.app.move;

import dev.holdfast.app.ask.Inquiry;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.move.check.Decision;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that stops a member, and so asks the engine first. */
abstract class JudgedCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private Target target = new Target();
    @Mixin private Inquiry inquiry = new Inquiry();

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask before data is deleted; it overrides no refusal")
    private boolean yes;

    /** What it would do in a dump. */
    abstract Decision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable;

    /** Does it in a running cluster. */
    abstract void run(Steps steps, Surroundings around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable;

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        inquiry.check();
        if (!target.dryRun && (!inquiry.isLive() || inquiry.hasTime() || inquiry.hasPolicies())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--state, --policy and --now do not describe the running cluster; leave them out, or add --dry-run");
        }
        PodName pod = inquiry.podName(target.pod);
        if (inquiry.isLive()) {
            try (KubernetesClient client = inquiry.cluster().client(1)) {
                Steps steps = target.steps(new ApiMember(client, pod), out);
                run(steps, new Session(client, inquiry, pod, yes, out, err), target.dryRun, out);
            }
        } else {
            Questions dump = inquiry.asked(inquiry.read(err), _ -> false, err);
            out.print(Shown.plan(dump.databases().view(), decide(dump, pod), Map.of()).text());
        }
        out.flush();
        return ExitCode.OK;
    }
}
