package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.move.Moves;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.status.Remark;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for changes that make the failing goals of one role hold. If two of three etcd pods are
 * in zone {@code a}, for example, it finds "move etcd-1 to a node in zone c".
 *
 * <p>Each candidate change is applied to a copy of the cluster's view, as an {@link AdviceTrial},
 * and the goals are judged again. Cheap changes are tried first: restarts and moves, then further
 * volume copies, then emptying a member, new members, and new nodes. The search is greedy and stops
 * after a few steps, because a person has to follow its advice.
 */
final class AdviceSearch {
    private static final int MAX_STEPS = 6;

    /** Proposes single changes of one kind that may help a failing goal. */
    private interface Changes {
        Stream<Option> of(AdviceTrial trial, int goal);
    }

    private final AdviceTrial unchanged;
    private final Instant now;
    private final SearchBudget budget;
    private final MemberChanges memberChanges;
    private final NewMembers newMembers;

    /**
     * By the index of a goal, why it still failed after a change that was enough for the role
     * itself: a database that it depends on fails.
     */
    private final Map<Integer, String> needs = new HashMap<>();

    private AdviceSearch(AdviceTrial unchanged, Instant now, SearchBudget budget) {
        this.unchanged = unchanged;
        this.now = now;
        this.budget = budget;
        AdvicePlaces places = new AdvicePlaces(unchanged.view(), now);
        this.memberChanges = new MemberChanges(places);
        this.newMembers = new NewMembers(places);
    }

    /**
     * Returns advice for each goal of a role that does not hold.
     *
     * @param now the current time
     * @param budget shared by all roles of one answer
     */
    static List<GoalAdvice> of(
            ClusterView view, PolicyMembers policy, int role, Instant now, SearchBudget budget) {
        AdviceSearch advice =
                new AdviceSearch(AdviceTrial.now(view, policy, role), now, budget.half());
        List<GoalAdvice> goals = new ArrayList<>();
        for (GoalReport goal : advice.unchanged.answers()) {
            if (goal.result() != Result.HOLD) {
                goals.add(advice.of(goal, goals));
            }
        }
        return goals;
    }

    /**
     * Returns the advice for one goal.
     *
     * @param before the advice for the role's earlier goals. A suggestion there that also mends
     *     this goal is reused
     */
    private GoalAdvice of(GoalReport goal, List<GoalAdvice> before) {
        List<Suggestion> found = new ArrayList<>();
        for (GoalAdvice other : before) {
            other.suggestions().stream()
                    .filter(one -> one.holds().contains(goal.index()))
                    .forEach(found::add);
        }
        boolean fails = goal.result() == Result.FAIL;
        if (fails && !found.isEmpty() && lacksCheapFix(found)) {
            // What a larger goal needs may be far too much for this one.
            Optional<AdviceTrial> cheaper =
                    cheapest(unchanged, goal.index()).filter(trial -> !isCostly(trial.steps()));
            cheaper.ifPresent(_ -> found.clear());
            add(found, goal.index(), cheaper);
        }
        Optional<Uncertainty> doubt = unchanged.groups().role().doubtOf(Result.HOLD);
        // If the role is uncertain, it never gets a yes. A change can then only turn a no into
        // unknown.
        boolean resultCanImprove = doubt.isEmpty() || fails;
        if (found.isEmpty() && resultCanImprove && budget.take()) {
            suggest(unchanged.goals().get(goal.index()), found);
        }
        List<Remark> notes = new ArrayList<>(goal.unknown());
        if (doubt.isPresent() && !found.isEmpty()) {
            notes.add(Remark.of("after that it is unknown: " + doubt.get().because()));
        }
        // A suggestion that gives up a guarantee, such as a smaller quorum, is no real fix.
        boolean unfixed = fails && found.stream().noneMatch(one -> one.givesUp().isEmpty());
        Optional<String> obstacle = unfixed ? whyNoFix(goal, found) : Optional.empty();
        obstacle.map(Remark::of).ifPresent(notes::add);
        if (found.isEmpty() && unfixed && obstacle.isEmpty()) {
            notes.add(Remark.of("no simple fix was found"));
        }
        return new GoalAdvice(goal.index(), goal.goal(), goal.result(), found, notes, obstacle);
    }

