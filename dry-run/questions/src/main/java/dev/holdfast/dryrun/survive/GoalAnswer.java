package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.PolicyMembers;
import java.util.List;
import java.util.Optional;

/**
 * One row of the table of {@code holdfast survive}: a failure, whether the database survives it,
 * and why.
 *
 * @param failure for example {@code any 1 zone}
 * @param moot whether the result is unknown only because no node has the label of the domain, as
 *     with zones in a cluster without any
 */
public record GoalAnswer(String failure, Result result, String because, boolean moot) {
    /**
     * Words the result of one goal.
     *
     * @param chosen whether the database chooses which of its members hold a piece of data, as
     *     Kafka does for a partition
     */
    static GoalAnswer of(
            Databases databases,
            PolicyMembers policy,
            RoleReport role,
            boolean chosen,
            GoalReport goal) {
        boolean single =
                Optional.ofNullable(databases.known().get(policy.policy().key()))
                        .filter(Known::isSinglePod)
                        .isPresent();
        String because;
        Optional<StoppedDatabase> stopped = StoppedDatabase.of(databases.view(), policy);
        if (goal.needed().isPresent()) {
            // The cause is in another database that this one depends on, so no case below applies.
            because = Wording.because(chosen, goal);
        } else if (stopped.isPresent() && goal.result() == Result.FAIL) {
            because = "it is stopped";
        } else if (role.members() == 0
                && role.missing().isEmpty()
                && goal.result() == Result.FAIL) {
            because =
                    policy.policy().generated()
                            ? "no member has a pod yet"
                            : "no pod matches; check the selector and the namespace of the policy";
        } else if (single && goal.result() == Result.HOLD) {
            because = "after downtime, until its pod has started on another node";
        } else if (single
                && goal.reported().isEmpty()
                && goal.outage().isEmpty()
                && goal.breakingFailure().orElse(List.of()).size() == 1) {
            // For example: "it is tied to node n1; without that, the data is lost".
            boolean down =
                    role.goals().stream()
                            .anyMatch(
                                    any -> any.breakingFailure().filter(List::isEmpty).isPresent());
            because =
                    "%s tied to %s%s; without that, the data %s"
                            .formatted(
                                    down ? "it is down now. It is also" : "it is",
                                    goal.breakingFailure().orElseThrow().getFirst().text(),
                                    policy.members().stream()
                                            .findFirst()
                                            .flatMap(pod -> SinglePodTie.of(databases.view(), pod))
                                            .map(" (%s)"::formatted)
                                            .orElse(""),
                                    Wording.lost(goal.lost()));
        } else {
            because = Wording.because(chosen, goal);
        }
        return new GoalAnswer(
                Wording.failure(goal.goal()),
                goal.result(),
                because,
                SurviveResults.isMoot(databases.view(), policy, goal));
    }

    List<Cell> row() {
        return List.of(Cell.of(failure), Cell.of(Wording.answer(result), result), Cell.of(because));
    }
}
