package dev.holdfast.move;

import dev.holdfast.quorum.Shortfall;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How each goal stands in each replica group of one member. A move changes no other group, so a
 * series of moves that each {@link #isNearerThan gain} never comes back to where it began.
 */
record GoalStanding(List<OfGoal> goals) {

    /**
     * One goal of one group.
     *
     * @param margin with what is unknown at its worst
     * @param shortfall with what is unknown at its best
     * @param certain whether the arithmetic speaks for the database
     */
    record OfGoal(int margin, Shortfall shortfall, boolean certain) {
        boolean fails() {
            return certain && shortfall.missing() > 0;
        }

        /** A goal that holds is no worse for a smaller margin. */
        boolean isWorseThan(OfGoal other) {
            return margin < Math.min(0, other.margin)
                    || shortfall.missing() > other.shortfall.missing();
        }
    }

    /** Whether a goal fails for certain. */
    boolean fails() {
        return goals.stream().anyMatch(OfGoal::fails);
    }

    /** Whether no margin is smaller, not even that of a goal that holds. */
    boolean keepsMarginsOf(GoalStanding before) {
        return IntStream.range(0, goals.size())
                .allMatch(i -> goals.get(i).margin >= before.goals.get(i).margin);
    }

    /** Whether no goal is worse, not even by the finer measure of a failing one. */
    boolean isAsNearAs(GoalStanding before) {
        return IntStream.range(0, goals.size())
                .allMatch(i -> {
                    OfGoal is = goals.get(i);
                    OfGoal was = before.goals.get(i);
                    return !is.isWorseThan(was)
                            && !(was.fails() && is.shortfall.compareTo(was.shortfall) > 0);
                });
    }

    /**
     * Whether no goal is worse, and a failing one lacks fewer units. Where all lack as many, the
     * first whose {@link Shortfall} differs decides.
     */
    boolean isNearerThan(GoalStanding before) {
        boolean lacksFewer = false;
        int order = 0;
        for (int i = 0; i < goals.size(); i++) {
            OfGoal is = goals.get(i);
            OfGoal was = before.goals.get(i);
            if (is.isWorseThan(was)) {
                return false;
            }
            if (was.fails()) {
                lacksFewer |= is.shortfall.missing() < was.shortfall.missing();
                order = order == 0 ? is.shortfall.compareTo(was.shortfall) : order;
            }
        }
        return lacksFewer || order < 0;
    }
}
