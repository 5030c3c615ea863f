package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PodState;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * {@code holdfast drain --dry-run}: prints the waves that a drain would take, and what would stop
 * it. It writes nothing, and runs no command.
 */
record DrainDryRun(DrainOptions options, OutputFormat format, PrintWriter out, PrintWriter err) {
    /**
     * Prints the waves, and returns the exit code of {@code holdfast waves}.
     *
     * @param done the chosen nodes that an unfinished drain has done
     * @param pods the pods on the other chosen nodes, to check for missing flags; empty for a dump,
     *     which lacks the fields for that
     * @throws CommandFailed when the drain would not begin for the lack of a flag
     */
    int print(
            Questions state,
            List<String> chosen,
            List<String> done,
            List<PodState> pods,
            Predicate<String> cordonedByOthers)
            throws CommandFailed {
        List<String> nodes = chosen.stream().filter(node -> !done.contains(node)).toList();
        if (!done.isEmpty()) {
            note(
                    "an unfinished drain has done these nodes, so they are skipped: "
                            + Wording.names(done));
        }
        int code = ExitCode.OK;
        if (!nodes.isEmpty()) {
            Printout waves = Printout.of(NextWave.plan(state, nodes, options, true)).verbose();
            out.print(waves.in(format, false));
            out.flush();
            code = waves.exitCode();
        }
        for (String node : nodes) {
            Optional<String> stranding =
                    cordonedByOthers.test(node)
                            ? NextWave.stranding(state, node, options)
                            : Optional.empty();
            if (stranding.isPresent()) {
                note(node + " cannot be drained now: " + stranding.get());
                code = ExitCode.NO;
            }
        }
        note("this is a dry run: nothing was changed, and no command was run");
        List<String> lacking = KubectlFlags.lacking(state.situation().view(), pods, options);
        if (!lacking.isEmpty()) {
            throw CommandFailed.ofLines(ExitCode.NO, lacking);
        }
        return code;
    }

    private void note(String text) {
        err.println("holdfast: " + Printable.escape(text));
        err.flush();
    }
}
