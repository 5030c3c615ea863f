package dev.holdfast.dryrun.survive;

import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.presets.discovery.Needs.Need;
import dev.holdfast.whatif.WhatIf;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.status.Remark;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the answer for a database the worse of its own and that of each database that it needs, for
 * the same failure. Each needed one is asked once, however many need it. For one thread.
 */
public final class Dependence {
    private static final List<Operation> WORK = List.of(Operation.Read, Operation.Write);

    private final Databases databases;
    private final ClusterView view;
    private final Map<Question, Answer> goals = new HashMap<>();
    private final Map<Left, Health> left = new HashMap<>();

    /** The answer for a goal, and why it is so where a needed database decides it. */
    public record Answer(GoalReport report, Optional<String> because) {}

    private record Question(Need need, Goal goal, List<Domain> domains) {}

    private record Left(Need need, Remaining after) {}

    /**
     * @param view that of the databases, or one with changes
     */
    public Dependence(Databases databases, ClusterView view) {
        this.databases = databases;
        this.view = view;
    }

    /** A goal of a database, with all that the database needs. */
    public Answer goal(PolicyMembers policy, GoalReport own) {
        Answer answer = new Answer(own, Optional.empty());
        List<Domain> domains =
                policy.policy().spec().domains().stream()
                        .filter(domain -> own.goal().lose().containsKey(domain.name()))
                        .toList();
        for (Need need : databases.needs().of(policy.policy().key())) {
            answer =
                    worse(
                            answer,
                            goals.computeIfAbsent(
                                    new Question(need, own.goal(), domains),
                                    question -> ask(question, own)));
        }
        return answer;
    }

    /** Why goals of a role are worse than its own members make them, as clauses. */
    public List<String> objections(PolicyMembers policy, int role) {
        if (databases.needs().of(policy.policy().key()).isEmpty()) {
            return List.of();
        }
        List<String> clauses = new ArrayList<>();
        for (GoalReport own : Survival.goals(view, policy, role)) {
            Answer answer = goal(policy, own);
            if (answer.report().result() != own.result()) {
                clauses.add(
                        "`%s`: %s"
                                .formatted(
                                        own.goal().text(),
                                        answer.because()
                                                .orElse(Wording.because(false, answer.report()))));
            }
        }
        return clauses;
    }

    private static Answer worse(Answer own, Answer needed) {
        GoalReport mine = own.report();
        GoalReport its = needed.report();
        Result result = Results.worse(mine.result(), its.result());
        if (result == Result.UNKNOWN && mine.result() == its.result()) {
            List<Remark> causes =
                    Stream.concat(mine.unknown().stream(), its.unknown().stream()).toList();
            return new Answer(
                    new GoalReport(
                            mine.index(),
                            mine.goal(),
                            result,
                            mine.margin(),
                            mine.breakingFailure(),
                            mine.lost(),
                            mine.group(),
                            causes,
                            mine.outage(),
                            mine.reported()),
                    Optional.empty());
        }
        boolean decides =
                result != mine.result()
                        || (result == Result.HOLD
                                && its.goal().afterFailover()
                                && !mine.goal().afterFailover());
        if (!decides) {
            return own;
        }
        Goal goal =
                result == Result.HOLD
                        ? new Goal(
                                mine.goal().lose(),
                                mine.goal().keep(),
                                Optional.of(Goal.After.Failover))
                        : mine.goal();
        return new Answer(
                new GoalReport(
                        mine.index(),
                        goal,
                        result,
                        result == Result.HOLD ? mine.margin() : its.margin(),
                        its.breakingFailure(),
                        its.lost(),
                        "",
                        its.unknown(),
                        its.outage(),
                        its.reported()),
                needed.because());
    }

