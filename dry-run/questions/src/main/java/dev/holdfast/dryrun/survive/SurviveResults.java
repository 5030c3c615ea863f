package dev.holdfast.dryrun.survive;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rules for ranking and filtering the results of goals, which {@code survive}, {@code plan} and the
 * web page share.
 */
public final class SurviveResults {
    private SurviveResults() {}

    /** How bad a result is; more is worse. */
    static int weight(Result result) {
        return switch (result) {
            case HOLD -> 0;
            case UNKNOWN -> 1;
            case FAIL -> 2;
        };
    }

    /**
     * Whether a goal is unknown and about a domain that no node has, such as zones in a cluster
     * without any.
     */
    public static boolean isMoot(ClusterView view, PolicyMembers policy, GoalReport goal) {
        List<Domain> domains = policy.policy().spec().domains();
        return goal.result() == Result.UNKNOWN
                && IntStream.range(0, domains.size())
                        .filter(i -> goal.goal().lose().containsKey(domains.get(i).name()))
                        .anyMatch(view.topology(policy.policy())::isUnlabelled);
    }
}
