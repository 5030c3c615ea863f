package dev.holdfast.dryrun.plan;

import static dev.holdfast.policy.PolicyStatus.Result.UNKNOWN;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WhatIf;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Turns a plan's no for a goal into unknown where it rests on members that may still start. */
record UndecidedGoals(Situation situation, PlanObjections objections) {
    /** A pod that has been starting for longer counts as down. */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    /** Returns the goal as it is, or as unknown with the cause. */
    GoalChange of(GoalChange goal, ClusterView after, PlanScope scope) {
        return unlessStarting(unlessUndecided(goal, after), after, scope);
    }

    /** A goal that fails only because members are still starting is unknown. */
    private GoalChange unlessStarting(GoalChange goal, ClusterView after, PlanScope scope) {
        if (!PlacementStatus.fails(goal) || scope.takesNodes()) {
            return goal;
        }
        List<PodState> starting =
                after.policy(goal.policy()).stream()
                        .flatMap(
                                policy -> ManifestAccounts.members(after, policy.policy()).stream())
                        .filter(pod ->
                                pod.starting()
                                        && pod.created()
                                                > situation
                                                        .now()
                                                        .minus(LONGEST_START)
                                                        .getEpochSecond()
                                        && !WhatIf.isOnDownNode(after, pod)
                                        && StartTrouble.of(after, pod, situation.now())
                                                .flatMap(StartTrouble::obstacle)
                                                .isEmpty())
                        .toList();
        if (starting.isEmpty()
                || !GoalChanges.hold(
                        after.applyEach(
                                starting,
                                pod -> new Change.PodPut(pod.runningOn(pod.node().orElseThrow()))),
                        goal.policy(),
                        scope)) {
            return goal;
        }
        String names = Wording.names(starting.stream().map(PodState::name).distinct().toList());
        objections.helpIfUnknown(ToDo.of("wait for the start of " + names + ", and check again"));
        return unknown(goal, "that needs " + names + ", whose start has not ended");
    }

    private static GoalChange unknown(GoalChange goal, String because) {
        return new GoalChange(
                goal.policy(),
                goal.role(),
                goal.goal(),
                goal.failure(),
                goal.before(),
                Optional.of(new PlacementReview.GoalState(UNKNOWN, false, because)));
    }

    /** A new database that fails because no member has a node is unknown while they may get one. */
    private GoalChange unlessUndecided(GoalChange goal, ClusterView after) {
        boolean undecided =
                PlacementStatus.fails(goal)
                        && goal.before().isEmpty()
                        && after.policy(goal.policy())
                                .map(policy -> ManifestAccounts.members(after, policy.policy()))
                                .filter(pods ->
                                        !pods.isEmpty()
                                                && pods.stream()
                                                        .noneMatch(pod -> pod.node().isPresent())
                                                && pods.stream()
                                                        .anyMatch(pod ->
                                                                objections.mayStart(pod.key())))
                                .isPresent();
        return undecided ? unknown(goal, "its members may have no node") : goal;
    }
}