    private Answer ask(Question question, GoalReport own) {
        Need need = question.need();
        Optional<DataPlacementPolicy> policy =
                view.policy(need.policy()).map(PolicyMembers::policy);
        if (policy.isEmpty()
                || !question.domains().stream().allMatch(domain -> has(policy.get(), domain))) {
            return unknown(
                    need, own, "no policy says what it does without " + question.goal().amounts());
        }
        ClusterView asked =
                view.apply(
                        new Change.PolicyPut(
                                WhatIf.withGoals(
                                        policy.get(),
                                        role -> asking(need, role, question.goal()))));
        PolicyMembers members = asked.policy(need.policy()).orElseThrow();
        Optional<GoalReport> worst =
                IntStream.range(0, members.roles().size())
                        .filter(role ->
                                need.has(members.roles().get(role).role().name())
                                        && EmptyStatefulSets.isInUse(asked, members, role))
                        .mapToObj(role -> Survival.goals(asked, members, role))
                        .map(both ->
                                both.getFirst().result() == Result.HOLD
                                        ? both.getFirst()
                                        : both.getLast())
                        .max(Comparator.comparingInt(Dependence::weight));
        if (worst.isEmpty()) {
            return unknown(need, own, "it has no member");
        }
        GoalReport report = worst.get();
        String because = Wording.because(false, report);
        if (report.result() == Result.HOLD) {
            return new Answer(
                    report, Optional.of(need.text() + ", which is down until it starts elsewhere"));
        }
        return report.result() == Result.FAIL && need.sure()
                ? new Answer(report, Optional.of(need.text() + ": " + because))
                : unknown(need, own, because);
    }

    private static boolean has(DataPlacementPolicy policy, Domain domain) {
        return policy.spec().domains().stream()
                .anyMatch(
                        its -> its.name().equals(domain.name()) && its.key().equals(domain.key()));
    }

    private static int weight(GoalReport goal) {
        return switch (goal.result()) {
            case HOLD -> goal.goal().afterFailover() ? 1 : 0;
            case UNKNOWN -> 2;
            case FAIL -> 3;
        };
    }

    private static Answer unknown(Need need, GoalReport own, String because) {
        return new Answer(own.unknownFor(List.of(need.text() + ": " + because)), Optional.empty());
    }

    /** The failure with nothing restarted, and then as the needed role's own goal has it. */
    private List<Goal> asking(Need need, Role role, Goal goal) {
        Optional<Goal> its =
                role.survive().stream().filter(one -> one.lose().equals(goal.lose())).findFirst();
        List<Operation> keep =
                goal.keep().stream().noneMatch(WORK::contains)
                        ? List.of(Operation.Data)
                        : its.filter(_ -> isGenerated(need)).map(Goal::keep).orElse(WORK);
        return List.of(
                new Goal(goal.lose(), keep, Optional.of(Goal.After.Now)),
                new Goal(goal.lose(), keep, its.flatMap(Goal::after))
                        .withDefaultsFor(role.replication().factor()));
    }

    /**
     * A preset knows which roles may stop. A person may allow what the others cannot do without.
     */
    private boolean isGenerated(Need need) {
        return databases.known().containsKey(need.policy());
    }

    /**
     * What is left of a database, with all that it needs. The view has lost what is asked about.
     */
    public Health health(String policy, Health own, Remaining after) {
        return databases.needs().of(policy).stream()
                .map(need -> health(need, after))
                .reduce(own, Health::and);
    }

    /** What a needed database leaves of those that need it. */
    public Health health(Need need, Remaining after) {
        return left.computeIfAbsent(
                new Left(need, after),
                _ -> {
                    if (view.policy(need.policy()).isEmpty()) {
                        return Health.unknown(List.of(need.text() + ": no policy judges it"));
                    }
                    Health its = after.of(view, need.policy(), need::has);
                    boolean stops =
                            its.result() == Result.FAIL
                                    || (!its.lost().isEmpty()
                                            && !its.failover()
                                            && !isGenerated(need));
                    if (its.result() == Result.UNKNOWN) {
                        return Health.unknown(
                                its.unknown().stream()
                                        .map(cause -> need.text() + ": " + cause)
                                        .toList());
                    }
                    if (stops && !need.sure()) {
                        return Health.unknown(List.of(need.text() + ": " + its.text()));
                    }
                    return its.lost().isEmpty()
                            ? its
                            : new Health(
                                    stops ? Result.FAIL : Result.HOLD,
                                    its.lost(),
                                    its.partly(),
                                    its.failover(),
                                    List.of(),
                                    Optional.of(need),
                                    its.reported());
                });
    }
}
