package dev.holdfast.app.move;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.move.check.Decision;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast move}. */
@Command(
        name = "move",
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
    Decision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable {
        return Shown.allowed(
                dump.move(pod, Decision.Aim.BETTER_PLACE, trustsNewVolumes), pod, "moved");
    }

    @Override
    void run(Steps steps, Surroundings around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable {
        Move move = new Move(steps, around, trustsNewVolumes);
        if (dryRun) {
            move.rehearse();
        } else {
            String node = move.run();
            out.print(Shown.result(around.read(), steps.member().name(), node));
        }
    }
}
