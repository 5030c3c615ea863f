package dev.holdfast.fit;

import dev.holdfast.policy.Domain;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a member that is Pending for good, because its disk was made in the zone or on the node of
 * another member, and its own rules keep the two apart. A StorageClass that does not wait for the
 * pod causes that. Only a new disk in another place helps both the pod and the database.
 */
public final class MisplacedDisk {
    private MisplacedDisk() {}

    /**
     * Returns the name of the member that runs where this pod's disk is, if that keeps the pod
     * Pending.
     */
    public static Optional<String> besideWhom(ClusterView view, PodState pod) {
        if (!pod.isPending() || pod.isParked()) {
            return Optional.empty();
        }
        List<NodeAffinity> disks = UsableNodes.volumeAffinities(view, pod);
        if (disks.isEmpty() || disks.stream().allMatch(NodeAffinity::isEmpty)) {
            return Optional.empty();
        }
        Predicate<String> coversDisk =
                key -> !key.equals(Domain.NODE.key()) || UsableNodes.volumesFixNode(view, pod);
        boolean keepsApart =
                pod.needs().spread().stream()
                                .anyMatch(rule ->
                                        coversDisk.test(rule.topologyKey()) && isRefused(view, pod))
                        || pod.needs().antiAffinity().stream()
                                .anyMatch(term ->
                                        coversDisk.test(term.topologyKey())
                                                && term.selector().matches(pod.labels()));
        return !keepsApart
                ? Optional.empty()
                : view.policiesOf(pod).stream()
                        .flatMap(policy -> policy.members().stream())
                        .filter(other ->
                                other.owner().equals(pod.owner())
                                        && other.node()
                                                .map(view::node)
                                                .filter(node ->
                                                        disks.stream()
                                                                .allMatch(
                                                                        disk -> disk.matches(node)))
                                                .isPresent())
                        .map(PodState::name)
                        .min(Comparator.naturalOrder());
    }

    /** A spread constraint allows several pods in one place, so it must be evaluated. */
    private static boolean isRefused(ClusterView view, PodState pod) {
        NodeFit room = new NodeFit(view);
        return Arrays.stream(view.matching(UsableNodes.volumeAffinities(view, pod).getFirst()))
                .limit(1)
                .mapToObj(view::node)
                .allMatch(node ->
                        node != null
                                && room.obstacle(pod, node)
                                        .filter(it -> it.kind() == Obstacle.Kind.TopologySpread)
                                        .isPresent());
    }

    /** Returns the advice for such a pod, as a clause. */
    public static String advice(PodState pod, String other) {
        return "the disk of %s is in the same place as %s, and their rules keep them apart. If the other members have all its data, give it a new disk elsewhere, which deletes that data; holdfast survive says where"
                .formatted(pod.name(), other);
    }
}
