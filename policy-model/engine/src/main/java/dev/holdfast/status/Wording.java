package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** How goals stand, in words: the same for the status, the command line and the page. */
public final class Wording {
    private static final int NAMED = 5;
    private static final List<Operation> READ_AND_WRITE = List.of(Operation.Read, Operation.Write);

    /** Follows a failure that is survived only so. */
    public static final String AFTER_FAILOVER = ", after failover";

    private Wording() {}

    /** A result as tables have it: {@code yes}, {@code NO} or {@code unknown}. */
    public static String answer(Result result) {
        return switch (result) {
            case HOLD -> "yes";
            case FAIL -> "NO";
            case UNKNOWN -> "unknown";
        };
    }

    /** A goal as the policy has it, for example {@code lose 1 zone, after failover}. */
    public static String goal(Goal goal) {
        return goal.text() + after(goal);
    }

    /** What is to be survived, for example {@code any 1 zone, after failover}. */
    public static String failure(Goal goal) {
        return "any " + goal.amounts() + after(goal);
    }

    private static String after(Goal goal) {
        return goal.afterFailover() ? AFTER_FAILOVER : "";
    }

    /**
     * Why a goal holds or not, as a clause.
     *
     * @param chosen whether the database chooses who holds the data, so that a failure may strike
     *     only some of it
     */
    public static String because(boolean chosen, GoalReport goal) {
        return because(chosen, goal, " now");
    }

    /**
     * Says why a goal has its result, in a state that need not be the present one.
     *
     * @param atOnce ends the clause if the database does not work although nothing more has failed
     */
    public static String because(boolean chosen, GoalReport goal, String atOnce) {
        if (goal.needed().isPresent() && goal.result() != Result.UNKNOWN) {
            return because(goal.needed().get());
        }
        return switch (goal.result()) {
            case HOLD -> spare(goal.margin().orElse(0));
            case UNKNOWN -> String.join("; ", Remark.texts(goal.unknown()));
            case FAIL -> {
                if (!goal.reported().isEmpty()) {
                    yield byReport(goal, atOnce);
                }
                String group = goal.group().isEmpty() ? "" : " of group " + goal.group();
                yield fails(chosen ? "some data" : "the data" + group, goal, atOnce);
            }
        };
    }

    private static String because(Survival.Needed needed) {
        return needed.need().text()
                + (needed.report().result() == Result.HOLD
                        ? ", which is down until it starts elsewhere"
                        : ": " + because(false, needed.report()));
    }

    private static String spare(int margin) {
        return switch (margin) {
            case 0 -> "no further member may fail";
            default -> "with a margin of " + margin;
        };
    }

    /**
     * One line about a whole policy: about the first goal with the worst result, or about all goals
     * when all hold.
     */
    public static String why(List<RoleReport> roles, Result worst) {
        if (worst == Result.HOLD) {
            return survives(roles);
        }
        for (RoleReport role : roles) {
            for (GoalReport goal : role.goals()) {
                if (goal.result() == worst) {
                    return (roles.size() == 1 ? "" : role.name() + ": ")
                            + doubtOfNow(role, goal)
                            + whyNot(goal);
                }
            }
        }
        return "";
    }

    /** A failure that would break a goal must not hide that the database may be down without it. */
    private static String doubtOfNow(RoleReport role, GoalReport goal) {
        return role.exposure().write() == Result.UNKNOWN
                        && !goal.breakingFailure().orElse(List.of()).isEmpty()
                ? "it is unknown whether data can be written now; "
                : "";
    }

    private static String whyNot(GoalReport goal) {
        if (goal.result() == Result.UNKNOWN) {
            return goal.unknown().getFirst().labelled();
        }
        if (goal.needed().isPresent()) {
            return because(goal.needed().get());
        }
        return goal.reported().isEmpty()
                ? fails(
                        goal.group().isEmpty() ? "data" : "the data of group " + goal.group(),
                        goal,
                        " now")
                : byReport(goal, " now");
    }

    private static String byReport(GoalReport goal, String atOnce) {
        return fails("data", goal, atOnce) + ": " + String.join("; ", goal.reported());
    }

    private static String survives(List<RoleReport> roles) {
        if (roles.stream().map(Wording::survives).distinct().count() == 1) {
            return survives(roles.getFirst());
        }
        return roles.stream()
                .map(role -> role.name() + " " + survives(role))
                .collect(Collectors.joining("; "));
    }

    private static String survives(RoleReport role) {
        return role.goals().stream()
                .map(goal -> survived(goal.goal()))
                .distinct()
                .collect(Collectors.joining(", or ", "survives the loss of ", ""));
    }

    /** It stands in a list, so it has no comma. */
    private static String survived(Goal goal) {
        String failure = "any " + goal.amounts() + (goal.afterFailover() ? " after failover" : "");
        if (goal.keep().containsAll(READ_AND_WRITE)) {
            return failure;
        }
        return goal.keep().stream()
                .map(Operation::name)
                .collect(Collectors.joining(", ", failure + " (keeps ", ")"));
    }

    /**
     * @param data the subject, for example {@code some data}
     */
    private static String fails(String data, GoalReport goal, String atOnce) {
        List<DomainValue> failure = goal.breakingFailure().orElse(List.of());
        String effect = data + " " + lost(goal.lost());
        if (failure.isEmpty()) {
            return effect + atOnce;
        }
        String lost = failure.stream().map(DomainValue::text).collect(Collectors.joining(" and "));
        if (goal.outage().isEmpty()) {
            return "without " + lost + ", " + effect;
        }
        boolean justStops = goal.group().isEmpty() && isOnlyReadAndWrite(goal.lost());
        return onTopOf(goal.outage().get(), lost) + (justStops ? "" : ": then " + effect);
    }

    private static boolean isOnlyReadAndWrite(List<Operation> lost) {
        return lost.containsAll(READ_AND_WRITE) && READ_AND_WRITE.containsAll(lost);
    }

    private static String onTopOf(CurrentOutage outage, String lost) {
        return "%s %s down; %swould not survive the loss of %s too"
                .formatted(
                        names(outage.down().stream().map(DomainValue::text).toList()),
                        outage.down().size() == 1 ? "is" : "are",
                        outage.works() ? "works now, but " : "",
                        lost);
    }

    /** What does not work, as the end of a clause about data: {@code cannot be written}. */
    public static String lost(List<Operation> lost) {
        if (lost.contains(Operation.Data)) {
            return "is lost";
        }
        List<String> parts = new ArrayList<>();
        if (lost.containsAll(READ_AND_WRITE)) {
            parts.add("cannot be read or written");
        } else if (lost.contains(Operation.Read)) {
            parts.add("cannot be read with all acknowledged writes");
        } else if (lost.contains(Operation.Write)) {
            parts.add("cannot be written");
        }
        if (lost.contains(Operation.Acked)) {
            parts.add("may lack acknowledged writes");
        }
        return String.join(" and ", parts);
    }

    /**
     * What is assumed about the claims of former members, as a clause; empty without such claims.
     */
    public static Optional<String> formerMembers(List<String> claims) {
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the members that a scale-down removed have left the database, although their PVCs are still there: "
                                + names(claims));
    }

    /** The first few names, and how many more there are. */
    public static String names(Collection<String> names) {
        String first = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        return names.size() > NAMED ? first + " and " + (names.size() - NAMED) + " more" : first;
    }

    /** A number with its noun: {@code 1 member}, {@code 2 members}. */
    public static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
