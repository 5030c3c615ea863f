package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.status.Wording;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says what holds in a plan without objections. The clause follows "Yes" or "Probably".
 *
 * @param stop whether the plan scales a database to 0
 * @param untouched the policies that the question does not affect
 * @param outages the outages that policies allow, as clauses
 * @param uncovered the failures that the data without a policy survives
 * @param withData the workloads that have that data
 */
record YesClause(
        PlanScope scope,
        boolean stop,
        Set<String> untouched,
        List<String> outages,
        Set<String> uncovered,
        List<String> withData) {
    /** Returns the clause for a drain beside goals that do not hold already. */
    static String noWorse(List<Member> members) {
        return (members.stream().anyMatch(one -> one.change() == Move.NONE)
                        ? ""
                        : "every member has a node, and ")
                + "the drain makes no goal worse";
    }

    /** Returns the clause for a drain during which some pods do not run. */
    static String leavesDown(List<String> pods) {
        return "the drain is allowed, but %s %s down meanwhile"
                .formatted(Wording.names(pods), pods.size() == 1 ? "is" : "are");
    }

    /** Names lost domains for people, such as "zone a and node b1". */
    static String named(List<String> lose) {
        return String.join(" and ", lose).replace('=', ' ');
    }

    /**
     * Returns the clause, such as "every member has a node, and db/store survives the loss of any 1
     * zone".
     */
    String text(List<String> lose, List<Member> members, List<GoalChange> goals) {
        String who = scope.who() + (untouched.isEmpty() ? "" : " that is affected");
        if (stop) {
            return "the stop of %s is allowed. Its PVCs keep the data, and it is down until its members run again"
                    .formatted(who);
        }
        if (scope.isOnlyPlacement()) {
            return "every pod of %s has a node".formatted(who)
                    + (uncovered.isEmpty()
                            ? ". No policy says what it must survive"
                            : ", and the data%s survives the loss of %s"
                                    .formatted(
                                            withData.size() < scope.names().size()
                                                    ? " of " + Wording.names(withData)
                                                    : "",
                                            failures(uncovered)));
        }
        if (!outages.isEmpty()) {
            return "the loss of %s is tolerated, but %s"
                    .formatted(named(lose), String.join("; ", outages));
        }
        if (!lose.isEmpty()) {
            return who + " works without " + named(lose);
        }
        long placed = members.stream().filter(one -> one.change() != Move.GONE).count();
        Set<String> survived = new LinkedHashSet<>();
        goals.stream()
                .filter(goal -> goal.after().isPresent() && !untouched.contains(goal.policy()))
                .forEach(goal -> survived.add(goal.survived()));
        if (survived.isEmpty()) {
            return (placed == 0 || scope.takesNodes() ? "" : "every pod has a node, and ")
                    + "no database is affected";
        }
        boolean waits = members.stream().anyMatch(one -> one.change() == Move.NONE);
        return (placed == 0 || waits ? "" : "every member has a node, and ")
                + who
                + (scope.names().size() > 1 ? " survive" : " survives")
                + " the loss of "
                + failures(survived);
    }

    /**
     * Lists the failures that are survived. Those that need a failover are named together at the
     * end.
     */
    private static String failures(Set<String> survived) {
        String later = Wording.AFTER_FAILOVER;
        String atOnce =
                survived.stream()
                        .filter(each -> !each.endsWith(later) && !survived.contains(each + later))
                        .collect(Collectors.joining(" or "));
        String after =
                survived.stream()
                        .filter(each -> each.endsWith(later))
                        .map(each -> each.replace(later, ""))
                        .collect(Collectors.joining(" or "));
        return after.isEmpty()
                ? atOnce
                : (atOnce.isEmpty() ? "" : atOnce + ", and that of ") + after + later;
    }
}
