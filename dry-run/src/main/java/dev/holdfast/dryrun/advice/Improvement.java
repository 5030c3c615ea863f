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
 * A move that raises a margin although every goal of the role holds, and lowers none of the policy.
 */
public record Improvement(AdviceStep move, List<Raised> raised) {
    private static final int MOST = 5;

    public Improvement {
        raised = List.copyOf(raised);
    }

    /** The margins of a goal before and after; {@code goal} is its position in the role. */
    public record Raised(int goal, int from, int to) {}

    /** Those that are found in the time; none while a goal of the role does not hold. */
    public static List<Improvement> of(
            ClusterView view, PolicyMembers policy, int role, Instant time, SearchBudget budget) {
        if (!budget.take()) {
            return List.of();
        }
        AdviceTrial now = AdviceTrial.now(view, policy, role);
        if (!IntStream.range(0, now.goals().size()).allMatch(now::holds)) {
            return List.of();
        }
        return new MemberChanges(new AdvicePlaces(view, time))
                .moves(now, budget)
                .filter(move -> now.judge(move.steps().getFirst(), time, Moves::keepsMargins))
                .flatMap(move -> of(now, now.with(move)).stream())
                .limit(MOST)
                .toList();
    }

    private static Optional<Improvement> of(AdviceTrial before, AdviceTrial after) {
        List<Raised> raised = new ArrayList<>();
        List<GoalReport> was = before.answers();
        List<GoalReport> is = after.answers();
        for (int goal = 0; goal < was.size(); goal++) {
            int from = AdviceTrial.margin(was.get(goal));
            int to = AdviceTrial.margin(is.get(goal));
            if (to > from) {
                raised.add(new Raised(goal, from, to));
            }
        }
        return raised.isEmpty()
                ? Optional.empty()
                : Optional.of(new Improvement(after.steps().getFirst(), raised));
    }
}