    /**
     * Returns what keeps a failing goal from being fixed, if that is known. If nothing was found,
     * this spends one step of the budget, to learn whether the search ran out of steps.
     */
    private Optional<String> whyNoFix(GoalReport goal, List<Suggestion> found) {
        Optional<String> obstacle =
                Optional.ofNullable(needs.get(goal.index()))
                        .or(() -> NodeConstraints.note(unchanged, goal.goal()));
        boolean ranOutOfSteps = found.isEmpty() && !budget.take();
        if (ranOutOfSteps) {
            obstacle =
                    obstacle.or(() ->
                            Optional.of(
                                    "the search for a fix reached its limit; holdfast advise -n NAMESPACE tries more changes"));
        }
        return obstacle.or(() -> CatchingUp.note(unchanged, goal.index()));
    }

    /** Whether each suggestion is costly or gives up a guarantee. */
    private static boolean lacksCheapFix(List<Suggestion> suggestions) {
        return suggestions.stream()
                .filter(one -> one.givesUp().isEmpty())
                .allMatch(one -> isCostly(one.steps()));
    }

    /** Whether some steps empty a member or add nodes. */
    private static boolean isCostly(List<AdviceStep> steps) {
        return empties(steps)
                || steps.stream()
                        .anyMatch(step -> step.action().kind() == Suggestion.Kind.AddNodes);
    }

    /** Tries each kind of change for a goal, and adds those that are enough to {@code found}. */
    private void suggest(GoalReport goal, List<Suggestion> found) {
        int index = goal.index();
        boolean fails = goal.result() == Result.FAIL;
        Optional<AdviceTrial> moved = fails ? cheapest(unchanged, index) : Optional.empty();
        // A corrected policy is no advice where its other changes are enough.
        PolicyChanges.corrections(unchanged, index)
                .forEach(option ->
                        add(
                                found,
                                index,
                                enoughOrMoved(unchanged.with(option), index)
                                        .filter(trial -> !hasAll(trial, moved))));
        if (fails) {
            // A node costs less than a member's data.
            add(
                    found,
                    index,
                    moved.filter(trial -> empties(trial.steps()))
                            .flatMap(_ ->
                                    withNewNode(index, List.of(memberChanges::includingCopies)))
                            .or(() -> moved));
            if (found.isEmpty() && goal.reported().isEmpty()) {
                add(
                        found,
                        index,
                        search(unchanged, index, (trial, _) -> PolicyChanges.moreStandbys(trial)));
            }
            // A new member is in no group of a report.
            if (found.isEmpty() && goal.reported().isEmpty()) {
                add(found, index, search(unchanged, index, newMembers::of));
            }
            if (found.isEmpty()) {
                add(
                        found,
                        index,
                        withNewNode(
                                index,
                                List.of(
                                        memberChanges::includingCopies,
                                        memberChanges::includingRebuilds,
                                        newMembers::of)));
            }
            if (found.isEmpty()) {
                add(found, index, unpinned(index));
            }
            add(
                    found,
                    index,
                    search(unchanged, index, (trial, _) -> PolicyChanges.lowerQuorum(trial)));
        }
        found.sort(Comparator.comparing(Suggestion::kind));
    }

    private static boolean hasAll(AdviceTrial trial, Optional<AdviceTrial> of) {
        return of.isPresent() && trial.steps().containsAll(of.get().steps());
    }

    /**
     * Returns a trial if its goal holds, and otherwise tries further changes of members on top of
     * it.
     */
    private Optional<AdviceTrial> enoughOrMoved(AdviceTrial trial, int goal) {
        return isEnough(trial, goal) ? Optional.of(trial) : cheapest(trial, goal);
    }

    /** Tries restarts, then further volume copies, then both, and last emptying a member. */
    private Optional<AdviceTrial> cheapest(AdviceTrial start, int goal) {
        return search(start, goal, memberChanges::cheap)
                .or(() ->
                        NewCopies.until(start, goal, budget).filter(trial -> isEnough(trial, goal)))
                .or(() -> search(start, goal, memberChanges::includingCopies))
                .or(() -> search(start, goal, memberChanges::includingRebuilds));
    }

    private static boolean empties(List<AdviceStep> steps) {
        return steps.stream().anyMatch(step -> step.action() == AdviceStep.Action.Rebuild);
    }

