package dev.holdfast.dryrun.plan;

import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.CopyVerdict;
import dev.holdfast.view.ClassRules;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeLayout.Trait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells which of the {@link CopyPlaces} of a new volume keep their room, however the plan's other
 * new volumes are placed.
 */
final class StorageRoom {
    private final ClusterView view;
    private final StorageClassState storageClass;
    private final ClassRules rules;
    private final VolumeLayout layout;
    private final long size;
    private final CopyPlaces places;

    /**
     * The total size of a plan's new volumes on one storage system.
     *
     * @param alike whether they all have the same StorageClass
     */
    record Demand(long bytes, boolean alike) {}

    StorageRoom(ClusterView view, StorageClassState storageClass, long size) {
        this.size = size;
        this.places = CopyPlaces.of(view, storageClass, size);
        this.view = view;
        this.storageClass = storageClass;
        this.rules = storageClass.layout().rules(view);
        this.layout = rules.layout();
    }

    CopyHosts hosts(Demand demand) {
        List<NodeState> possible =
                view.nodes().stream().filter(allowedByTopology()).filter(this::takesCopy).toList();
        boolean untagged = !layout.has(Trait.TAGGED);
        Map<List<String>, List<NodeState>> zones =
                possible.stream()
                        .collect(
                                Collectors.groupingBy(
                                        node -> CopyHosts.values(layout.places().apartBy(), node)));
        int perZone =
                demand.alike() ? Math.max(1, layout.copies() - zones.size() + 1) : possible.size();
        Set<List<String>> roomy =
                zones.keySet().stream()
                        .filter(zone ->
                                keepsRoom(
                                        zones.getOrDefault(zone, List.of()),
                                        demand.bytes() - size,
                                        perZone))
                        .collect(Collectors.toSet());
        List<NodeState> certain =
                possible.stream()
                        .filter(node ->
                                takes(node, demand.bytes()).orElse(untagged)
                                        || (!layout.has(Trait.ONLY_BESIDE_COPY)
                                                && roomy.contains(
                                                        CopyHosts.values(
                                                                layout.places().apartBy(), node))))
                        .toList();
        boolean oneIsEnough =
                rules.startsDegraded()
                        || (layout.has(Trait.SHARES_NODES) && slots(possible) >= layout.copies());
        return new CopyHosts(layout, oneIsEnough ? 1 : layout.copies(), possible, certain);
    }

    /** A node whose disks were not read is assumed to have room. One that seems full is not. */
    private boolean takesCopy(NodeState node) {
        CopyVerdict verdict = places.on(node);
        return !verdict.isNo() && verdict != CopyVerdict.SEEMS_FULL;
    }

    /**
     * {@code allowedTopologies} is about the pods. It confines LINSTOR's copies only as far as the
     * pod must be near them, and Longhorn's and Mayastor's not at all.
     */
    private Predicate<NodeState> allowedByTopology() {
        NodeAffinity allowed = storageClass.affinity();
        List<String> reach = layout.places().reachedWithin();
        if (!layout.has(Trait.ONLY_BESIDE_COPY)) {
            return _ -> true;
        }
        if (reach.isEmpty() || allowed.isEmpty()) {
            return allowed::matches;
        }
        Set<List<String>> near =
                view.nodes().stream()
                        .filter(allowed::matches)
                        .map(node -> CopyHosts.values(reach, node))
                        .collect(Collectors.toSet());
        return node -> near.contains(CopyHosts.values(reach, node));
    }

    /** Whether a node has a disk with so many bytes left; empty if its disks were not read. */
    private Optional<Boolean> takes(NodeState node, long bytes) {
        return places.roomOn(node).map(disks -> disks.stream().anyMatch(room -> room >= bytes));
    }

    private long slots(List<NodeState> nodes) {
        long perDisk = layout.has(Trait.OWN_DISKS) ? 1 : Long.MAX_VALUE;
        return nodes.stream()
                .flatMap(node ->
                        places.roomOn(node).orElse(List.of(size * layout.copies())).stream())
                .mapToLong(room -> Math.min(perDisk, Math.max(0, room) / Math.max(1, size)))
                .sum();
    }

    /**
     * Whether a zone still has its nodes for this volume, however the others are placed. To close a
     * disk, they must use all of it but this volume's size.
     *
     * @param others the bytes of the other volumes
     * @param perZone how many copies of one volume a zone may get
     */
    private boolean keepsRoom(List<NodeState> zone, long others, int perZone) {
        int copies = Math.min(perZone, zone.size());
        double spare =
                zone.stream()
                        .mapToDouble(node ->
                                places.roomOn(node).orElse(List.of()).stream()
                                        .mapToDouble(room -> Math.max(0, room - size))
                                        .sum())
                        .sorted()
                        .limit(zone.size() - copies + 1L)
                        .sum();
        return spare > 0 && spare >= (double) others * copies;
    }
}
