package dev.holdfast.policy;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One simultaneous failure that must be survived, and what must be kept through it. */
@Doc("A goal: a failure that the database must tolerate, and what must still work afterwards.")
public record Goal(
        @Doc(
                        "What fails at the same time. `{zone: 1, node: 1}` means any one zone plus"
                                + " any one other node.")
                @Schema.Required
                @Schema.Each("How many values of this domain fail.")
                @Schema.Size(min = 1, max = 4)
                @Schema.Range(min = 1, max = 16)
                Map<String, Integer> lose,
        @Doc(
                        "What must survive the failure. `Read`, `Write`: all data can be read, or"
                                + " written. `Data`: all data still exists. `Acked`: no"
                                + " acknowledged write is lost. Default `[Read, Write]`.")
                @Schema.Size(max = 4)
                @Schema.Distinct
                List<Operation> keep,
        @Doc(
                        "`Now` counts only the members that are still up after the failure."
                                + " `Failover` also counts members that could restart elsewhere"
                                + " with their volumes. Default `Now`, or `Failover` if"
                                + " `replication.factor` is 1.")
                Optional<After> after,
        @Doc(
                        "`true` accepts the policy even if no placement can meet this goal."
                                + " Holdfast still checks and reports the goal.")
                Optional<Boolean> mayFail) {

    public Goal {
        lose = Collections.unmodifiableMap(new LinkedHashMap<>(lose));
        keep = keep.isEmpty() ? List.of(Operation.Read, Operation.Write) : List.copyOf(keep);
    }

    /** A goal that some placement must hold. */
    public Goal(Map<String, Integer> lose, List<Operation> keep, Optional<After> after) {
        this(lose, keep, after, Optional.empty());
    }

    /** Whether the policy is wrong if no placement can hold this goal. */
    public boolean mustBePossible() {
        return !mayFail.orElse(false);
    }

    /** The default goal: the loss of one node. */
    public static Goal oneNode() {
        return new Goal(Map.of(Domain.NODE_NAME, 1), List.of(), Optional.empty());
    }

    /** This goal with {@code after} filled in. */
    public Goal withDefaultsFor(int factor) {
        return after.isPresent()
                ? this
                : new Goal(
                        lose, keep, Optional.of(factor == 1 ? After.Failover : After.Now), mayFail);
    }

    /** This goal with every member where it is now. */
    public Goal withoutFailover() {
        return new Goal(lose, keep, Optional.of(After.Now), mayFail);
    }

    /** For people, for example {@code lose 1 zone and 1 node}. */
    public String text() {
        return "lose " + amounts();
    }

    /** What is lost, for example {@code 1 zone and 2 nodes}. */
    public String amounts() {
        return lose.entrySet().stream()
                .map(one -> one.getValue() + " " + one.getKey() + (one.getValue() == 1 ? "" : "s"))
                .collect(Collectors.joining(" and "));
    }

    /** Whether members may restart elsewhere before it is judged. */
    public boolean afterFailover() {
        return after.orElse(After.Now) == After.Failover;
    }

    /** What must be kept. */
    @Doc("What must survive the failure.")
    public enum Operation {
        Read,
        Write,
        Data,
        Acked
    }

    /** When it is judged. */
    @Doc("Whether the goal is checked before or after a failover.")
    public enum After {
        Now,
        Failover
    }
}
