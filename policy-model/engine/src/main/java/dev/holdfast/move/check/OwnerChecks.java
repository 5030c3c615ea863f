package dev.holdfast.move.check;

import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a member's StatefulSet and policy must be like, so that it can be held and recreated. */
final class OwnerChecks {
    private OwnerChecks() {}

    static @Nullable StatefulSetState statefulSet(ClusterView view, PodState pod) {
        return pod.ordinal().isEmpty()
                ? null
                : view.owner(pod.namespace(), pod.owner().orElseThrow().name());
    }

    static Optional<PolicyMembers> policy(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .filter(policy -> !policy.rolesOf(pod).isEmpty())
                .findFirst();
    }

    static Refused noPolicy(PodState pod) {
        return Refused.of(
                Cause.NO_POLICY,
                "no DataPlacementPolicy in the cluster covers " + pod.key(),
                ToDo.of(
                        "install Holdfast, and apply a policy with enforcement: Enforce",
                        ShellCommand.of("holdfast", "init", "-n", pod.namespace())));
    }

    static Refused noStatefulSet(PodState pod) {
        if (pod.ordinal().isPresent()) {
            return Refused.of(
                    Cause.OWNER,
                    "StatefulSet %s was not found".formatted(pod.owner().orElseThrow().name()));
        }
        return Refused.of(
                Cause.OWNER,
                "%s belongs to %s, and only a member of a StatefulSet can be parked or get new PVCs"
                        .formatted(
                                pod.name(),
                                pod.owner()
                                        .map(owner -> owner.kind() + " " + owner.name())
                                        .orElse("no controller")),
                ToDo.of("do it as the manual of its operator says"));
    }

    /** Why the pod webhook would not hold a member for a moment; empty if it would. */
    static Optional<Refused> againstHolding(
            StatefulSetState owner, PolicyMembers policy, PodState pod) {
        // A preset's policy only warns, and gives no pod the label.
        if (policy.policy().generated()
                && !policy.isEnforced()
                && !pod.labels().containsKey(WellKnown.POLICY)) {
            return Optional.of(noPolicy(pod));
        }
        return owner.parked()
                .filter(held -> !owner.parallel() && !held.contains(pod.ordinal().orElseThrow()))
                .map(held -> {
                    String other = owner.name() + "-" + held.ordinals();
                    return Refused.of(
                            Cause.OWNER,
                            "the move of %s has not ended".formatted(other),
                            ToDo.of(
                                    "finish that first",
                                    HoldfastCommand.move(pod.namespace(), other)));
                });
    }

    /** Why a member cannot stay parked; empty if it can. */
    static Optional<Refused> againstParking(
            StatefulSetState owner, PolicyMembers policy, PodState pod) {
        return againstHolding(owner, policy, pod).or(() -> againstOrder(owner));
    }

    private static Optional<Refused> againstOrder(StatefulSetState owner) {
        return owner.parallel()
                ? Optional.empty()
                : Optional.of(
                        Refused.of(
                                Cause.OWNER,
                                "StatefulSet %s starts its pods in order (OrderedReady), so no member can be parked"
                                        .formatted(owner.name()),
                                ToDo.of(
                                        "recreate the StatefulSet with podManagementPolicy: Parallel")));
    }

    /** In order, a StatefulSet makes nothing for a member while one before it is not Ready. */
    static Optional<Refused> againstNextPod(ClusterView view, PodState pod) {
        @Nullable StatefulSetState owner = statefulSet(view, pod);
        if (owner == null) {
            return Optional.empty();
        }
        if (owner.scalesAway(pod)) {
            return Optional.of(
                    Refused.of(
                            Cause.OWNER,
                            "StatefulSet %s is scaled down, and makes no next %s"
                                    .formatted(owner.name(), pod.name())));
        }
        int before = owner.parallel() ? 0 : pod.ordinal().orElseThrow() - owner.firstOrdinal();
        for (int index = 0; index < before; index++) {
            String name = owner.pod(index).name();
            @Nullable PodState other = view.pod(pod.namespace(), name);
            if (other == null || !other.ready()) {
                return Optional.of(
                        Refused.of(
                                Cause.OWNER,
                                "StatefulSet %s starts its pods in order, and makes no next %s while %s is not Ready"
                                        .formatted(owner.name(), pod.name(), name),
                                ToDo.of("bring %s back first".formatted(name))));
            }
        }
        return Optional.empty();
    }
}
