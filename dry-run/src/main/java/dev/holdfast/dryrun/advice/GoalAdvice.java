package dev.holdfast.dryrun.advice;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Remark;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What would make one goal hold.
 *
 * @param index its position in the role's {@code survive}
 * @param suggestions the least disturbing first; any one of them is enough
 * @param notes what was not tried, and what is unknown
 * @param obstacle why no change was found, where that is known; it is a note, too
 */
public record GoalAdvice(
        int index,
        Goal goal,
        Result result,
        List<Suggestion> suggestions,
        List<Remark> notes,
        Optional<String> obstacle) {
    public GoalAdvice {
        suggestions = List.copyOf(suggestions);
        notes = List.copyOf(notes);
    }

    /**
     * Advice for each goal of a role that does not hold.
     *
     * @param now as the engine takes it
     * @param budget shared by all roles of one answer
     */
    public static List<GoalAdvice> of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        return AdviceSearch.of(view, policy, role, now, budget);
    }
}
