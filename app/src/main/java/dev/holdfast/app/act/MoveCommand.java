package dev.holdfast.app.act;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.move.MemberMove;
import dev.holdfast.operations.move.MemberSteps;
import dev.holdfast.operations.move.MoveEnvironment;
import dev.holdfast.operations.move.MoveText;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast move}. */
@Command(
        name = "move",
        header = "Move one member to a better node",
        description =
                "Gives a member a better place. Where its volumes cannot follow, it deletes them"
                        + " after asking, and the other members fill the new ones.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast move db/pay-1 --dry-run", "  holdfast move db/pay-1"},
        mixinStandardHelpOptions = true)
public final class MoveCommand extends JudgedCommand {
    @Option(
            names = "--trust-new-volumes",
            description =
                    "delete data although the other members' volumes are less than a day old, and no report calls one of them current")
    private boolean trustsNewVolumes;

    @Override
    MoveDecision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable {
        return MoveText.allowed(
                dump.move(pod, MoveDecision.Aim.BETTER_PLACE, trustsNewVolumes), pod, "moved");
    }

    @Override
    void run(MemberSteps steps, MoveEnvironment around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable {
        MemberMove move = new MemberMove(steps, around, trustsNewVolumes);
        if (dryRun) {
            move.rehearse();
        } else {
            String node = move.run();
            out.print(MoveText.result(around.read(), steps.member().name(), node));
        }
    }
}
