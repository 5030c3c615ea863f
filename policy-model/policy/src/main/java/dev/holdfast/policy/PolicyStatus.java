package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/** What Holdfast says about a policy: {@code status}. */
@Doc("What Holdfast found: whether the data survives, and what it does not know.")
public record PolicyStatus(
        @Doc("The generation of the spec that this status describes.") @Schema.Default("0")
                long observedGeneration,
        @Doc(
                        "When the state was last judged, RFC 3339. While Holdfast runs this is a few minutes ago at most.")
                @Schema.Size(max = 64)
                Optional<String> checkedAt,
        @Doc("The worst result of all goals of all roles, as of now.") Optional<Result> state,
        @Doc("Whether all goals hold now, for people: `yes`, `NO` or `unknown`.")
                @Schema.Size(max = 32)
                Optional<String> safe,
        @Doc("Why, for people: what the data survives, or the failure that it does not survive.")
                Optional<String> why,
        @Doc("How many members there are, of how many expected, for people: `6/6`.")
                @Schema.Size(max = 32)
                Optional<String> members,
        @Doc("How many members are ready, of how many expected, for people: `4/6`.")
                @Schema.Size(max = 32)
                Optional<String> ready,
        @Doc("The roles, in the order of the spec.") @Schema.Size(max = 16) @Schema.MapKey("name")
                List<RoleStatus> roles,
        @Doc("Conditions in the Kubernetes form.") @Schema.Size(max = 32) @Schema.MapKey("type")
                List<Condition> conditions,
        @Doc(
                        "Members that a scale-up added and that were never Ready. They hold no data, and do not count yet. A member that is not listed may be new all the same.")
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
    @Doc("A member that a scale-up added.")
    public record NewMember(
            @Doc("The name of its pod.") @Schema.Required @Schema.Size(min = 1, max = 253)
                    String name,
            @Doc("The uid of its first pod. Absent until there is one.") @Schema.Size(max = 64)
                    Optional<String> uid) {
        /** A status lists so many at most. */
        public static final int MOST = 256;
    }

    /** Whether a goal holds, spelt as everywhere in Holdfast's answers. */
    @Doc("Whether a goal holds. Unknown when something that decides it is not known.")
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
    @Doc("What is known of one role.")
    public record RoleStatus(
            @Doc("The role's name.") @Schema.Required @Schema.Size(min = 1, max = 63) String name,
            @Doc("Members that match the role.") @Schema.Default("0") int matched,
            @Doc("Members that there should be, where it is known.") Optional<Integer> expected,
            @Doc("Members that are Ready, on a node that is Ready, and not terminating.")
                    Optional<Integer> ready,
            @Doc("The goals, by their position in `survive`.")
                    @Schema.Size(max = 16)
                    @Schema.MapKey("index")
                    List<GoalStatus> goals,
            @Doc("How exposed the data is with no further failure.") Optional<Exposure> exposure,
            @Doc("Inputs that are unknown and keep an answer open, for example `node/n1: no zone`.")
                    @Schema.Each("One unknown input.")
                    @Schema.Size(max = 64)
                    List<String> unknown,
            @Doc("What the replica groups were taken from.") Optional<Evidence> evidence,
            @Doc("The DataReports that name a member; those that are not fresh first.")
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
    @Doc("`Reported` if fresh reports tell all groups. `Declared` if some rest on the policy.")
    public enum Evidence {
        Declared,
        Reported
    }

    /** One report about members of a role. */
    @Doc("One DataReport.")
    public record ReportStatus(
            @Doc("Its name.") @Schema.Required @Schema.Size(min = 1, max = 253) String name,
            @Doc(
                            "Its `observedAt` at the time of `checkedAt`. A renewal alone is not written here.")
                    @Schema.Size(max = 64)
                    Optional<String> observedAt,
            @Doc("Why it gives no yes. Absent while it is fresh.") Optional<String> fault,
            @Doc("What the database does not reveal.")
                    @Schema.Each("One such thing.")
                    @Schema.Size(max = 8)
                    List<String> unseen) {
        /** A role lists so many at most. */
        public static final int MOST = 16;

        public ReportStatus {
            unseen = List.copyOf(unseen);
        }
    }

    /** One goal. */
    @Doc("Whether one goal holds.")
    public record GoalStatus(
            @Doc("The goal's position in the role's `survive`.") @Schema.Required int index,
            @Doc("With what is down now counted as failed.") Optional<Judgement> now) {}

    /** What the arithmetic says of one goal. */
    @Doc("The result, how far it is from failing, and a failure that shows it.")
    public record Judgement(
            @Doc("Whether it holds.") @Schema.Required Result result,
            @Doc("Units to spare under the worst failure; negative when some are missing.")
                    Optional<Integer> margin,
            @Doc(
                            "A smallest failure under which the goal is lost, for example `zone/a`; empty when the goal is lost already.")
                    @Schema.Each("A value of a domain, `domain/value`.")
                    @Schema.Size(max = 64)
                    List<String> breakingFailure,
            @Doc("Which of the goal's `keep` that failure loses.") @Schema.Size(max = 4)
                    List<Goal.Operation> lost,
            @Doc("Why it fails, in the database's words. Only if a group of a report fails.")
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
    @Doc("How exposed the data is with no further failure.")
    public record Exposure(
            @Doc("Percentage of the replica groups that are below what they need.")
                    @Schema.Default("0")
                    int failing,
            @Doc("Percentage of the replica groups with nothing to spare.") @Schema.Default("0")
                    int tight,
            @Doc("Percentage of the replica groups with units to spare.") @Schema.Default("0")
                    int safe,
            @Doc("Percentage of the replica groups of which that is unknown.") @Schema.Default("0")
                    int unknown,
            @Doc("Whether all data can be read now. Absent while the role has no member.")
                    Optional<Result> read,
            @Doc("Whether all data can be written now. Absent while the role has no member.")
                    Optional<Result> write,
            @Doc("The least number of nodes whose loss loses reads.")
                    Optional<Integer> nodesToLoseRead,
            @Doc("The least number of nodes whose loss loses writes.")
                    Optional<Integer> nodesToLoseWrite,
            @Doc("The least number of nodes whose loss loses data.")
                    Optional<Integer> nodesToLoseData) {}

    /** A condition (meta/v1 Condition). */
    @Doc("One condition (meta/v1 Condition).")
    public record Condition(
            @Doc("What the condition is about, for example `GroupLargerThanFactor`.")
                    @Schema.Required
                    @Schema.Size(min = 1, max = 316)
                    String type,
            @Doc("Whether it is so.") @Schema.Required Status status,
            @Doc("The generation of the spec that it describes.") Optional<Long> observedGeneration,
            @Doc("When the status last changed, RFC 3339.")
                    @Schema.Required
                    @Schema.Size(min = 1, max = 64)
                    String lastTransitionTime,
            @Doc("Why, in one CamelCase word.") @Schema.Required @Schema.Size(min = 1, max = 1024)
                    String reason,
            @Doc("Why, in a sentence.") @Schema.Required @Schema.Size(max = 32768) String message) {
        /** Whether a condition is so. */
        @Doc("Whether a condition is so.")
        public enum Status {
            True,
            False,
            Unknown
        }
    }
}
