package dev.holdfast.status;

import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A member that has been unready on a Ready node for five minutes is not cured by a failover. Only
 * answers follow that.
 */
public final class StuckMembers {
    private static final Duration START = Duration.ofMinutes(5);

    private static final Set<StartTrouble.Kind> LASTING =
            Set.of(
                    StartTrouble.Kind.DELETED_NODE,
                    StartTrouble.Kind.LOST_CLAIM,
                    StartTrouble.Kind.NO_CLASS,
                    StartTrouble.Kind.UNBOUND);

    private StuckMembers() {}

    /** Whether a pod has been unready on a Ready node for longer than a start takes. */
    public static boolean isStuck(ClusterView view, PodState pod, Instant now) {
        return isLate(pod, now)
                && pod.node()
                        .map(view::node)
                        .filter(node -> node.ready() || node.isLostInSimulation())
                        .isPresent();
    }

    private static boolean isLate(PodState pod, Instant now) {
        return pod.unreadySince() > 0
                && now.getEpochSecond() - pod.unreadySince() >= START.toSeconds()
                && !pod.terminating()
                && !pod.finished();
    }

    /** The same for a pod without a node, if no fence would give it its volume. */
    private static boolean waitsForVolume(ClusterView view, PodState pod) {
        return pod.isPending()
                && isLate(pod, view.time())
                && VolumeTroubles.of(view, pod).stream()
                        .map(StartTrouble::kind)
                        .anyMatch(LASTING::contains);
    }

    /**
     * The goals of a role, of which those no longer hold that count on the restart of such a
     * member.
     */
    static List<GoalReport> goals(
            ClusterView view, PolicyMembers policy, int role, List<GoalReport> own) {
        if (own.stream().noneMatch(StuckMembers::countsOnRestart)) {
            return own;
        }
        List<PodState> stuck =
                policy.roles().get(role).all().values().stream()
                        .filter(pod -> isStuck(view, pod, view.time()) || waitsForVolume(view, pod))
                        .toList();
        if (stuck.isEmpty()) {
            return own;
        }
        ClusterView without = view.applyEach(stuck, pod -> new Change.PodPut(pod.withoutNodes()));
        List<Goal> asked = own.stream().map(GoalReport::goal).toList();
        List<GoalReport> left =
                Survival.ownGoals(
                        without,
                        without.policy(policy.policy().key()).orElse(policy).withGoals(_ -> asked),
                        role);
        return IntStream.range(0, own.size())
                .mapToObj(i ->
                        countsOnRestart(own.get(i))
                                        && (own.get(i).result() == Result.HOLD
                                                || left.get(i).result() == Result.FAIL)
                                ? left.get(i)
                                : own.get(i))
                .toList();
    }

    private static boolean countsOnRestart(GoalReport goal) {
        return goal.result() != Result.FAIL && goal.goal().afterFailover();
    }
}
