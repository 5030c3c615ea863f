package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Remark;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Says why {@link ScaleDown} does not let a StatefulSet get fewer replicas, and what to do instead.
 * Nothing here changes the verdict.
 */
final class ScaleDownAdvice {
    /** Limits the other StatefulSets that are tried for the advice. */
    private static final int MOST_OTHERS = 10;

    static final Remedy KEEP_REPLICAS =
            new PolicyRemedy.Edit(
                    "keep the replicas; for a smaller database, first lower the policy's goals, its replication.factor, and its quorum if that is a number");

    private ScaleDownAdvice() {}

    static String staysDown(String warning) {
        return warning + ", which it never will";
    }

    static String stopsWorking(String role, int members) {
        return "%s could not be read or written with only %s left"
                .formatted(role, Wording.count(members, "member"));
    }

    static String goalFails(String role, GoalReport goal, int members) {
        return "%s would not survive `%s` with %s"
                .formatted(role, goal.goal().text(), Wording.count(members, "member"));
    }

    static String goalUnknown(String role, GoalReport goal, int members) {
        return "whether %s would survive `%s` with %s is unknown: %s"
                .formatted(
                        role,
                        goal.goal().text(),
                        Wording.count(members, "member"),
                        String.join("; ", Remark.labelled(goal.unknown())));
    }

    /** Returns the reasons of a refusal, with advice that fits a scale-down. */
    static List<Reason> withSmallerStep(
            ClusterView view,
            StatefulSetState statefulSet,
            List<PodState> own,
            EvictionAnswer answer,
            Instant now) {
        Remedy instead =
                lowerFactorFirst(view, statefulSet, own, now)
                        .or(() -> oneReplicaInstead(view, statefulSet, own, now))
                        .or(() -> scaleOtherInstead(view, statefulSet, now))
                        .or(() -> leaveReportedGroups(view, own))
                        .orElse(KEEP_REPLICAS);
        List<Reason> reasons = new ArrayList<>();
        for (Reason reason : answer.reasons()) {
            reasons.add(
                    keepsRemedies(reason)
                            ? reason
                            : Reason.of(reason.code(), reason.message(), List.of(instead)));
        }
        return reasons;
    }

    /**
     * Advises the edit of a user's policy after which this scale-down is allowed, if there is one.
     */
    private static Optional<Remedy> lowerFactorFirst(
            ClusterView view, StatefulSetState statefulSet, List<PodState> own, Instant now) {
        for (PolicyMembers members : view.policiesOf(own.getFirst())) {
            DataPlacementPolicy lowered = FollowedSize.lowered(members, own);
            List<String> edits =
                    lowered.spec().roles().stream()
                            .filter(role -> !members.policy().spec().roles().contains(role))
                            .map(role ->
                                    "replication.by: All and replication.factor: %d in role %s"
                                            .formatted(role.replication().factor(), role.name()))
                            .toList();
            if (!edits.isEmpty()
                    && !members.policy().generated()
                    && ScaleDown.allows(
                            view.apply(new Change.PolicyPut(lowered)),
                            statefulSet,
                            statefulSet.replicas(),
                            now)) {
                return Optional.of(
                        new PolicyRemedy.Edit(
                                "if each member has all data, first set %s of policy %s, and then scale down. In git, that takes two commits"
                                        .formatted(String.join(", and ", edits), lowered.key())));
            }
        }
        return Optional.empty();
    }

    /** No change of the policy helps while a report has a member that is to go in a group. */
    private static Optional<Remedy> leaveReportedGroups(ClusterView view, List<PodState> own) {
        for (PodState pod : own.stream().sorted(Comparator.comparing(PodState::name)).toList()) {
            for (ReportState report : view.reportsOf(pod)) {
                if (!report.groupsOf(pod.name()).isEmpty()) {
                    return Optional.of(
                            new Remedy.InWords(
                                    "remove %s from the database's own list of members first, and wait until its DataReport shows that; delete DataReport %s only if nothing writes it any more"
                                            .formatted(pod.name(), report.report().key())));
                }
            }
        }
        return Optional.empty();
    }

    /** Of the advice for an eviction, only what is about the members that stay helps here. */
    private static boolean keepsRemedies(Reason reason) {
        return reason.code() == ReasonCode.EVICTION_UNKNOWN
                || reason.code() == ReasonCode.NO_POLICY
                || reason.remedies().stream()
                        .anyMatch(remedy ->
                                remedy instanceof Remedy.WaitForMembers
                                        || remedy instanceof Remedy.WaitForHealth
                                        || remedy instanceof Remedy.OnlyClaims
                                        || remedy instanceof Remedy.UncordonFor
                                        || remedy instanceof Remedy.WaitToSettle
                                        || remedy instanceof Remedy.WaitToCatchUp
                                        || remedy instanceof Remedy.WaitForCopies
                                        || remedy instanceof Remedy.NewClaims
                                        || remedy instanceof Remedy.Unpark);
    }

    /** Advises to remove only the last pod, if several were to go and that one may. */
    private static Optional<Remedy> oneReplicaInstead(
            ClusterView view, StatefulSetState statefulSet, List<PodState> own, Instant now) {
        int last = own.stream().mapToInt(pod -> pod.ordinal().orElse(0)).max().orElse(0);
        int replicas = last - statefulSet.firstOrdinal();
        return replicas > statefulSet.replicas()
                ? scaleInstead(view, statefulSet, replicas, now)
                : Optional.empty();
    }

    /** Advises this number of replicas, if it is allowed. */
    private static Optional<Remedy> scaleInstead(
            ClusterView view, StatefulSetState statefulSet, int replicas, Instant now) {
        if (!ScaleDown.allows(view, statefulSet, replicas, now)) {
            return Optional.empty();
        }
        // An operator moves the data first, and undoes what kubectl scale does.
        return Optional.of(
                statefulSet.ownerKind().isPresent()
                        ? new Remedy.InWords(
                                "have the operator take one replica from StatefulSet %s instead"
                                        .formatted(statefulSet.name()))
                        : new Remedy.ScaleInstead(
                                statefulSet.namespace(), statefulSet.name(), replicas));
    }

    /** Advises to shrink another StatefulSet of the same policy, if its last pod may go. */
    private static Optional<Remedy> scaleOtherInstead(
            ClusterView view, StatefulSetState statefulSet, Instant now) {
        return view.statefulSets(statefulSet.namespace()).stream()
                .filter(other -> !other.name().equals(statefulSet.name()))
                .filter(other -> haveOnePolicy(view, statefulSet, other))
                .sorted(Comparator.comparing(StatefulSetState::name))
                .limit(MOST_OTHERS)
                .flatMap(other -> scaleInstead(view, other, other.replicas() - 1, now).stream())
                .findFirst();
    }

    private static boolean haveOnePolicy(
            ClusterView view, StatefulSetState one, StatefulSetState other) {
        return view.policies(one.namespace()).stream()
                .map(policy -> policy.policy().spec().selector())
                .anyMatch(selector ->
                        selector.matches(one.templateLabels())
                                && selector.matches(other.templateLabels()));
    }

    /** A StatefulSet's retention policy does not keep the claims that an operator deletes. */
    static Reason withOperatorKeepingClaims(Reason reason) {
        Remedy instead =
                new Remedy.InWords(
                        "make sure that the operator keeps the PVCs, as Percona's does without its finalizer delete-psmdb-pvc");
        return new Reason(
                reason.code(),
                reason.message(),
                reason.field(),
                reason.remedies().stream()
                        .map(remedy -> remedy instanceof Remedy.RetainClaims ? instead : remedy)
                        .toList());
    }
}
