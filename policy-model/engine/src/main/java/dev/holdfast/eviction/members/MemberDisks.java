package dev.holdfast.eviction.members;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the data of a database's member is lost with the disks of some nodes. That is so
 * for a local volume, a hostPath or an emptyDir there, and for a replicated volume without a
 * current copy elsewhere.
 */
public final class MemberDisks {
    private MemberDisks() {}

    /**
     * Returns the first role of a pod in each of its policies. That role names its data volumes.
     */
    public static Stream<Role> firstRoles(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream()
                                .limit(1)
                                .map(role -> policy.roles().get(role).role()));
    }

    /** Whether some of a member's data lies only on these nodes. */
    public static boolean lieOn(
            ClusterView view, Role first, PodState pod, Predicate<String> nodes) {
        // A policy that takes volumes as always there does not keep a local disk.
        return pod.claims().isEmpty()
                ? (!first.volume().isAlwaysAvailable() || pod.needs().storesOnNode())
                        && pod.node()
                                .or(() -> DrainedPods.awaitedNode(view, pod))
                                .filter(nodes)
                                .isPresent()
                : DataVolume.of(view, first, pod).stream()
                        .anyMatch(data -> liesOn(view, pod, data, nodes));
    }

    /** The local disk of a Ready pod is on its node, whatever the volume's affinity says. */
    private static boolean liesOn(
            ClusterView view, PodState pod, DataVolume data, Predicate<String> nodes) {
        @Nullable VolumeState volume = data.volume();
        return (volume != null && DataVolume.liesOnlyOn(view, volume, nodes))
                || (data.isOnOneNode()
                        && Contradiction.isSeenReady(view, pod)
                        && pod.node().filter(nodes).isPresent());
    }
}
