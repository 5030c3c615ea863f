package dev.holdfast.cluster.object;

import dev.holdfast.cluster.vendor.BackingImage;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorageClassState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What Holdfast keeps of one Kubernetes object after reading it, with one record for each kind. A
 * cluster's objects are too large to keep whole, so most records have only the fields that
 * decisions depend on. The view of the cluster is built from these records.
 */
public sealed interface ObservedObject {
    /**
     * A core/v1 Node.
     *
     * @param changed when its condition Ready last changed, in seconds since the epoch; 0 when
     *     unknown
     */
    record OfNode(NodeState node, long changed) implements ObservedObject {}

    /** A storage.k8s.io/v1 CSINode, which has the name of its Node. */
    record OfDrivers(Set<String> names) implements ObservedObject {}

    /** A storage.k8s.io/v1 CSIDriver. */
    record OfCsiDriver(boolean attachRequired) implements ObservedObject {}

    /** A core/v1 Pod. */
    record OfPod(PodState pod) implements ObservedObject {}

    /** A core/v1 PersistentVolumeClaim. */
    record OfClaim(ClaimState claim) implements ObservedObject {}

    /** A core/v1 PersistentVolume. */
    record OfVolume(PersistentVolume volume) implements ObservedObject {}

    /** A storage.k8s.io/v1 StorageClass. */
    record OfStorageClass(StorageClassState storageClass) implements ObservedObject {}

    /** An apps/v1 StatefulSet. */
    record OfStatefulSet(StatefulSetState owner) implements ObservedObject {}

    /**
     * A core/v1 Namespace.
     *
     * @param protect the value of its label {@code holdfast.dev/protect}
     */
    record OfNamespace(
            Optional<String> protect,
            Optional<String> locality,
            boolean terminating,
            boolean optsOutOfMoves)
            implements ObservedObject {}

    /** The Lease of {@code holdfast drain}, with the nodes whose disks drains have wiped. */
    record OfDrains(List<WipedNode> wiped) implements ObservedObject {}

    /** A storage system's backing image. */
    record OfBackingImage(BackingImage image) implements ObservedObject {}

    /** An object of which only the commands read something. */
    record OfListed(ListedFact fact) implements ObservedObject {}

    /** A DataPlacementPolicy. */
    record OfPolicy(DataPlacementPolicy policy) implements ObservedObject {}

    /** A DataReport. */
    record OfReport(ReportState report) implements ObservedObject {}

    /** An object of a storage system, which may say several things. */
    record OfStorage(List<StorageFact> facts) implements ObservedObject {
        public OfStorage {
            facts = List.copyOf(facts);
        }
    }

    /** An object that is passed on unread, because the caller wants all of it. */
    record OfOther(Map<?, ?> object) implements ObservedObject {}
}
