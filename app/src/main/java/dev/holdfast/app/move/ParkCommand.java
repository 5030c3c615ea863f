package dev.holdfast.app.move;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.move.check.Decision;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code holdfast park}. */
@Command(
        name = "park",
        description = "Stops one member of a StatefulSet until you unpark it. Its claims stay.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast park db/pay-1 --dry-run", "  holdfast park db/pay-1"},
        mixinStandardHelpOptions = true)
public final class ParkCommand extends JudgedCommand {
    @Override
    Decision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable {
        return Shown.allowed(dump.park(pod), pod, "parked");
    }

    @Override
    void run(Steps steps, Surroundings around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable {
        new Park(steps).park(around, dryRun);
    }
}
