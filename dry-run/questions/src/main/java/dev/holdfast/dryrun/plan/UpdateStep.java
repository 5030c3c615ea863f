package dev.holdfast.dryrun.plan;

import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.PodUpdate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far the update of one workload has come, and what its controller may do next.
 *
 * @param old the old pods that still run, in the order in which they stop
 * @param next the new pods that have no node yet
 * @param nodes where the other new pods run
 */
record UpdateStep(PodUpdate update, List<PodState> old, List<PodState> next, List<String> nodes) {
    /** How many more pods there are than the workload wants. */
    private int surplus() {
        return old.size() - next.size();
    }

    boolean isDone() {
        return next.isEmpty();
    }

    /** Returns the pod that the controller may create now. */
    Optional<PodState> startable() {
        return next.stream().findFirst().filter(_ -> surplus() < update.pace().maxSurge());
    }

    /**
     * Returns the pods of which the controller may stop any one now. A pod that is down costs no
     * availability. Pods that come back under their names are replaced one by one, which leaves
     * each the least room.
     */
    List<PodState> stoppable() {
        if (update.isInPlace()) {
            return old.stream().limit(surplus() == 0 ? 1 : 0).toList();
        }
        List<PodState> down = old.stream().filter(PodUpdate::isDown).toList();
        return down.isEmpty() && -surplus() < update.pace().maxUnavailable() ? old : down;
    }

    /** Returns the step after the pod of {@link #startable} has got a node. */
    UpdateStep started(String node) {
        return new UpdateStep(
                update,
                old,
                next.subList(1, next.size()),
                Stream.concat(nodes.stream(), Stream.of(node)).toList());
    }

    UpdateStep stopped(PodState pod) {
        return new UpdateStep(
                update,
                old.stream().filter(other -> !other.name().equals(pod.name())).toList(),
                next,
                nodes);
    }

    /** Equal for steps that lead to the same ends. The new pods of one Deployment are alike. */
    Object key() {
        return List.of(
                old.stream().map(PodState::name).toList(),
                update.isInPlace() ? nodes : nodes.stream().sorted().toList());
    }

    static Change gone(PodState pod) {
        return new Change.PodGone(pod.namespace(), pod.name());
    }
}
