package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.Remark;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a StatefulSet may get fewer replicas.
 *
 * <p>A scale-down that stops the whole database is judged by {@link DatabaseStop}. Otherwise the
 * removed members go for good, with their data. Holdfast cannot see whether the database has moved
 * that data before. So the remaining members must keep the quorum without all removed members at
 * once, and must survive the same failures as before. For example, etcd may shrink from five pods
 * to four, but not from three to one.
 */
public final class ScaleDown {
    /** Limits the other StatefulSets that are tried for the advice. */
    private static final int MOST_OTHERS = 10;

    private static final Remedy KEEP_REPLICAS =
            new PolicyRemedy.Edit(
                    "keep the replicas; for a smaller database, first lower the policy's replication.factor, its goals, and its quorum if that is a number");

    private ScaleDown() {}

    /**
     * What is asked for.
     *
     * @param after the StatefulSet as it is to be
     * @param resource what owns it; empty where there is none, or it was not read
     */
    public record Request(
            StatefulSetState after,
            Optional<OperatorKind.Resource> resource,
            EvictionCaller caller) {
        /** By a person, with nothing known of an operator. */
        public static Request of(StatefulSetState after) {
            return new Request(after, Optional.empty(), EvictionCaller.PERSON);
        }
    }

    /**
     * Returns the pods that a StatefulSet loses if it gets this number of replicas, in no order.
     */
    public static List<PodState> leaving(
            ClusterView view, StatefulSetState statefulSet, int replicas) {
        return view.pods(statefulSet.namespace()).stream()
                .filter(statefulSet.withReplicas(replicas)::scalesAway)
                .toList();
    }

    /**
     * Whether these pods may go: for a {@link DatabaseStop}, or else for good.
     *
     * @param own the members that this StatefulSet loses; not empty
     */
    public static EvictionAnswer of(
            ClusterView view, Request request, List<PodState> own, Instant now) {
        return answer(view, request, own, now).about(view, own);
    }

