package dev.holdfast.eviction.storage;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.storage.ReplacedCopy.NoData;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NamedPlaces;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of the volumes that have data on each node's disks, or may have. It is used before a
 * node is wiped.
 *
 * <p>It starts from the volumes and not from the pods, so it also finds a volume that no pod
 * mounts, or that has lost its claim or its PersistentVolume. Creating it looks at every volume.
 */
final class NodeDisks {
    private final ClusterView view;
    private final Map<String, List<VolumeState>> byNode = new HashMap<>();

    /**
     * The volumes with data whose nodes are unknown. Those with the same driver and node affinity
     * hold up the same nodes, so the first by name stands for all.
     */
    private final Map<List<Object>, VolumeState> unlocated = new HashMap<>();

    NodeDisks(ClusterView view) {
        this.view = view;
        view.forEachVolume(volume -> add(DataVolume.placed(view, volume)));
    }

    /** Lists a volume under each node that has its data, or as one whose nodes are unknown. */
    private void add(VolumeState volume) {
        List<String> nodes = nodesOf(volume).distinct().toList();
        nodes.forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(volume));
        if (nodes.isEmpty() && isUnlocated(volume) && whyNoData(view, volume).isEmpty()) {
            unlocated.merge(
                    List.of(
                            volume.driver(),
                            volume.isUnlisted() ? NodeAffinity.ANYWHERE : volume.affinity()),
                    volume,
                    BinaryOperator.minBy(Comparator.comparing(VolumeState::name)));
        }
    }

    /**
     * A local volume is also on the node of a pod that runs with it, whatever its affinity says.
     */
    private Stream<String> nodesOf(VolumeState volume) {
        if (volume.copies() instanceof Copies.Listed listed) {
            return listed.withData();
        }
        boolean local =
                !(volume.copies() instanceof Copies.Elsewhere)
                        && (VolumeState.isOnANode(volume.driver())
                                || (volume.copies() instanceof Copies.FromAffinity
                                        && NamedPlaces.of(volume.affinity())
                                                .isOne(NamedPlaces.Kind.Nodes)));
        return Stream.concat(
                DataVolume.nodesWithDisk(view, volume).stream().map(NodeState::name),
                view.usersOf(volume.name()).stream()
                        .filter(pod ->
                                local
                                        && (isUnlocated(volume)
                                                || Contradiction.isSeenReady(view, pod)))
                        .flatMap(pod -> pod.node().stream()));
    }

    /** Whether a volume is known to keep its data on nodes, and nothing says on which. */
    static boolean isUnlocated(VolumeState volume) {
        return volume.isUnlisted()
                || (VolumeState.isOnANode(volume.driver())
                        && (volume.copies() instanceof Copies.Unknown
                                || (volume.copies() instanceof Copies.FromAffinity
                                        && volume.affinity().isEmpty())));
    }

    /** Returns the volumes that are on a node or may be, by name. */
    List<VolumeState> on(String name) {
        NodeState node = requireNonNull(view.node(name), name);
        return Stream.concat(
                        byNode.getOrDefault(name, List.of()).stream(),
                        unlocated.values().stream()
                                .filter(volume ->
                                        volume.isUnlisted()
                                                ? node.mayHaveCopyOf(volume)
                                                : volume.affinity().matches(node)))
                .sorted(Comparator.comparing(VolumeState::name))
                .toList();
    }

    /** Returns the fact that shows that a volume has no data to keep, if there is one. */
    static Optional<NoData> whyNoData(ClusterView view, VolumeState volume) {
        if (DataVolume.isEmpty(view, volume)) {
            return Optional.of(NoData.NEVER_WRITTEN);
        }
        @Nullable ClaimState claim = view.boundClaim(volume.name());
        if (claim != null && isEphemeral(view, claim)) {
            return Optional.of(NoData.EPHEMERAL);
        }
        return switch (volume.retention()) {
            case KEPT, TERMINATING, NOT_IN_STORAGE -> Optional.empty();
            case AVAILABLE -> Optional.of(NoData.AVAILABLE).filter(_ -> claim == null);
            case RELEASED_FOR_DELETION -> Optional.of(NoData.RELEASED).filter(_ -> claim == null);
            // A finalizer may keep the volume for as long as a pod uses it.
            case BEING_DELETED ->
                    Optional.of(NoData.BEING_DELETED)
                            .filter(_ -> view.usersOf(volume.name()).isEmpty());
        };
    }

    /**
     * Kubernetes names such a claim after its pod and the pod's volume. Any other claim that is
     * being deleted may leave a retained volume behind.
     */
    private static boolean isEphemeral(ClusterView view, ClaimState claim) {
        return claim.deleted()
                && view.podsOf(claim.namespace(), claim.name()).stream()
                        .flatMap(name -> Stream.ofNullable(view.pod(claim.namespace(), name)))
                        .anyMatch(pod ->
                                pod.claims().stream()
                                        .anyMatch(mount ->
                                                claim.name()
                                                        .equals(
                                                                pod.name()
                                                                        + "-"
                                                                        + mount.volume())));
    }
}
