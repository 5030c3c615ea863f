package dev.holdfast.app.act;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.move.MemberParking;
import dev.holdfast.operations.move.MemberSteps;
import dev.holdfast.operations.move.MoveEnvironment;
import dev.holdfast.operations.move.MoveText;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code holdfast park}. */
@Command(
        name = "park",
        header = "Stop one member of a StatefulSet",
        description = "Stops one member of a StatefulSet until you unpark it. Its PVCs stay.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast park db/pay-1 --dry-run", "  holdfast park db/pay-1"},
        mixinStandardHelpOptions = true)
public final class ParkCommand extends JudgedCommand {
    @Parameters(paramLabel = "NAMESPACE/POD", description = MemberOptions.POD)
    private String name = "";

    @Override
    String name() {
        return name;
    }

    @Override
    MoveDecision.Go decide(Questions dump, PodName pod) throws CommandFailed, Unanswerable {
        return MoveText.allowed(dump.park(pod), pod, "parked");
    }

    @Override
    void run(MemberSteps steps, MoveEnvironment around, boolean dryRun, PrintWriter out)
            throws CommandFailed, Unanswerable {
        new MemberParking(steps).park(around, dryRun);
    }
}
