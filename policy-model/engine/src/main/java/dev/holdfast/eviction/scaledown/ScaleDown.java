package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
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
 * to four, but not from three to one. {@link ScaleDownAdvice} has the sentences and the advice.
 */
public final class ScaleDown {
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
        EvictionAnswer data = ofData(view, request, leaving, now);
        if (answer.allowed() && !data.allowed()) {
            return data;
        }
        if (answer.allowed()) {
            return answer.and(data)
                    .and(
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
        List<Reason> reasons =
                new ArrayList<>(
                        ScaleDownAdvice.withSmallerStep(view, statefulSet, own, answer, now));
        stop.ifPresent(refused -> reasons.addAll(refused.reasons()));
        return new EvictionAnswer(answer.result(), reasons, answer.warnings());
    }

    /**
     * Judges the data that goes with the removed members, unless their operator has moved it away.
     */
    private static EvictionAnswer ofData(
            ClusterView view, Request request, List<PodState> leaving, Instant now) {
        Optional<OperatorKind> operator = OperatorKind.of(request.after());
        if (operator.filter(OperatorKind::movesDataFirst).isPresent()) {
            return EvictionAnswer.ALLOWED;
        }
        boolean byOperator =
                operator.filter(its -> its.claims(request.resource()) != OperatorKind.Claims.KEPT)
                        .isPresent();
        EvictionAnswer answer =
                Eviction.of(
                        FollowedSize.beforeLowering(view, leaving),
                        leaving,
                        new PodAction.OnlyData(
                                new DataStep.Removal(
                                        byOperator || request.after().deletesClaims())),
                        now);
        return byOperator ? answer.withReasons(ScaleDownAdvice::withOperatorKeepingClaims) : answer;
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

    /** Whether this number of replicas removes some pods, and they may go for good. */
    static boolean allows(
            ClusterView view, StatefulSetState statefulSet, int replicas, Instant now) {
        List<PodState> last = leaving(view, statefulSet, replicas);
        List<PodState> all = withOthersLeaving(view, statefulSet, last);
        return !last.isEmpty()
                && judge(view, statefulSet, replicas, all, now).allowed()
                && ofData(view, Request.of(statefulSet.withReplicas(replicas)), all, now).allowed();
    }

    /** Checks that the pods may go at once, and then that no goal of a policy gets worse. */
    private static EvictionAnswer judge(
            ClusterView view,
            StatefulSetState statefulSet,
            int replicas,
            List<PodState> leaving,
            Instant now) {
        EvictionAnswer atOnce =
                Eviction.of(
                        FollowedSize.beforeLowering(view, leaving), leaving, PodAction.REMOVE, now);
        if (!atOnce.allowed()) {
            return atOnce;
        }
        EvictionFindings findings = new EvictionFindings();
        // A warning says what is down until these members run again. They will not.
        atOnce.warnings().forEach(warning -> refuse(findings, ScaleDownAdvice.staysDown(warning)));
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
            refuse(findings, ScaleDownAdvice.stopsWorking(name, after.members()));
            return;
        }
        for (int i = 0; i < after.goals().size(); i++) {
            GoalReport then = after.goals().get(i);
            if (then.result() == Result.FAIL && isWorse(before.goals().get(i), then)) {
                refuse(findings, ScaleDownAdvice.goalFails(name, then, after.members()));
            } else if (then.result() == Result.UNKNOWN) {
                findings.unknown(
                        ScaleDownAdvice.goalUnknown(name, then, after.members()),
                        UnknownRemedies.of(view, policy, policy.members()));
            }
        }
    }

    private static void refuse(EvictionFindings findings, String why) {
        findings.refused(ReasonCode.SCALE_DOWN, why, ScaleDownAdvice.KEEP_REPLICAS);
    }

    private static boolean isWorse(GoalReport before, GoalReport after) {
        return before.result() != Result.FAIL
                || after.margin().orElse(Integer.MIN_VALUE)
                        < before.margin().orElse(Integer.MIN_VALUE);
    }
}
