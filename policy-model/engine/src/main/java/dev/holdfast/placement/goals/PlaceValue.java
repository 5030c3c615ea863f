package dev.holdfast.placement.goals;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.quorum.Shortfall;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * How well a database would survive with a member on one node. A greater value is a better node.
 * The first difference in this list decides:
 *
 * <ol>
 *   <li>Members with the same rack label, as in Cassandra, can stay in one zone.
 *   <li>A goal, such as surviving the loss of a zone, holds rather than being unknown or failing.
 *   <li>A failing goal lacks fewer copies.
 *   <li>The members with the same rack label already are in this zone.
 *   <li>A failing goal has a smaller {@link Shortfall}.
 * </ol>
 *
 * @param split the members with the pod's rack label are in another zone, and cannot follow it
 * @param away all members with the pod's rack label are in another zone
 */
public record PlaceValue(boolean split, List<GoalValue> goals, boolean away)
        implements Comparable<PlaceValue> {
    /**
     * The result of one goal, such as "survive the loss of one zone".
     *
     * @param margin how many copies can be spared; negative if copies are missing, and 0 if unknown
     * @param shortfall a finer measure of a failing goal, only with {@code moveBack}. It keeps a
     *     moved member from returning to an equally bad node
     */
    public record GoalValue(Goal goal, Result result, int margin, Shortfall shortfall) {
        int rank() {
            return switch (result) {
                case HOLD -> 2;
                case UNKNOWN -> 1;
                case FAIL -> 0;
            };
        }

        int missing() {
            return Math.min(0, margin);
        }
    }

    @Override
    public int compareTo(PlaceValue other) {
        if (split != other.split) {
            return split ? -1 : 1;
        }
        int byGoals = compare(other, GoalValue::rank);
        int byMargin = byGoals == 0 ? compare(other, GoalValue::missing) : byGoals;
        int order = byMargin == 0 ? Boolean.compare(other.away, away) : byMargin;
        for (int i = 0; i < goals.size() && order == 0; i++) {
            order = other.goals.get(i).shortfall.compareTo(goals.get(i).shortfall);
        }
        return order;
    }

    private int compare(PlaceValue other, ToIntFunction<GoalValue> by) {
        int order = 0;
        for (int i = 0; i < goals.size() && order == 0; i++) {
            order = Integer.compare(by.applyAsInt(goals.get(i)), by.applyAsInt(other.goals.get(i)));
        }
        return order;
    }

    /** Whether all goals hold, and the rack is not split. */
    boolean keepsAll() {
        return !split && goals.stream().allMatch(goal -> goal.result == Result.HOLD);
    }

    /** Returns the first goal that holds here, and does not in another value of the same member. */
    public Optional<Goal> firstGoalLostIn(PlaceValue other) {
        return IntStream.range(0, goals.size())
                .filter(i ->
                        goals.get(i).result == Result.HOLD
                                && other.goals.get(i).result != Result.HOLD)
                .mapToObj(i -> goals.get(i).goal)
                .findFirst();
    }

    /** The least margin of all goals, in units. */
    public int leastMargin() {
        int least = goals.isEmpty() ? 0 : Integer.MAX_VALUE;
        for (GoalValue goal : goals) {
            least = Math.min(least, goal.margin);
        }
        return least;
    }

    /** Says what this node is better at than another, as words that follow the node's name. */
    public String advantageOver(PlaceValue worse) {
        if (worse.split && !split) {
            return "keeps the members of the rack together";
        }
        for (int i = 0; i < goals.size(); i++) {
            GoalValue here = goals.get(i);
            GoalValue there = worse.goals.get(i);
            if (here.rank() > there.rank()) {
                return (here.result == Result.HOLD
                                ? "is better: it lets the database survive the loss of "
                                : "is better for surviving the loss of ")
                        + here.goal.amounts();
            }
        }
        for (int i = 0; i < goals.size(); i++) {
            if (goals.get(i).missing() > worse.goals.get(i).missing()) {
                return "leaves more copies after the loss of " + goals.get(i).goal.amounts();
            }
        }
        return worse.away && !away
                ? "is where the other members of the rack are"
                : "improves a failing goal";
    }
}
