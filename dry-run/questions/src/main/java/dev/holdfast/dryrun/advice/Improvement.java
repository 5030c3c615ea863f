package dev.holdfast.dryrun.advice;

import dev.holdfast.move.Moves;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A move of one pod that makes a healthy database safer. All goals of its role hold already, and
 * after the move at least one has more members to spare, and no goal of the policy has fewer.
 */
public record Improvement(AdviceStep move, List<Raised> raised) {
    private static final int MAX_MOVES = 5;

    public Improvement {
        raised = List.copyOf(raised);
    }

    /** The margins of a goal before and after; {@code goal} is its position in the role. */
    public record Raised(int goal, int from, int to) {}

    /**
     * Returns the improvements that are found within the budget. Returns none while a goal of the
     * role does not hold.
     */
    public static List<Improvement> of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        if (!budget.take()) {
            return List.of();
        }
        AdviceTrial unchanged = AdviceTrial.now(view, policy, role);
        if (!IntStream.range(0, unchanged.goals().size()).allMatch(unchanged::holds)) {
            return List.of();
        }
        return new MemberChanges(new AdvicePlaces(view, now))
                .moves(unchanged, budget)
                .filter(move -> unchanged.judge(move.steps().getFirst(), now, Moves::keepsMargins))
                .flatMap(move -> of(unchanged, unchanged.with(move)).stream())
                .limit(MAX_MOVES)
                .toList();
    }

    /** Returns the move between two trials if it raises the margin of some goal. */
    private static Optional<Improvement> of(AdviceTrial before, AdviceTrial after) {
        List<Raised> raised = new ArrayList<>();
        List<GoalReport> answersBefore = before.answers();
        List<GoalReport> answersAfter = after.answers();
        for (int goal = 0; goal < answersBefore.size(); goal++) {
            int from = AdviceTrial.margin(answersBefore.get(goal));
            int to = AdviceTrial.margin(answersAfter.get(goal));
            if (to > from) {
                raised.add(new Raised(goal, from, to));
            }
        }
        return raised.isEmpty()
                ? Optional.empty()
                : Optional.of(new Improvement(after.steps().getFirst(), raised));
    }
}
