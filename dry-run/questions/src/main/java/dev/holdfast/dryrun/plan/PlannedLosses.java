package dev.holdfast.dryrun.plan;

import static dev.holdfast.policy.PolicyStatus.Result.UNKNOWN;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.StorageNote;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.OperatorDelay;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.status.RemainingService;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.WhatIf;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether databases still work without the nodes that a plan loses, or drains.
 *
 * @param lose the lost domains, as {@code DOMAIN=VALUE}
 * @param members where the pods went, by {@code namespace/name}
 */
record PlannedLosses(
        Situation situation,
        List<String> lose,
        PlanObjections objections,
        Map<String, Member> members) {
    /**
     * Judges each database after the loss.
     *
     * @param untouched the policies that have nothing on the lost nodes
     */
    void judge(
            Databases databases,
            PlannedState state,
            Set<String> policies,
            Set<String> untouched,
            PlanSummary summary) {
        ClusterView after = state.atBest();
        remaining(lose, after, policies)
                .forEach((policy, health) -> {
                    if (untouched.contains(policy) && health.result() == UNKNOWN) {
                        summary.untouched(policy);
                    } else {
                        summary.judge(policy, health, lose, stuck(after, policy));
                        noteLimits(databases, state, policy, health);
                    }
                });
    }

    /**
     * Adds what limits a database's survival of the loss: the luck of new copies, an operator's
     * delay, and a failover of volumes.
     */
    private void noteLimits(
            Databases databases, PlannedState state, String policy, DatabaseHealth health) {
        ClusterView view = databases.view();
        if (health.result() == Result.HOLD) {
            doubtCopies(state, policy);
            OperatorDelay.ofLoss(view, policy, state.scope().lost()).ifPresent(objections::note);
        }
        if (health.failover()) {
            objections.assume(StorageNote.FREE_ROOM);
            view.policy(policy)
                    .flatMap(its -> StorageNote.ofFailover(view, its))
                    .ifPresent(note -> objections.note(note.text()));
        }
    }

    /** Makes the answer unknown if the database survives only with some choices of new copies. */
    private void doubtCopies(PlannedState state, String policy) {
        if (!state.staysTrue(
                policy,
                view ->
                        remaining(lose, view, Set.of(policy)).values().stream()
                                .allMatch(left -> left.result() == Result.HOLD))) {
            objections.doubt(
                    "whether " + policy + " works after the loss: " + state.whyUnknown(policy));
        }
    }

    /**
     * The evictions of a needed database were not asked about, so its drained members count as
     * lost.
     */
    void doubtNeeded(Databases databases, PlanScope scope, Set<String> policies) {
        ClusterView lost = WhatIf.lost(databases.view(), scope.drainedOrLost());
        for (String policy : policies) {
            for (DatabaseNeed need : databases.needs(policy)) {
                DatabaseHealth left = RemainingService.after(lose).of(lost, need);
                if (!policies.contains(need.policy()) && left.result() != Result.HOLD) {
                    objections.doubt(policy + ": " + left.text());
                }
            }
        }
    }

    /** Says why the answer is no where {@code drain-check} or {@code plan --lose} says yes. */
    void compareWithLoss(
            Databases databases, PlanScope scope, Set<String> policies, List<GoalChange> goals) {
        if (objections.evictionsAllowed()) {
            objections.note(
                    "drain-check says yes, because it checks only whether the evictions are allowed. plan also checks that the databases afterwards tolerate the failures that their policies name.");
        }
        List<String> nodes =
                scope.drained().stream().map(node -> Domain.NODE_NAME + "=" + node.name()).toList();
        boolean survivesLoss =
                remaining(nodes, WhatIf.lost(databases.view(), scope.drained()), policies)
                        .values()
                        .stream()
                        .allMatch(DatabaseHealth.WORKS::equals);
        if (!survivesLoss || !situation.unreadLists().isEmpty()) {
            return;
        }
        String loss = "The data would work if the drained nodes failed instead (plan --lose). ";
        if (goals.stream()
                .anyMatch(goal ->
                        PlacementStatus.fails(goal) && !goal.after().orElseThrow().works())) {
            objections.note(
                    loss
                            + "A failed member stays in its zone. An evicted one that waits for a node belongs to no zone, unless a label or its volume names one.");
        } else if (!objections.evictionsAllowed()) {
            objections.note(
                    loss
                            + "A drain must keep more: the rules for evictions, and every goal afterwards.");
        }
    }

    /**
     * Returns the members of a policy that have no node, so that a failover cannot count on them.
     */
    private Set<String> stuck(ClusterView view, String policy) {
        Set<String> stuck = new TreeSet<>();
        view.policy(policy).map(PolicyMembers::policy).stream()
                .flatMap(its -> view.pods(its.namespace(), its.spec().selector()).stream())
                .forEach(pod -> {
                    @Nullable Member member = members.get(pod.key());
                    if ((pod.isPending() || (member != null && member.change() == Move.NONE))
                            && PlannedMembers.isMember(view, Set.of(policy), pod)) {
                        stuck.add(pod.key());
                    }
                });
        return stuck;
    }

    /**
     * Returns what is left of each database in a view from which the given domains were removed.
     */
    private static Map<String, DatabaseHealth> remaining(
            List<String> lose, ClusterView view, Set<String> policies) {
        Map<String, DatabaseHealth> left = new TreeMap<>();
        for (String key : policies) {
            view.policy(key)
                    .ifPresent(policy ->
                            left.put(key, RemainingService.after(lose).ofRolesInUse(view, policy)));
        }
        return left;
    }
}
