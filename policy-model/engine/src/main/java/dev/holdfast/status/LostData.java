package dev.holdfast.status;

import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Volumes whose copies all lay on nodes that the cluster no longer has. Their member stays Pending.
 * The disk may still be there, for example in a node with a new name.
 */
final class LostData {
    private LostData() {}

    /**
     * What to do about a member's volume that is lost; empty when it is not.
     *
     * @param othersHaveData whether all data of the database is known to have another copy
     */
    static Optional<String> of(
            ClusterView view, PodState pod, DataVolume data, BooleanSupplier othersHaveData) {
        Collection<String> nodes = data.volume() == null ? List.of() : goneNodes(view, data);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String advice =
                othersHaveData.getAsBoolean()
                        ? toStartEmpty(pod)
                        : "Keep PVC %s: no other member is known to have that data. If a node still has the disk, "
                                + (data.isListed()
                                        ? "add it to the storage system again"
                                        : "make a PersistentVolume for it that names this node")
                                + ". Otherwise restore a backup";
        return Optional.of(
                "all data of pod %s was on %s, which no longer exists. %s"
                        .formatted(
                                pod.name(),
                                String.join(" and ", new TreeSet<>(nodes)),
                                advice.formatted(data.mount().claim())));
    }

    /** Returns a format that takes the name of the claim. */
    private static String toStartEmpty(PodState pod) {
        return pod.ordinal().isPresent()
                ? "To replace PVC %s by an empty one, once the other members are known to have its data: "
                        + HoldfastCommand.move(pod.namespace(), pod.name())
                : "Check in the database that the other members have all data. Then delete PVC %s and the pod, so that it starts empty";
    }

    /** What the volume calls its nodes; empty unless all are gone. */
    private static Collection<String> goneNodes(ClusterView view, DataVolume data) {
        if (data.copies() instanceof Copies.Listed listed) {
            boolean there =
                    listed.withData().anyMatch(host -> view.nodeId(host) >= 0)
                            || (listed.traits().outside()
                                    && listed.withData()
                                            .anyMatch(
                                                    host -> !listed.has(host, Copy.State.Leaving)));
            return there ? List.of() : listed.withData().toList();
        }
        NamedPlaces places = NamedPlaces.of(data.affinity());
        return data.copies() instanceof Copies.FromAffinity
                        && places.kind() == NamedPlaces.Kind.Nodes
                        && view.matching(data.affinity()).length == 0
                ? places.values()
                : List.of();
    }
}