    /**
     * Judges the request as a stop, and else as the removal of members for good. A refusal gets
     * advice about a smaller step.
     */
    private static EvictionAnswer answer(
            ClusterView view, Request request, List<PodState> own, Instant now) {
        List<PodState> leaving = withOthersLeaving(view, request.after(), own);
        Optional<EvictionAnswer> stop = DatabaseStop.of(view, request, leaving);
        if (stop.filter(EvictionAnswer::allowed).isPresent()) {
            return stop.get();
        }
        StatefulSetState statefulSet = staying(view, request.after());
        EvictionAnswer answer = judge(view, statefulSet, statefulSet.replicas(), leaving, now);
        if (answer.allowed()) {
            return answer.and(
                    new EvictionAnswer(
                            EvictionResult.ALLOWED,
                            List.of(),
                            List.of(),
                            LeftClaims.warnings(view, request.after(), own)));
        }
        // A stop would need no quorum, so a no is not certain while it may be one.
        if (stop.filter(found -> found.result() == EvictionResult.UNKNOWN).isPresent()) {
            return stop.get();
        }
        Remedy instead =
                oneReplicaInstead(view, statefulSet, own, now)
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
        stop.ifPresent(refused -> reasons.addAll(refused.reasons()));
        return new EvictionAnswer(answer.result(), reasons, answer.warnings());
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

    /** Adds the members of the same policies that other StatefulSets are still removing. */
    private static List<PodState> withOthersLeaving(
            ClusterView view, StatefulSetState statefulSet, List<PodState> own) {
        Set<String> policies =
                own.stream().flatMap(pod -> memberships(view, pod)).collect(Collectors.toSet());
        List<PodState> all = new ArrayList<>(own);
        for (StatefulSetState other : view.statefulSets(statefulSet.namespace())) {
            if (!other.name().equals(statefulSet.name())) {
                leaving(view, other, other.replicas()).stream()
                        .filter(pod -> memberships(view, pod).anyMatch(policies::contains))
                        .forEach(all::add);
            }
        }
        return all;
    }

    private static Stream<String> memberships(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .filter(policy -> !policy.rolesOf(pod).isEmpty())
                .map(policy -> policy.policy().key());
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
        List<PodState> last = leaving(view, statefulSet, replicas);
        if (last.isEmpty()
                || !judge(
                                view,
                                statefulSet,
                                replicas,
                                withOthersLeaving(view, statefulSet, last),
                                now)
                        .allowed()) {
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

    /**
     * Returns the StatefulSet without the ordinals that a new {@code ordinals.start} adds, because
     * those hold no data yet.
     */
    private static StatefulSetState staying(ClusterView view, StatefulSetState after) {
        @Nullable StatefulSetState before = view.owner(after.namespace(), after.name());
        if (before == null) {
            return after;
        }
        int first = Math.max(before.firstOrdinal(), after.firstOrdinal());
        long end = Math.min(before.endOrdinal(), after.endOrdinal());
        return after.scaled(first, (int) Math.max(0, end - first), after.deletesClaims());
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

    /** Checks that the pods may go at once, and then that no goal of a policy gets worse. */
    private static EvictionAnswer judge(
            ClusterView view,
            StatefulSetState statefulSet,
            int replicas,
            List<PodState> leaving,
            Instant now) {
        EvictionAnswer atOnce = Eviction.forGood(view, leaving, now);
        if (!atOnce.allowed()) {
            return atOnce;
        }
        EvictionFindings findings = new EvictionFindings();
        // A warning says what is down until these members run again. They will not.
        for (String warning : atOnce.warnings()) {
            findings.refused(
                    ReasonCode.SCALE_DOWN, warning + ", which it never will", KEEP_REPLICAS);
        }
        ClusterView after =
                FollowedSize.after(
                        view,
                        without(view, statefulSet, replicas, leaving),
                        statefulSet.namespace(),
                        leaving);
        // Compare with the leaving members up: one that is down for a moment still holds data.
        ClusterView before = view;
        for (PodState pod : leaving) {
            PodState up = pod.node().map(pod::runningOn).orElse(pod);
            before = before.apply(new Change.PodPut(up.with(fields -> fields.terminating = false)));
        }
        for (PolicyMembers policy : before.policies(statefulSet.namespace())) {
            @Nullable PolicyMembers then =
                    after.policy(statefulSet.namespace(), policy.policy().name());
            for (int role = 0; then != null && role < policy.roles().size(); role++) {
                int index = role;
                if (leaving.stream().anyMatch(pod -> policy.rolesOf(pod).contains(index))) {
                    compare(
                            after,
                            then,
                            Survival.role(RoleContext.disrupting(before.at(now), policy, role)),
                            Survival.role(RoleContext.disrupting(after.at(now), then, role)),
                            findings);
                }
            }
        }
        return findings.answer();
    }

    /** Returns the cluster after a scale-down, without the leaving pods and their claims. */
    public static ClusterView without(
            ClusterView view, StatefulSetState statefulSet, int replicas, List<PodState> leaving) {
        return without(
                view.apply(new Change.StatefulSetPut(statefulSet.withReplicas(replicas))), leaving);
    }

    /** Returns the cluster without these pods and their claims. */
    public static ClusterView without(ClusterView view, List<PodState> leaving) {
        ClusterView after = view;
        for (PodState pod : leaving) {
            after = after.apply(new Change.PodGone(pod.namespace(), pod.name()));
            after =
                    after.applyEach(
                            pod.claims(),
                            mount -> new Change.ClaimGone(pod.namespace(), mount.claim()));
        }
        return after;
    }

    /**
     * Refuses if a role is worse off after the scale-down: it stops working, or a goal fails that
     * held or failed by less.
     */
    private static void compare(
            ClusterView view,
            PolicyMembers policy,
            RoleReport before,
            RoleReport after,
            EvictionFindings findings) {
        String name = policy.title(before.name());
        if (after.exposure().below() > before.exposure().below()) {
            findings.refused(
                    ReasonCode.SCALE_DOWN,
                    "%s could not be read or written with only %s left"
                            .formatted(name, Wording.count(after.members(), "member")),
                    KEEP_REPLICAS);
            return;
        }
        for (int i = 0; i < after.goals().size(); i++) {
            GoalReport then = after.goals().get(i);
            if (then.result() == Result.FAIL && isWorse(before.goals().get(i), then)) {
                findings.refused(
                        ReasonCode.SCALE_DOWN,
                        "%s would not survive `%s` with %s"
                                .formatted(
                                        name,
                                        then.goal().text(),
                                        Wording.count(after.members(), "member")),
                        KEEP_REPLICAS);
            } else if (then.result() == Result.UNKNOWN) {
                findings.unknown(
                        "whether %s would survive `%s` with %s is unknown: %s"
                                .formatted(
                                        name,
                                        then.goal().text(),
                                        Wording.count(after.members(), "member"),
                                        String.join("; ", Remark.labelled(then.unknown()))),
                        UnknownRemedies.of(view, policy, policy.members()));
            }
        }
    }

    private static boolean isWorse(GoalReport before, GoalReport after) {
        return before.result() != Result.FAIL
                || after.margin().orElse(Integer.MIN_VALUE)
                        < before.margin().orElse(Integer.MIN_VALUE);
    }
}
