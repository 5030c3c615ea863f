package dev.holdfast.view;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.storage.DiskSpace;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One change of a cluster, as a watch reports it or a dump lists it. {@link ClusterView#apply}
 * returns the view after a change. A what-if question applies made-up changes in the same way.
 */
public sealed interface Change {
    /** A Node was added or changed. */
    record NodePut(NodeState node) implements Change {}

    /** A Node is gone. */
    record NodeGone(String name) implements Change {}

    /** A Pod was added or changed. */
    record PodPut(PodState pod) implements Change {}

    /** A Pod is gone. */
    record PodGone(String namespace, String name) implements Change {}

    /** A PersistentVolumeClaim was added or changed. */
    record ClaimPut(ClaimState claim) implements Change {}

    /** A PersistentVolumeClaim is gone. */
    record ClaimGone(String namespace, String name) implements Change {}

    /** A PersistentVolume, or what its storage says about its copies, was added or changed. */
    record VolumePut(VolumeState volume) implements Change {}

    /** A PersistentVolume is gone. */
    record VolumeGone(String name) implements Change {}

    /** A StorageClass was added or changed. */
    record StorageClassPut(StorageClassState storageClass) implements Change {}

    /** What a storage system says about itself is new or has changed. */
    record StorageSystemPut(StorageSystemState system) implements Change {}

    /** How to tell whether the managers of storage systems run. It replaces the earlier list. */
    record ManagersPut(List<StorageManagers> all) implements Change {}

    /** The free space of a storage system on a node; empty if it is not known any more. */
    record DiskSpacePut(String system, String node, Optional<DiskSpace> space) implements Change {}

    /** A CSIDriver was added, changed or removed. One that is gone requires no attachment. */
    record DriverPut(String name, boolean attachRequired) implements Change {}

    /** A StorageClass is gone. */
    record StorageClassGone(String name) implements Change {}

    /** A StatefulSet was added or changed. */
    record StatefulSetPut(StatefulSetState owner) implements Change {}

    /** A StatefulSet is gone. */
    record StatefulSetGone(String namespace, String name) implements Change {}

    /** A policy was added or changed, and is no longer a {@link PendingPolicy}. */
    record PolicyPut(DataPlacementPolicy policy) implements Change {}

    /** A policy exists, or has a new version, that is still loading or cannot be read. */
    record PolicyPending(PendingPolicy policy) implements Change {}

    /** A DataReport was added or changed. */
    record ReportPut(ReportState report) implements Change {}

    /** A DataReport is gone. */
    record ReportGone(String namespace, String name) implements Change {}

    /** What presets know about the databases of a namespace has changed. */
    record FactsPut(String namespace, DatabaseFacts facts) implements Change {}

    /**
     * The label {@code holdfast.dev/protect} of a namespace has changed. Empty means not protected.
     */
    record ProtectionPut(String namespace, Optional<Enforcement> enforcement) implements Change {}

    /** A namespace has got or lost its objection to the moves that nobody asked for. */
    record MovesOptOutPut(String namespace, boolean optsOut) implements Change {}

    /**
     * The watches of a namespace have not delivered their first lists yet, or now have.
     *
     * @param namespace empty for all namespaces at once
     * @param half true while objects may be missing
     */
    record HalfRead(String namespace, boolean half) implements Change {}

    /**
     * The label {@code holdfast.dev/locality} of a namespace has changed. It applies to pods
     * without a policy.
     *
     * @param namespace empty for the default of all namespaces without the label
     * @param mode empty if the label was removed
     */
    record LocalityPut(String namespace, Optional<DataLocality.Mode> mode) implements Change {}

    /** The further names that Holdfast's kube-scheduler serves. */
    record AliasesPut(Set<String> names) implements Change {}

    /** What the probes of an installation have shown of the cluster's own kube-scheduler. */
    record SchedulerPut(Schedulers.State state) implements Change {}

    /** Adds facts that only the commands read; see {@link ListedFact}. */
    record ListedPut(List<ListedFact> facts) implements Change {}

    /** A policy is gone. */
    record PolicyGone(String namespace, String name) implements Change {}
}
