package dev.holdfast.status;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.DatabaseNeed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What is left of a database, now or after a failure.
 *
 * @param result whether what the policy asks for is kept
 * @param lost what does not work; may hold something although the policy is kept, where it asks for
 *     less, or lets members restart first
 * @param partly whether it may be only some of the data
 * @param failover whether all of it works again once members have restarted elsewhere
 * @param unknown what is unknown; empty unless that decides
 * @param need the database that it needs, where that decides
 * @param reported why something is lost, in the database's words; empty unless a report says it
 */
public record DatabaseHealth(
        Result result,
        List<Operation> lost,
        boolean partly,
        boolean failover,
        List<String> unknown,
        Optional<DatabaseNeed> need,
        List<String> reported) {
    /** Everything works. */
    public static final DatabaseHealth WORKS =
            new DatabaseHealth(Result.HOLD, List.of(), false, false, List.of());

    /** What people ask for, the worst to lose at the end. */
    private static final List<Operation> BY_HARM =
            List.of(Operation.Acked, Operation.Write, Operation.Read, Operation.Data);

    public DatabaseHealth {
        lost = List.copyOf(lost);
        unknown = List.copyOf(unknown);
    }

    /** What is left of a database by itself. */
    public DatabaseHealth(
            Result result,
            List<Operation> lost,
            boolean partly,
            boolean failover,
            List<String> unknown) {
        this(result, lost, partly, failover, unknown, Optional.empty(), List.of());
    }

    /**
     * What is left of one role.
     *
     * @param now whether it can be read and written with nothing restarted
     * @param goal whether what the policy asks for is kept
     */
    static DatabaseHealth of(GoalReport now, GoalReport goal, boolean partly) {
        return switch (goal.result()) {
            case HOLD ->
                    switch (now.result()) {
                        case HOLD -> WORKS;
                        case FAIL ->
                                new DatabaseHealth(
                                        Result.HOLD,
                                        now.lost(),
                                        partly,
                                        goal.goal().afterFailover(),
                                        List.of(),
                                        now.needed().map(Survival.Needed::need),
                                        now.reported());
                        // The policy may ask for less than the table says of "works".
                        case UNKNOWN -> unknown(Remark.texts(now.unknown()));
                    };
            case FAIL ->
                    new DatabaseHealth(
                            Result.FAIL,
                            goal.lost(),
                            partly,
                            false,
                            List.of(),
                            goal.needed().map(Survival.Needed::need),
                            goal.reported());
            case UNKNOWN -> unknown(Remark.texts(goal.unknown()));
        };
    }

    /** Nothing is known, for these causes. */
    public static DatabaseHealth unknown(List<String> causes) {
        return new DatabaseHealth(Result.UNKNOWN, List.of(), false, false, causes);
    }

    /** Both together: a database works only if all of its roles do. */
    public DatabaseHealth and(DatabaseHealth other) {
        if (weight() != other.weight()) {
            return weight() > other.weight() ? this : other;
        }
        TreeSet<Operation> both = new TreeSet<>(lost);
        both.addAll(other.lost);
        TreeSet<String> causes = new TreeSet<>(unknown);
        causes.addAll(other.unknown);
        return new DatabaseHealth(
                result,
                List.copyOf(both),
                partly && other.partly,
                failover && other.failover,
                List.copyOf(causes),
                need,
                reported.isEmpty() ? other.reported : reported);
    }

    /** How bad it is; more is worse. */
    public int weight() {
        return switch (result) {
            case HOLD -> lost.isEmpty() ? 0 : 1;
            case UNKNOWN -> 2;
            case FAIL -> 3 + worst().map(BY_HARM::indexOf).orElse(0);
        };
    }

    private Optional<Operation> worst() {
        return lost.stream().max(Comparator.comparingInt(BY_HARM::indexOf));
    }

    /** Whether reads go on in spite of what is lost. */
    public boolean keepsReads() {
        return !lost.contains(Operation.Read) && !lost.contains(Operation.Data);
    }

    /** One or two words for a table. */
    public String word() {
        if (result == Result.UNKNOWN) {
            return "unknown";
        }
        if (lost.isEmpty()) {
            return "works";
        }
        if (failover) {
            return "fails over";
        }
        return switch (worst().orElseThrow()) {
            case Acked -> "may lose writes";
            case Write -> partly ? "partly read-only" : "read-only";
            case Read -> partly ? "partly down" : "down";
            case Data -> partly ? "some data lost" : "data lost";
        };
    }

    /** A sentence without its end: {@code some data cannot be written}. */
    public String text() {
        if (result == Result.UNKNOWN) {
            return "it is unknown whether it works: " + String.join("; ", unknown);
        }
        if (lost.isEmpty()) {
            return "all data can be read and written";
        }
        String what =
                need.map(it -> it.text() + ", where ").orElse("")
                        + (partly ? "some data " : "the data ")
                        + Wording.lost(lost);
        return failover
                ? what + " until its members have restarted elsewhere"
                : result == Result.HOLD ? what + ", which the policy allows" : what + cause();
    }

    /** What a report says about it, as the end of a sentence; nothing without one. */
    public String cause() {
        return reported.isEmpty() ? "" : ": " + String.join("; ", reported);
    }
}
