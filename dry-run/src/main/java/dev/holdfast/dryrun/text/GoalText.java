package dev.holdfast.dryrun.text;

import dev.holdfast.policy.Goal;
import dev.holdfast.status.Survival.GoalReport;
import java.util.ArrayList;
import java.util.List;

/** How goals stand, in words for people. */
public final class GoalText {
    private GoalText() {}

    /** What is to be survived, for example {@code lose 1 zone}. */
    public static String failure(Goal goal) {
        return goal.text() + (goal.afterFailover() ? ", after failover" : "");
    }

    /**
     * Why a goal holds or not, as a clause.
     *
     * @param chosen whether the database chooses who holds the data, so that a failure may strike
     *     only some of it
     */
    public static String because(boolean chosen, GoalReport goal) {
        return switch (goal.result()) {
            case HOLD -> {
                int margin = goal.margin().orElse(0);
                yield margin == 0
                        ? "with no copy to spare"
                        : "with "
                                + margin
                                + (margin == 1 ? " more copy" : " more copies")
                                + " to spare";
            }
            case UNKNOWN ->
                    String.join("; ", goal.unknown().stream().map(GoalText::plain).toList());
            case FAIL -> {
                List<String> failure = goal.breakingFailure().orElse(List.of());
                String what =
                        chosen
                                ? "some data"
                                : "the data"
                                        + (goal.group().isEmpty()
                                                ? ""
                                                : " of group " + goal.group());
                yield failure.isEmpty()
                        ? what + " " + lost(goal.lost()) + " now"
                        : "without "
                                + String.join(" and ", failure).replace('/', ' ')
                                + ", "
                                + what
                                + " "
                                + lost(goal.lost());
            }
        };
    }

    /** A condition without its type. */
    public static String plain(String condition) {
        return condition.replaceFirst("^[A-Z][A-Za-z]+: ", "");
    }

    /** What does not work, as the end of a clause about data. */
    public static String lost(List<Goal.Operation> lost) {
        if (lost.contains(Goal.Operation.Data)) {
            return "is lost";
        }
        List<String> parts = new ArrayList<>();
        for (Goal.Operation operation : lost) {
            parts.add(
                    switch (operation) {
                        case Read -> "cannot be read";
                        case Write -> "cannot be written";
                        case Data -> "is lost";
                        case Acked -> "may lack acknowledged writes";
                    });
        }
        return String.join(" and ", parts).replace("read and cannot be written", "read or written");
    }
}
