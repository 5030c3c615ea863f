package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition.Status;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.status.NoPods;
import dev.holdfast.status.StoppedDatabase;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a database works now, as the reason of its policy's condition {@value #CONDITION}. The
 * condition {@code Safe} is False both for a database that is at risk and for one that has stopped.
 */
public enum Availability {
    Serving(Status.True, "all data can be read and written"),
    Stopped(Status.False, "some data cannot be read or written"),
    Starting(Status.False, "the database has not served yet"),
    ScaledToZero(Status.False, "no member has a pod, and none is wanted"),
    /** The database was deleted, or the policy came before it. */
    NoMembers(Status.False, "the selector matches no pod and no StatefulSet"),
    NotKnown(Status.Unknown, "it is not known whether all data can be read and written");

    /** The type of the condition. */
    public static final String CONDITION = "Available";

    /**
     * A member that has served before is expected back within this time after a scale-up from zero.
     */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    private final Status status;
    private final String message;

    Availability(Status status, String message) {
        this.status = status;
        this.message = message;
    }

    /** Returns what a status says; empty if it lacks the condition. */
    public static Optional<Availability> in(PolicyStatus status) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(CONDITION))
                .flatMap(condition ->
                        Stream.of(values()).filter(one -> one.name().equals(condition.reason())))
                .findFirst();
    }

    /**
     * Judges a policy whose roles were just assessed.
     *
     * @param before the status that stands in the cluster, which tells whether the database has
     *     served
     */
    static Availability of(
            ClusterView view,
            PolicyMembers policy,
            List<RoleReport> roles,
            Optional<PolicyStatus> before) {
        if (NoPods.isTrueOf(view, policy) || StoppedDatabase.isDeleted(view, policy)) {
            return NoMembers;
        }
        if (StoppedDatabase.of(view, policy).isPresent()) {
            return ScaledToZero;
        }
        Result result =
                roles.stream()
                        .filter(role -> role.members() + role.missing().size() > 0)
                        .flatMap(role -> Stream.of(role.exposure().read(), role.exposure().write()))
                        .reduce(Result::worse)
                        .orElse(Result.UNKNOWN);
        boolean served =
                before.flatMap(Availability::in)
                        .filter(last -> last == Serving || last == Stopped)
                        .isPresent();
        return switch (result) {
            case HOLD -> Serving;
            case UNKNOWN -> NotKnown;
            case FAIL ->
                    !served && policy.members().stream().allMatch(pod -> isStarting(view, pod))
                            ? Starting
                            : Stopped;
        };
    }

    private static boolean isStarting(ClusterView view, PodState pod) {
        return pod.created() > view.time().minus(LONGEST_START).getEpochSecond()
                || MemberHistory.of(view, pod.namespace(), pod.name()).neverServed();
    }

    void addTo(Conditions conditions) {
        conditions.add(CONDITION, status, name(), message);
    }
}
