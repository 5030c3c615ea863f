package dev.holdfast.move.check;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether a member may be parked. A policy that only warns is heeded like an enforced one. */
public final class ParkCheck {
    private ParkCheck() {}

    /** The decision about one member. */
    public static MoveDecision of(
            ClusterView view, DisruptionBudgets budgets, PodState pod, Instant now) {
        @Nullable StatefulSetState owner = OwnerChecks.statefulSet(view, pod);
        Optional<PolicyMembers> policy = OwnerChecks.policy(view, pod);
        if (owner == null) {
            return OwnerChecks.noStatefulSet(pod);
        }
        if (policy.isEmpty()) {
            return OwnerChecks.noPolicy(pod);
        }
        Optional<Refused> against =
                OwnerChecks.againstParking(owner, policy.get(), pod)
                        .or(() -> OwnerChecks.againstNextPod(view, pod))
                        .or(() -> againstStop(view, budgets, pod, now));
        if (against.isPresent()) {
            return against.get();
        }
        boolean deletesData = !Parking.of(view, List.of(pod), now).losses().isEmpty();
        if (deletesData) {
            EvictionAnswer rebuild = Rebuild.of(view, pod, new DataStep.NewClaims(), now);
            if (!rebuild.allowed()) {
                return rebuild.reasons().stream()
                                .flatMap(reason -> reason.remedies().stream())
                                .anyMatch(RiskRemedy.TrustDatabase.class::isInstance)
                        ? new Refused(
                                Cause.CANNOT_REBUILD,
                                rebuild.result() != EvictionResult.REFUSED,
                                rebuild.reasons().stream().map(Reason::toString).toList(),
                                List.of(
                                        ToDo.of(
                                                "add --ask, or let another member take the writes first")))
                        : Refused.of(Cause.CANNOT_REBUILD, rebuild);
            }
        }
        return new Go(Way.PARK, pod, List.of(), List.of(), deletesData, Aim.ANY_PLACE, List.of());
    }

    /** Why a member may not stay away, beside those that are still to be parked. */
    static Optional<Refused> againstStop(
            ClusterView view, DisruptionBudgets budgets, PodState pod, Instant now) {
        if (pod.node().isEmpty()) {
            return Optional.empty();
        }
        List<PodState> going =
                Stream.concat(
                                view.pods(pod.namespace()).stream()
                                        .filter(other ->
                                                !other.name().equals(pod.name())
                                                        && other.owner().equals(pod.owner())
                                                        && other.ready()
                                                        && StatefulSetState.parks(view, other)),
                                Stream.of(pod))
                        .toList();
        EvictionAnswer answer = Parking.of(view, going, now);
        if (!answer.allowed()) {
            return Optional.of(Refused.of(Cause.MAY_NOT_GO, answer));
        }
        return againstByBudget(budgets, pod);
    }

    static Optional<Refused> againstByBudget(DisruptionBudgets budgets, PodState pod) {
        return DisruptionBudget.against(pod, pod.ready() ? budgets.in(pod.namespace()) : List.of())
                .map(reason -> Refused.of(Cause.MAY_NOT_GO, false, List.of(reason)));
    }
}
