package dev.holdfast.whatif;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the goals that more replicas of a StatefulSet break. A written policy keeps its {@code
 * factor}: with five members and {@code factor: 3}, any three may hold some data, and two of them
 * may share a zone. A generated policy follows the size instead.
 */
public final class ScaleUp {
    /** Only so many of the new pods are tried. More members only add to the choices that fail. */
    private static final int MOST_NEW_PODS = 16;

    private ScaleUp() {}

    /**
     * Returns a warning for each role with a goal that holds now, and fails once the new members
     * run.
     */
    public static List<String> warnings(
            ClusterView view, StatefulSetState set, int replicas, Instant now) {
        List<PolicyMembers> written =
                view.policiesOf(set.pod(0)).stream()
                        .filter(policy -> !policy.policy().generated())
                        .toList();
        if (written.isEmpty()) {
            return List.of();
        }
        ClusterView after =
                grown(view, set, Math.min(replicas, set.replicas() + MOST_NEW_PODS), now);
        List<String> warnings = new ArrayList<>();
        for (PolicyMembers policy : written) {
            for (int role : policy.rolesOf(set.pod(0))) {
                List<Survival.GoalReport> before = Survival.ownGoals(view, policy, role);
                Survival.ownGoals(after, after.policy(policy.policy().key()).orElseThrow(), role)
                        .stream()
                        .filter(goal ->
                                goal.result() == Result.FAIL
                                        && before.get(goal.index()).result() == Result.HOLD)
                        .findFirst()
                        .ifPresent(goal ->
                                warnings.add(
                                        "with %d replicas, %s does not survive the loss of %s, because its factor stays %d. If each member has all data, set spec.roles[%d].replication: {factor: N, by: All} to the new number of members"
                                                .formatted(
                                                        replicas,
                                                        policy.policy().key(),
                                                        goal.goal().amounts(),
                                                        policy.roles()
                                                                .get(role)
                                                                .role()
                                                                .replication()
                                                                .factor(),
                                                        role)));
            }
        }
        return warnings;
    }

    /**
     * Returns the view in which each new pod runs on one of its best nodes. One that gets no node
     * ends that.
     */
    private static ClusterView grown(
            ClusterView view, StatefulSetState set, int replicas, Instant now) {
        ClusterView after = view;
        for (int index = set.replicas(); index < replicas; index++) {
            StatefulSetState larger = set.withReplicas(index + 1);
            PodState pod = larger.pod(index);
            ClusterView waiting = after.apply(new Change.StatefulSetPut(larger));
            waiting = waiting.applyAll(WhatIf.made(waiting, larger, pod));
            NodeFit room = new NodeFit(waiting);
            List<NodeState> best = PodPlaces.of(waiting, room, pod, now).bestPossible(_ -> true);
            if (best.isEmpty()) {
                break;
            }
            after = waiting.apply(new Change.PodPut(pod.runningOn(best.getFirst().name())));
        }
        return after;
    }
}
