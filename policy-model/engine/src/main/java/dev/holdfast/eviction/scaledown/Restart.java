package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which deletions of pods are restarts. A rolling update of a StatefulSet deletes pods
 * without the eviction API, so no PodDisruptionBudget stops it. Holdfast's webhook judges such a
 * deletion with {@link PodAction#RESTART}.
 *
 * <p>The deletions by which the StatefulSet controller carries out a scale-down are judged, too:
 * another member may have gone down since the scale-down was allowed. All other deletions pass,
 * because a refusal would only keep a database from being stopped or deleted.
 */
public final class Restart {
    private Restart() {}

    /**
     * Whether the deletion may be a restart: the StatefulSet controller or the database's operator
     * deletes a pod of a StatefulSet. This needs no call to the API server.
     */
    public static boolean mayBeRestart(ClusterView view, PodState pod, EvictionCaller caller) {
        boolean byOwner =
                caller.isStatefulSetController()
                        || view.policiesOf(pod).stream()
                                .anyMatch(policy -> caller.operates(policy.policy()));
        // A pod that is not Ready costs no quorum, but a Recreate may delete its data.
        return byOwner
                && (pod.ready() || caller.isStatefulSetController())
                && !pod.terminating()
                && pod.ordinal().isPresent();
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

    /**
     * Whether a restart is a part of an update with the strategy {@code Recreate}. The controller
     * then <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.38.0-rc.0/pkg/controller/statefulset/stateful_set_control.go">deletes
     * all old pods</a>, also those of a scale-down, before it creates any.
     *
     * @param recreatesTo the StatefulSet's {@code status.updateRevision}, if it has that strategy
     */
    public static boolean isRecreation(
            PodState pod,
            EvictionCaller caller,
            StatefulSetState owner,
            Optional<String> recreatesTo) {
        return caller.isStatefulSetController()
                && recreatesTo
                        .filter(revision ->
                                !owner.scalesAway(pod) || !revision.equals(revisionOf(pod)))
                        .isPresent();
    }

    /**
     * Whether a pod may be deleted in such an update. The strategy asks for an outage, so only the
     * loss of data counts. All old pods are judged together, so that a refusal comes before the
     * first pod has stopped.
     *
     * @param revision the new one by the status. The controller writes that after the deletions, so
     *     the deleted pod's own revision is old in any case
     */
    static EvictionAnswer ofAllPods(ClusterView view, PodState pod, String revision, Instant now) {
        List<PodState> all =
                view.policiesOf(pod).stream()
                        .flatMap(policy -> policy.members().stream())
                        .filter(other ->
                                other.owner().equals(pod.owner())
                                        && (!revisionOf(other).equals(revision)
                                                || revisionOf(other).equals(revisionOf(pod))))
                        .distinct()
                        .toList();
        Remedy override =
                new RiskRemedy.RecreateEmpty(
                        pod.namespace(),
                        all.stream()
                                .filter(other -> !other.terminating())
                                .map(PodState::name)
                                .sorted()
                                .toList());
        Remedy rolling =
                new Remedy.InWords(
                        "set updateStrategy.type: RollingUpdate in %s; Recreate deletes all pods at once"
                                .formatted(pod.workload()));
        return Eviction.of(view, all, new PodAction.OnlyData(new DataStep.Stop()), now)
                .withReasons(reason ->
                        new Reason(
                                reason.code(),
                                reason.message(),
                                reason.field(),
                                Stream.concat(
                                                reason.remedies().stream()
                                                        .filter(remedy ->
                                                                reason.code()
                                                                                != ReasonCode
                                                                                        .LAST_COPY
                                                                        || remedy
                                                                                instanceof
                                                                                Remedy
                                                                                        .WaitForMembers),
                                                Stream.of(rolling, override))
                                        .toList()));
    }

    private static String revisionOf(PodState pod) {
        return pod.labels().getOrDefault("controller-revision-hash", "");
    }
}
