package dev.holdfast.app.act;

import dev.holdfast.app.ask.QuestionsSourceOptions;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.move.ApiServerMember;
import dev.holdfast.operations.move.MemberSteps;
import dev.holdfast.operations.move.MoveEnvironment;
import dev.holdfast.operations.move.MoveSession;
import dev.holdfast.operations.move.MoveText;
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
    @Spec CommandSpec spec;
    @Mixin MemberOptions target = new MemberOptions();
    @Mixin QuestionsSourceOptions reader = new QuestionsSourceOptions();

    @Option(
            names = {"-y", "--yes"},
            description =
                    "do not ask for confirmation, even before data is deleted. This overrides no refusal")
    boolean yes;

    /** The argument that names the member. */
    abstract String name();

    /** Whether it may destroy the member's disk, and then queries the database first. */
    boolean mayDeleteVolumes() {
        return false;
    }

    /** What it would do in a dump. */
    abstract MoveDecision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable;

    /** Does it in a running cluster. */
    abstract void run(MemberSteps steps, MoveEnvironment around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable;

    @Override
    public final Integer call() throws CommandFailed, Unanswerable {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        reader.check(mayDeleteVolumes());
        if (!target.dryRun && (!reader.isLive() || reader.hasTime() || reader.hasPolicies())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--state, --policy and --now do not describe the running cluster; leave them out, or add --dry-run");
        }
        int exitCode = act(out, err);
        out.flush();
        return exitCode;
    }

    /** Does it once the options are checked, and returns the exit code. */
    int act(PrintWriter out, PrintWriter err) throws CommandFailed, Unanswerable {
        PodName pod = reader.podName(name());
        if (reader.isLive()) {
            try (KubernetesClient client = reader.cluster().client(1)) {
                MemberSteps steps = target.steps(new ApiServerMember(client, pod), out);
                MoveSession session =
                        new MoveSession(client, reader, pod, mayDeleteVolumes(), yes, out, err);
                try {
                    run(steps, session, target.dryRun, out);
                } catch (CommandFailed e) {
                    throw session.withMissingPermissions(e);
                }
            }
        } else {
            Questions dump = reader.asked(reader.read(err), _ -> false, err);
            out.print(MoveText.plan(dump.databases().view(), decide(dump, pod), Map.of()).text());
        }
        return ExitCode.OK;
    }
}
