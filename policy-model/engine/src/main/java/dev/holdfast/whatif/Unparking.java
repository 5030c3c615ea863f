package dev.holdfast.whatif;

import dev.holdfast.policy.Role;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets one parked member start, and leaves the other members of its StatefulSet parked.
 *
 * @param pod the member without its scheduling gate
 * @param command empty where nothing would recreate the pod
 * @param changes what the command does to the cluster
 */
public record Unparking(PodState pod, Optional<String> command, List<Change> changes) {
    public Unparking {
        changes = List.copyOf(changes);
    }

    /** For a member that {@link PodState#isParked is parked}. */
    public static Unparking of(ClusterView view, PodState parked) {
        PodState pod = parked.withoutParkedLabel();
        Change put = new Change.PodPut(pod);
        String name = pod.owner().map(PodState.Owner::name).orElse("");
        @Nullable StatefulSetState owner = view.owner(pod.namespace(), name);
        Optional<String> command =
                pod.ordinal().isPresent()
                        ? Optional.of(HoldfastCommand.unpark(pod.namespace(), pod.name()))
                        : pod.owner().map(_ -> Kubectl.delete(pod.namespace(), pod.name()));
        if (owner == null || !StatefulSetState.parks(view, pod)) {
            // The gate is left over, and a new pod does not get it.
            return new Unparking(pod, command, List.of(put));
        }
        Optional<Role.Members> rest =
                owner.parked().orElseThrow().without(pod.ordinal().orElseThrow());
        return new Unparking(
                pod, command, List.of(new Change.StatefulSetPut(owner.parking(rest)), put));
    }
}
