package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/** What Holdfast says about a policy: {@code status}. */
@Doc("Whether the database currently tolerates the failures that its policy names (its goals).")
public record PolicyStatus(
        @Doc("The generation of the spec that this status describes.") @Schema.Default("0")
                long observedGeneration,
        @Doc(
                        "When Holdfast last evaluated the policy, RFC 3339. At most a few minutes"
                                + " ago while Holdfast runs.")
                @Schema.Size(max = 64)
                Optional<String> checkedAt,
        @Doc("The worst current result among all goals. `hold` means that every goal is met.")
                Optional<Result> state,
        @Doc("Whether all goals are met, for display: `yes`, `NO` or `unknown`.")
                @Schema.Size(max = 32)
                Optional<String> safe,
        @Doc("For display: what the data survives, or a failure that it would not survive.")
                Optional<String> why,
        @Doc("Existing and expected members, for display: `6/6`.") @Schema.Size(max = 32)
                Optional<String> members,
        @Doc("Ready and expected members, for display: `4/6`.") @Schema.Size(max = 32)
                Optional<String> ready,
        @Doc("The roles, in the order of the spec.") @Schema.Size(max = 16) @Schema.MapKey("name")
                List<RoleStatus> roles,
        @Doc("Standard Kubernetes conditions.") @Schema.Size(max = 32) @Schema.MapKey("type")
                List<Condition> conditions,
        @Doc(
                        "Members that a scale-up added and that were never Ready. They have no"
                                + " data yet, so Holdfast does not count them. The list may be"
                                + " incomplete.")
                @Schema.Size(max = NewMember.MOST)
                @Schema.MapKey("name")
                List<NewMember> newMembers,
        @Doc(
                        "The moves that `spec.moveBack` has made. The condition `MovingBack` says what comes next.")
                Optional<MoveBackStatus> moveBack) {
    public PolicyStatus {
        newMembers = List.copyOf(newMembers);
        roles = List.copyOf(roles);
        conditions = List.copyOf(conditions);
    }

    /** The same, judged at another time. */
    public PolicyStatus checkedAt(Optional<String> time) {
        return new PolicyStatus(
                observedGeneration,
                time,
                state,
                safe,
                why,
                members,
                ready,
                roles,
                conditions,
                newMembers,
                moveBack);
    }

    /** The same with other conditions and moves. */
    public PolicyStatus with(List<Condition> others, Optional<MoveBackStatus> moves) {
        return new PolicyStatus(
                observedGeneration,
                checkedAt,
                state,
                safe,
                why,
                members,
                ready,
                roles,
                others,
                newMembers,
                moves);
    }

    /** A member that a scale-up added. */
    @Doc(
            "A member (database pod) that a scale-up added and that was never Ready. It has no"
                    + " data yet, so it does not count as failed.")
    public record NewMember(
            @Doc("The name of its pod.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String name,
            @Doc("The uid of its first pod, once that pod exists.") @Schema.Size(max = 64)
                    Optional<String> uid) {
        /** A status lists so many at most. */
        public static final int MOST = 256;
    }

    /** Whether a goal holds, spelt as everywhere in Holdfast's answers. */
    @Doc("Whether a goal is met. `unknown` means that a deciding fact is missing.")
    public enum Result {
        HOLD("hold"),
        FAIL("fail"),
        UNKNOWN("unknown");

        private final String word;

        Result(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }

        /** The one of two that says less for the data: a failure, then what is unknown. */
        public static Result worse(Result one, Result other) {
            if (one == FAIL || other == FAIL) {
                return FAIL;
            }
            return one == UNKNOWN || other == UNKNOWN ? UNKNOWN : HOLD;
        }
    }

    /** One role. */
    @Doc("The current results for one entry of `spec.roles`.")
    public record RoleStatus(
            @Doc("The role's name.") @Schema.Required @Schema.Size(min = 1, max = 63) String name,
            @Doc("How many members have this role.") @Schema.Default("0") int matched,
            @Doc("How many members the role should have, if known.") Optional<Integer> expected,
            @Doc("How many members are Ready, on a Ready node, and not terminating.")
                    Optional<Integer> ready,
            @Doc("The result for each entry of `survive`.")
                    @Schema.Size(max = 16)
                    @Schema.MapKey("index")
                    List<GoalStatus> goals,
            @Doc("How much of the data is available now.") Optional<Exposure> exposure,
            @Doc(
                            "Missing facts that make a result unknown, for example `node n1 has no label topology.kubernetes.io/zone`.")
                    @Schema.Each("One unknown input.")
                    @Schema.Size(max = 64)
                    List<String> unknown,
            @Doc(
                            "`Reported` if fresh DataReports describe all replica groups."
                                    + " `Declared` if some groups come from the policy.")
                    Optional<Evidence> evidence,
            @Doc("The DataReports about the role's members. Reports that are not fresh come first.")
                    @Schema.Size(max = ReportStatus.MOST)
                    @Schema.MapKey("name")
                    List<ReportStatus> reports) {
        public RoleStatus {
            reports = List.copyOf(reports);
            goals = List.copyOf(goals);
            unknown = List.copyOf(unknown);
        }
    }

    /** What the replica groups of a role were taken from. */
    @Doc(
            "`Reported` if fresh DataReports describe all replica groups. `Declared` if some"
                    + " groups come from the policy.")
    public enum Evidence {
        Declared,
        Reported
    }

    /** One report about members of a role. */
    @Doc("The state of one DataReport, in which the database describes its own replication.")
    public record ReportStatus(
            @Doc("The report's name.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String name,
            @Doc(
                            "The report's `observedAt` as of `checkedAt`. Renewing the report does"
                                    + " not by itself update this field.")
                    @Schema.Size(max = 64)
                    Optional<String> observedAt,
            @Doc(
                            "Why the report cannot confirm that the data is safe. Absent while the"
                                    + " report is fresh.")
                    Optional<String> fault,
            @Doc("What the database does not reveal.")
                    @Schema.Each("One fact.")
                    @Schema.Size(max = 8)
                    List<String> unseen) {
        /** A role lists so many at most. */
        public static final int MOST = 16;

        public ReportStatus {
            unseen = List.copyOf(unseen);
        }
    }

    /** One goal. */
    @Doc("Whether the database tolerates the failure in one entry of `survive`.")
    public record GoalStatus(
            @Doc("The goal's position in the role's `survive`.") @Schema.Required int index,
            @Doc("The current result. Members that are already down count as failed.")
                    Optional<Judgement> now) {}

    /** What the arithmetic says of one goal. */
    @Doc(
            "Whether the database tolerates the goal's failure now, in addition to whatever is"
                    + " already down.")
    public record Judgement(
            @Doc(
                            "`hold`: the goal is met. `fail`: it is not. `unknown`: a deciding"
                                    + " fact is missing.")
                    @Schema.Required
                    Result result,
            @Doc(
                            "The units (usually members) left after the worst failure, minus the"
                                    + " units needed. Negative if too few are left.")
                    Optional<Integer> margin,
            @Doc(
                            "A smallest failure that violates the goal, for example `zone/a`."
                                    + " Empty if the goal is violated without any further failure.")
                    @Schema.Each("A value of a domain, `domain/value`.")
                    @Schema.Size(max = 64)
                    List<String> breakingFailure,
            @Doc("The entries of the goal's `keep` that `breakingFailure` violates.")
                    @Schema.Size(max = 4)
                    List<Goal.Operation> lost,
            @Doc(
                            "Why the goal fails, according to a DataReport. Only if a reported"
                                    + " replica group fails.")
                    @Schema.Each("One fact, for example `pay-1 is 53 MB behind`.")
                    @Schema.Size(max = 8)
                    List<String> reported) {
        public Judgement {
            reported = List.copyOf(reported);
            breakingFailure = List.copyOf(breakingFailure);
            lost = List.copyOf(lost);
        }
    }

    /** How exposed the data is right now. */
    @Doc(
            "How much of the data is available now, and how close it is to an outage. A replica"
                    + " group is a set of members that store the same data.")
    public record Exposure(
            @Doc("Percentage of replica groups without a quorum.") @Schema.Default("0") int failing,
            @Doc("Percentage of replica groups in which no further member may fail.")
                    @Schema.Default("0")
                    int tight,
            @Doc("Percentage of replica groups with more than their quorum.") @Schema.Default("0")
                    int safe,
            @Doc("Percentage of replica groups whose state is unknown.") @Schema.Default("0")
                    int unknown,
            @Doc("Whether all data can be read now. Absent while the role has no member.")
                    Optional<Result> read,
            @Doc("Whether all data can be written now. Absent while the role has no member.")
                    Optional<Result> write,
            @Doc("The fewest node failures that would stop reads.")
                    Optional<Integer> nodesToLoseRead,
            @Doc("The fewest node failures that would stop writes.")
                    Optional<Integer> nodesToLoseWrite,
            @Doc("The fewest node failures that would lose data.")
                    Optional<Integer> nodesToLoseData) {}

    /** A condition (meta/v1 Condition). */
    @Doc("A standard Kubernetes condition (meta/v1 Condition).")
    public record Condition(
            @Doc("What the condition is about, for example `GroupLargerThanFactor`.")
                    @Schema.Required
                    @Schema.Size(min = 1, max = 316)
                    String type,
            @Doc("Whether the condition applies.") @Schema.Required Status status,
            @Doc("The generation of the spec that it describes.") Optional<Long> observedGeneration,
            @Doc("When the status last changed, RFC 3339.")
                    @Schema.Required
                    @Schema.Size(min = 1, max = 64)
                    String lastTransitionTime,
            @Doc("Why, in one CamelCase word.") @Schema.Required @Schema.Size(min = 1, max = 1024)
                    String reason,
            @Doc("Why, in a sentence.") @Schema.Required @Schema.Size(max = 32768) String message) {
        /** Whether a condition is so. */
        @Doc("Whether the condition applies.")
        public enum Status {
            True,
            False,
            Unknown
        }
    }
}
