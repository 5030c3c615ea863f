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
 * The changes that would make one failing or unknown goal of a policy hold.
 *
 * @param index its position in the role's {@code survive}
 * @param suggestions alternatives, of which any one is enough; the least disruptive comes first
 * @param notes what was not tried, and what is unknown
 * @param obstacle why no change was found, if that is known. It is also among the notes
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
     * Searches for advice for each goal of a role that does not hold.
     *
     * @param now the current time
     * @param budget shared by all roles of one answer
     */
    public static List<GoalAdvice> of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        return AdviceSearch.of(view, policy, role, now, budget);
    }
}
