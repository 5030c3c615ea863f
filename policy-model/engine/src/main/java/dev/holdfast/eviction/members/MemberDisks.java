package dev.holdfast.eviction.members;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.List;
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
        return !DataLoss.of(view, first, pod, new DataStep.Replace(nodes)).isEmpty();
    }

    /** Whether one of a member's data volumes lies only on these nodes. */
    static boolean claimsLieOn(
            ClusterView view, Role first, PodState pod, Predicate<String> nodes) {
        return DataVolume.of(view, first, pod).stream()
                .anyMatch(data -> liesOn(view, pod, data, nodes));
    }

    /** Returns the names of the nodes of which each alone has some of a pod's data as a member. */
    public static Stream<String> nodesOf(ClusterView view, PodState pod) {
        return firstRoles(view, pod)
                .flatMap(role -> nodesOf(view, role, pod).stream())
                .map(NodeState::name)
                .distinct();
    }

    /** Whether some of a pod's data as a member lies only on these nodes. */
    public static boolean lieOn(ClusterView view, PodState pod, Predicate<String> nodes) {
        return firstRoles(view, pod).anyMatch(role -> lieOn(view, role, pod, nodes));
    }

    /** Returns the nodes of which each alone has some of a member's data. */
    static List<NodeState> nodesOf(ClusterView view, Role first, PodState pod) {
        Stream<String> ofVolumes =
                DataVolume.of(view, first, pod).stream()
                        .flatMap(data -> Stream.ofNullable(data.volume()))
                        .flatMap(volume ->
                                volume.copies() instanceof Copies.Listed listed
                                        ? listed.withData()
                                        : DataVolume.nodesWithDisk(view, volume).stream()
                                                .map(NodeState::name));
        return Stream.concat(DrainedPods.presentOrAwaitedNode(view, pod).stream(), ofVolumes)
                .distinct()
                .filter(node -> lieOn(view, first, pod, node::equals))
                .flatMap(node -> Stream.ofNullable(view.node(node)))
                .toList();
    }

    /** The local disk of a Ready pod is on its node, whatever the volume's affinity says. */
    static boolean liesOn(
            ClusterView view, PodState pod, DataVolume data, Predicate<String> nodes) {
        @Nullable VolumeState volume = data.volume();
        return (volume != null && DataVolume.liesOnlyOn(view, volume, nodes))
                || (data.isOnOneNode()
                        && Contradiction.isSeenReady(view, pod)
                        && pod.node().filter(nodes).isPresent());
    }
}
