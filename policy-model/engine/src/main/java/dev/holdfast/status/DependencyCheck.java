package dev.holdfast.status;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.AssumedPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PolicyMembers;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the answer for a goal the worse of the database's own and that of each database that it
 * needs, for the same failure. A view asks each needed one once, however many need it.
 */
final class DependencyCheck {
    private static final List<Operation> WORK = List.of(Operation.Read, Operation.Write);

    private record Question(DatabaseNeed need, Goal goal, List<Domain> domains) {}

    private DependencyCheck() {}

    /** The goals of a role, with all that its database needs. */
    static List<GoalReport> goals(ClusterView view, PolicyMembers policy, List<GoalReport> own) {
        List<DatabaseNeed> needs = DatabaseNeed.allOf(view, policy.policy().key());
        return needs.isEmpty()
                ? own
                : own.stream().map(goal -> goal(view, policy, needs, goal)).toList();
    }

    private static GoalReport goal(
            ClusterView view, PolicyMembers policy, List<DatabaseNeed> needs, GoalReport own) {
        List<Domain> domains =
                policy.policy().spec().domains().stream()
                        .filter(domain -> own.goal().lose().containsKey(domain.name()))
                        .toList();
        GoalReport answer = own;
        for (DatabaseNeed need : needs) {
            Question question = new Question(need, own.goal(), domains);
            answer =
                    worse(
                            answer,
                            need,
                            view.shared(
                                    GoalReport.class,
                                    question,
                                    () ->
                                            ask(
                                                    AssumedPolicy.addIfMissing(view, need),
                                                    question,
                                                    own)));
        }
        return answer;
    }

    private static GoalReport worse(GoalReport mine, DatabaseNeed need, GoalReport its) {
        if (its.result() == Result.UNKNOWN && mine.result() == Result.UNKNOWN) {
            return new GoalReport(
                    mine.index(),
                    mine.goal(),
                    Result.UNKNOWN,
                    mine.margin(),
                    mine.breakingFailure(),
                    mine.lost(),
                    mine.group(),
                    Stream.concat(mine.unknown().stream(), its.unknown().stream()).toList(),
                    mine.outage(),
                    mine.reported(),
                    mine.needed());
        }
        if (weight(its) <= weight(mine)) {
            return mine;
        }
        boolean holds = its.result() == Result.HOLD;
        Goal goal =
                holds
                        ? new Goal(
                                mine.goal().lose(),
                                mine.goal().keep(),
                                Optional.of(Goal.After.Failover))
                        : mine.goal();
        return new GoalReport(
                mine.index(),
                goal,
                its.result(),
                holds ? mine.margin() : its.margin(),
                its.breakingFailure(),
                its.lost(),
                "",
                its.unknown(),
                its.outage(),
                its.reported(),
                Optional.of(new Survival.Needed(need, its)));
    }

    private static int weight(GoalReport goal) {
        return switch (goal.result()) {
            case HOLD -> goal.goal().afterFailover() ? 1 : 0;
            case UNKNOWN -> 2;
            case FAIL -> 3;
        };
    }

    private static GoalReport ask(ClusterView view, Question question, GoalReport own) {
        DatabaseNeed need = question.need();
        @Nullable PolicyMembers policy = view.policy(need.policy()).orElse(null);
        if (policy == null
                || !question.domains().stream().allMatch(domain -> has(policy, domain))) {
            return unknown(
                    need, own, "no policy says what it does without " + question.goal().amounts());
        }
        PolicyMembers asked = policy.withGoals(role -> asking(policy, role, question.goal()));
        Optional<GoalReport> worst =
                RemainingService.neededRoles(view, policy, need)
                        .mapToObj(role ->
                                ApiServerCheck.goals(
                                        view, asked, role, Survival.ownGoals(view, asked, role)))
                        .map(both ->
                                both.getFirst().result() == Result.HOLD
                                        ? both.getFirst()
                                        : both.getLast())
                        .max(Comparator.comparingInt(DependencyCheck::weight));
        if (worst.isEmpty()) {
            return unknown(need, own, "it has no member");
        }
        GoalReport report = worst.get();
        return report.result() == Result.HOLD || (report.result() == Result.FAIL && need.sure())
                ? report
                : unknown(need, own, Wording.because(false, report));
    }

    private static boolean has(PolicyMembers policy, Domain domain) {
        return policy.policy().spec().domains().stream()
                .anyMatch(
                        its -> its.name().equals(domain.name()) && its.key().equals(domain.key()));
    }

    private static GoalReport unknown(DatabaseNeed need, GoalReport own, String because) {
        return own.unknownFor(List.of(need.text() + ": " + because));
    }

    /**
     * The failure with nothing restarted, and then as the needed role's own goal has it. A preset
     * knows which roles may stop. A person may allow what the others cannot do without.
     */
    private static List<Goal> asking(PolicyMembers policy, Role role, Goal goal) {
        Optional<Goal> its =
                role.survive().stream().filter(one -> one.lose().equals(goal.lose())).findFirst();
        List<Operation> keep =
                goal.keep().stream().noneMatch(WORK::contains)
                        ? List.of(Operation.Data)
                        : its.filter(_ -> policy.policy().generated()).map(Goal::keep).orElse(WORK);
        return List.of(
                new Goal(goal.lose(), keep, Optional.of(Goal.After.Now)),
                new Goal(goal.lose(), keep, its.flatMap(Goal::after))
                        .withDefaultsFor(role.replication().factor()));
    }
}
