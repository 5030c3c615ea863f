package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.Step.Action;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.move.check.Decision;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.NodeRoom;
import java.util.ArrayList;
import java.util.List;

/** Names {@code holdfast move} for a step only where that command would do it now. */
final class MoveCommand {
    private MoveCommand() {}

    /** A move or a rebuild with its command, or with the reason why it has none. */
    static Step of(Step step, Trial before, PodState pod, Places places) {
        boolean empties = step.action() == Action.Rebuild;
        // Without an enforced policy, the step itself says how: by the database's manual.
        boolean explains = !empties || before.policy().isEnforced();
        if (before.steps().stream().anyMatch(earlier -> earlier.action() != Action.Uncordon)) {
            return explains
                    ? step.but("Do the steps in turn, and ask again before each move.")
                    : step;
        }
        if (before.policy().rolesOf(pod).stream()
                .anyMatch(role -> before.policy().roles().get(role).role().onlyWarns())) {
            return step.but(
                    "One of its roles only warns, so the member may get a node that is worse for that role.");
        }
        NodeRoom room = new NodeRoom(places.start()).in(before.view(), pod.namespace());
        return switch (new MoveCheck(before.view(), room, DisruptionBudgets.NONE, places.now())
                .of(pod)) {
            case Decision.Go go when go.claims().isEmpty() != empties -> with(step, go);
            case Decision.Go _ -> step;
            case Decision.Refused refused -> explains ? step.but(sentence(refused)) : step;
        };
    }

    private static Step with(Step step, Decision.Go go) {
        PodState pod = go.pod();
        List<String> cautions = new ArrayList<>();
        if (go.deletesData()) {
            cautions.add(
                    pod.name()
                            + " starts empty, and the other members must fill it. That cannot be undone.");
        }
        cautions.addAll(go.cautions());
        Step done = step.by(HoldfastCommand.move(pod.namespace(), pod.name()));
        return cautions.isEmpty() ? done : done.but(String.join(" ", cautions));
    }

    private static String sentence(Decision.Refused refused) {
        return "No command does that yet: %s.%s"
                .formatted(
                        refused.why().getFirst(),
                        refused.toDo().isEmpty()
                                ? ""
                                : " To do: " + refused.toDo().getFirst().text() + ".");
    }
}
