package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What only the commands read of an object. Sizes are in thousandths of a byte. */
public sealed interface ListedFact {
    /** The cluster was listed or dumped, so what it lacks of the usual kinds is not there. */
    record Listing() implements ListedFact {}

    /** The user may not read which copies drains have wiped, so no copy is proven to have data. */
    record WipedCopiesUnread() implements ListedFact {}

    /** A VolumeAttachment. */
    record Attachment(String volume, String node, String driver, boolean attached)
            implements ListedFact {}

    /**
     * A CSIStorageCapacity.
     *
     * @param largest the size of the largest volume that can be made
     */
    record Capacity(String storageClass, LabelSelector nodes, long largest, long total)
            implements ListedFact {}

    /** A CSIDriver whose capacity kube-scheduler follows. */
    record TrackedDriver(String name) implements ListedFact {}

    /** The drivers of a CSINode, and how many volumes it takes of those that have a limit. */
    record VolumeLimits(String node, Set<String> drivers, Map<String, Integer> most)
            implements ListedFact {}

    /**
     * A PersistentVolume that no claim has.
     *
     * @param size 0 when unknown
     * @param reservedFor {@code namespace/name} of the only claim that may get it; else empty
     */
    record FreeVolume(
            String name,
            String storageClass,
            long size,
            Set<AccessModes> access,
            boolean block,
            NodeAffinity affinity,
            String reservedFor)
            implements ListedFact {
        /** Whether its size and its modes are what a claim asks for. */
        public boolean satisfies(ClaimState claim) {
            return (size == 0 || size >= claim.request().size())
                    && block == claim.request().block()
                    && (claim.access() == AccessModes.UNKNOWN
                            || access.isEmpty()
                            || access.contains(claim.access()));
        }
    }

    /** A claim that kube-scheduler refuses: it is Lost, or else is being deleted. */
    record UnusableClaim(String key, boolean lost) implements ListedFact {}

    /** The zones that the label of a PersistentVolume without a node affinity names. */
    record VolumeZones(String volume, List<String> zones) implements ListedFact {}

    /** All labels of a Namespace. */
    record NamespaceLabels(String name, Map<String, String> labels) implements ListedFact {}

    /**
     * The status of a StatefulSet.
     *
     * @param key {@code namespace/name}
     * @param revision that of its next pod; empty when unknown
     * @param ready how many pods it calls Ready
     */
    record SetStatus(String key, String revision, int ready) implements ListedFact {}
}
