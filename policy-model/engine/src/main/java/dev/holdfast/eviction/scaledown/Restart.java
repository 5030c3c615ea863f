package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;

/**
 * Tells which deletions of pods are restarts. A rolling update of a StatefulSet deletes pods
 * without the eviction API, so no PodDisruptionBudget stops it. Holdfast's webhook judges such a
 * deletion with {@link Eviction#restart}.
 *
 * <p>The deletions by which the StatefulSet controller carries out a scale-down are judged, too:
 * another member may have gone down since the scale-down was allowed. All other deletions pass,
 * because a refusal would only keep a database from being stopped or deleted.
 */
public final class Restart {
    private Restart() {}

    /**
     * Whether the deletion may be a restart: the StatefulSet controller or the database's operator
     * deletes a Ready pod of a StatefulSet. This needs no call to the API server.
     */
    public static boolean mayBeRestart(ClusterView view, PodState pod, EvictionCaller caller) {
        boolean byOwner =
                caller.isStatefulSetController()
                        || view.policiesOf(pod).stream()
                                .anyMatch(policy -> caller.operates(policy.policy()));
        return byOwner && pod.ready() && !pod.terminating() && pod.ordinal().isPresent();
    }

    /**
     * Whether a deletion that {@link #mayBeRestart may be a restart} is one.
     *
     * @param owner the pod's StatefulSet
     * @param resource what owns that; empty where there is none, or it was not read
     */
    public static boolean isRestart(
            PodState pod,
            EvictionCaller caller,
            StatefulSetState owner,
            Optional<OperatorKind.Resource> resource) {
        if (owner.replicas() == 0
                || resource.filter(its -> its.deleted() || its.stopped()).isPresent()) {
            return false;
        }
        // Some operators have taken the member apart before they delete its pod, so a refusal comes
        // too late.
        return caller.isStatefulSetController()
                || (!owner.scalesAway(pod)
                        && OperatorKind.of(owner).map(OperatorKind::takesRefusals).orElse(true));
    }
}