    /** Tries one more node. It helps only if a member then uses it, or can fail over to it. */
    private Optional<AdviceTrial> withNewNode(int goal, List<Changes> kinds) {
        Iterator<Option> nodes = NewNode.options(unchanged).iterator();
        while (budget.take() && nodes.hasNext()) {
            AdviceTrial larger = unchanged.with(nodes.next());
            if (unchanged.goals().get(goal).goal().afterFailover() && isEnough(larger, goal)) {
                return Optional.of(larger);
            }
            for (Changes kind : kinds) {
                Optional<AdviceTrial> used = search(larger, goal, kind).filter(NewNode::isUsed);
                if (used.isPresent()) {
                    return used;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Tries to remove a key from the members' nodeSelector or node affinity, and then to move them.
     */
    private Optional<AdviceTrial> unpinned(int goal) {
        return NodeConstraints.options(unchanged)
                .takeWhile(_ -> budget.take())
                .map(unchanged::with)
                .flatMap(trial -> enoughOrMoved(trial, goal).stream())
                .findFirst();
    }

    /**
     * Whether a trial makes a goal hold and keeps the role's other goals. If the goal still fails
     * because of a database that the role depends on, this is noted in {@link #needs}.
     */
    private boolean isEnough(AdviceTrial trial, int goal) {
        if (!trial.holds(goal) || !trial.keepsGoalsOf(unchanged)) {
            return false;
        }
        GoalReport answer = withNeeded(trial).get(goal);
        if (answer.result() == Result.FAIL) {
            needs.put(
                    goal, "no change of its members is enough: " + Wording.because(false, answer));
        }
        return answer.result() != Result.FAIL;
    }

    /** Judges the goals of a trial together with the databases that the role depends on. */
    private static List<GoalReport> withNeeded(AdviceTrial trial) {
        return Survival.goals(trial.view(), trial.policy(), trial.roleIndex());
    }

    /** Makes the change that helps most, again and again, until the goal holds. */
    private Optional<AdviceTrial> search(AdviceTrial start, int goal, Changes kind) {
        AdviceTrial trial = start;
        for (int i = 0; i < MAX_STEPS; i++) {
            @Nullable AdviceTrial best = null;
            Iterator<Option> options = kind.of(trial, goal).iterator();
            while (budget.take() && options.hasNext()) {
                Option option = options.next();
                AdviceTrial next = trial.with(option);
                if (isEnough(next, goal)) {
                    return Optional.of(next);
                }
                if (next.improves(best == null ? trial : best, goal)
                        || (best == null
                                && trial.judge(option.steps().getFirst(), now, Moves::gains))) {
                    best = next;
                }
            }
            if (best == null) {
                return Optional.empty();
            }
            trial = best;
        }
        return Optional.empty();
    }

    /** Adds the steps of a successful trial as a suggestion, with all goals that they mend. */
    private void add(List<Suggestion> found, int goal, Optional<AdviceTrial> made) {
        if (made.isEmpty()) {
            return;
        }
        AdviceTrial trial = made.get();
        List<Integer> holds = new ArrayList<>();
        List<GoalReport> answers = trial.answers();
        List<GoalReport> whole = withNeeded(trial);
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i).result() == Result.HOLD
                    && whole.get(i).result() != Result.FAIL
                    && !unchanged.holds(i)) {
                holds.add(i);
            }
        }
        int margin = answers.get(goal).margin().orElse(0);
        found.add(new Suggestion(withoutDetours(trial.steps()), holds, margin));
    }

    /** Drops the move of a member that a later step replaces anyway. */
    private static List<AdviceStep> withoutDetours(List<AdviceStep> steps) {
        List<AdviceStep> direct = new ArrayList<>();
        for (AdviceStep step : steps) {
            Optional<AdviceStep> detour =
                    direct.stream()
                            .filter(earlier ->
                                    step.action() == AdviceStep.Action.Rebuild
                                            && earlier.action() == AdviceStep.Action.Move
                                            && !earlier.from().isEmpty()
                                            && earlier.subject().equals(step.subject()))
                            .findFirst();
            detour.ifPresent(direct::remove);
            direct.add(
                    new AdviceStep(
                            step.action(),
                            step.subject(),
                            detour.orElse(step).from(),
                            step.to(),
                            step.note(),
                            step.command(),
                            step.onlyPrepares(),
                            step.caution()));
        }
        return direct;
    }
}
