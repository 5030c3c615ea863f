package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Wording;
import java.util.List;

/**
 * Whether a goal holds, in words.
 *
 * @param failure for example {@code any 1 zone}
 */
public record GoalAnswer(String failure, Result result, String because) {
    static GoalAnswer of(Survive.OfRole role, GoalReport goal) {
        boolean nobody = role.report().members() == 0 && role.report().missing().isEmpty();
        return new GoalAnswer(
                Wording.failure(goal.goal()),
                goal.result(),
                nobody && goal.result() == Result.FAIL
                        ? "no pod matches; check the selector and the namespace of the policy"
                        : Wording.because(role.chosen(), goal));
    }

    /** The cells of a table. */
    List<Cell> row() {
        return List.of(Cell.of(failure), Cell.of(Wording.answer(result), result), Cell.of(because));
    }
}
