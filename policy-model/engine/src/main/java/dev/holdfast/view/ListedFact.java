package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.view.storage.AccessModes;
import dev.holdfast.view.storage.DiskImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A fact from an object that Holdfast's commands list once, and that the running service does not
 * watch, such as a ResourceQuota or a VolumeAttachment. The dry run and {@code why} use these facts
 * to predict Kubernetes more exactly. Sizes are in thousandths of a byte.
 */
public sealed interface ListedFact {
    /**
     * Says that the view comes from a complete list or dump, so that a missing StorageClass really
     * does not exist.
     */
    record Listing() implements ListedFact {}

    /** The user may not read which copies drains have wiped, so no copy is proven to have data. */
    record WipedCopiesUnread() implements ListedFact {}

    /**
     * The cluster is from a dump of a release that did not keep all {@link
     * StorageClassState.Terms}.
     */
    record ClassTermsUnread() implements ListedFact {}

    /** The cluster is from a dump that may lack StorageClass parameters which are not modelled. */
    record ParameterNamesUnread() implements ListedFact {}

    /**
     * A storage system that keeps {@link DiskImage}s, whether or not the cluster has it. A view has
     * this fact for all such systems. In one without any, every driver may keep images.
     */
    record KeepsImages(DiskImage.Source source) implements ListedFact {}

    /** All snapshots or backing images of a storage system. Without this, they were not read. */
    record DiskImages(DiskImage.Source source, List<DiskImage> all) implements ListedFact {}

    /**
     * The read of a storage system's snapshots or backing images has failed, and not for lack of a
     * permission.
     *
     * @param cause a clause for users
     */
    record DiskImagesFailed(DiskImage.Source source, String cause) implements ListedFact {}

    /**
     * Something that tells what a storage system keeps on the disks of its nodes was not read.
     *
     * @param cause a clause for users
     * @param remedy how to let Holdfast read it
     */
    record StorageUnread(String driver, String cause, String remedy) implements ListedFact {}

    /** A VolumeSnapshotContent whose data may be a {@link DiskImage}. */
    record SnapshotContent(DiskImage.Source source, String name) implements ListedFact {}

    /**
     * A drain has begun to wipe the disks of a node.
     *
     * @param at in seconds since the epoch
     */
    record WipedDisks(String node, long at) implements ListedFact {}

    /**
     * A Deployment or a CronJob whose pods may write data to hostPaths. It tells where that data
     * may be, also while no pod runs.
     *
     * @param workload as kubectl names it, such as {@code cronjob/backup}
     * @param template has the workload's name, and the labels, hostPaths and constraints of its
     *     pods
     * @param created in seconds since the epoch; 0 when unknown
     */
    record WorkloadWithHostPaths(String workload, PodState template, long created)
            implements ListedFact {

        /** Returns the nodes that the template allows. */
        public NodeAffinity affinity() {
            return template.constraints().affinity();
        }
    }

    /**
     * Deployments or CronJobs could not be listed, so the hostPaths that they have left are
     * unknown.
     *
     * @param resource as kubectl names it
     */
    record UnlistedWorkloads(String resource) implements ListedFact {}

    /** A Ready node whose kubelet has stopped renewing its Lease, so that it may be dead. */
    record SilentNode(String name) implements ListedFact {}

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
            String reservedFor,
            Map<String, String> labels)
            implements ListedFact {
        /** Whether its size and its modes are what a claim asks for. */
        public boolean satisfies(ClaimState claim) {
            return (size == 0 || size >= claim.request().size())
                    && block == claim.request().block()
                    && (claim.access() == AccessModes.UNKNOWN
                            || access.isEmpty()
                            || access.contains(claim.access()));
        }

        /**
         * Whether Kubernetes may choose it for a claim of its StorageClass that names no volume.
         */
        public boolean fits(ClaimState claim) {
            return satisfies(claim)
                    && (reservedFor.isEmpty()
                            ? claim.request()
                                    .selector()
                                    .orElse(LabelSelector.EVERYTHING)
                                    .matches(labels)
                            : reservedFor.equals(claim.key()));
        }
    }

    /** A claim that kube-scheduler refuses: it is Lost, or else is being deleted. */
    record UnusableClaim(String key, boolean lost) implements ListedFact {}

    /** A claim whose volume is still smaller than its request. */
    record GrowingClaim(String key, long capacity) implements ListedFact {}

    /** A PersistentVolume whose claim was deleted. No other claim gets it. */
    record ReleasedVolume(String name) implements ListedFact {}

    /** The zones that the label of a PersistentVolume without a node affinity names. */
    record VolumeZones(String volume, List<String> zones) implements ListedFact {}

    /**
     * All labels of a Namespace, and what its annotations give its pods.
     *
     * @param limitsDaemons whether DaemonSets make pods only for the nodes of that selector, as in
     *     OpenShift
     */
    record NamespaceLabels(
            String name,
            Map<String, String> labels,
            Map<String, String> nodeSelector,
            List<SchedulingConstraints.Toleration> tolerations,
            boolean limitsDaemons)
            implements ListedFact {}

    /** A LimitRange, with the defaults that the API server fills in. */
    record LimitRange(String namespace, String name, List<Limit> limits) implements ListedFact {}

    /**
     * One item of a LimitRange.
     *
     * @param type {@code Container}, {@code Pod} or {@code PersistentVolumeClaim}
     */
    record Limit(
            String type,
            Map<String, Long> min,
            Map<String, Long> max,
            Map<String, Long> defaultLimit,
            Map<String, Long> defaultRequest,
            Map<String, Long> maxRatio) {}

    /**
     * A ResourceQuota.
     *
     * @param used from its status; empty for a quota that is still to be applied
     * @param scopes both {@code scopes} and {@code scopeSelector}, with the scope's name as the key
     */
    record Quota(
            String namespace,
            String name,
            Map<String, Long> hard,
            Map<String, Long> used,
            List<NodeAffinity.Requirement> scopes)
            implements ListedFact {}

    /** A PriorityClass. */
    record PriorityClass(String name, PodNeeds.Priority priority, boolean byDefault)
            implements ListedFact {}

    /** An extended resource that a DeviceClass serves, so that nodes need not list it. */
    record DeviceResource(String name) implements ListedFact {}

    /** A fact that only the code of one storage system reads, such as its {@link ClassRules}. */
    non-sealed interface OfVendor extends ListedFact {
        /** Returns the name by which {@link ListedFacts#about} finds it. */
        String subject();
    }

    /**
     * A workload or an operator's resource with all its fields, which a plan compares with its
     * manifest.
     *
     * @param id its kind with its API group, and its {@code namespace/name}
     */
    record StoredObject(String id, Map<?, ?> object) implements ListedFact {}

    /**
     * How a StatefulSet of a manifest is applied to the stored one.
     *
     * @param key {@code namespace/name}
     * @param keepsCount it has no {@code replicas}
     * @param recreates its update strategy is {@code Recreate}
     * @param atOnce how many pods a rolling update may stop together
     * @param inPercent whether that is a share of its replicas
     * @param partition how many of its first pods an update leaves alone
     */
    record SetUpdate(
            String key,
            boolean keepsCount,
            boolean recreates,
            int atOnce,
            boolean inPercent,
            int partition)
            implements ListedFact {
        /**
         * Returns how many of so many pods may be stopped together. Kubernetes documents that it
         * rounds up.
         */
        public int atOnceOf(int replicas) {
            return inPercent
                    ? (int) Math.min(replicas, Math.ceilDiv((long) atOnce * replicas, 100))
                    : atOnce;
        }
    }

    /**
     * What limits the places of a volume that exists.
     *
     * @param closingLabel it neither attaches nor has a copy on a node where this label is true
     */
    record VolumePlaces(
            String volume, Optional<String> closingLabel, Optional<UnplacedVolume> unplaced)
            implements ListedFact {}

    /**
     * A volume for whose copies its storage system has found too few disks.
     *
     * @param system its name for people
     * @param message in the system's own words; may be empty
     * @param ofTags whether the message blames what the class selects
     * @param rules those of the system, which may find what the class selects in vain
     * @param tagsRemedy what to do if no disk has what the class selects
     * @param roomRemedy what to do otherwise
     */
    record UnplacedVolume(
            String volume,
            String system,
            String message,
            boolean ofTags,
            ClassRules.Source rules,
            String tagsRemedy,
            String roomRemedy) {}

    /**
     * The status of a StatefulSet.
     *
     * @param key {@code namespace/name}
     * @param revision that of its template; empty when unknown
     * @param firstUpdated the first ordinal that gets this revision, by its partition
     * @param ready how many pods it calls Ready
     */
    record SetStatus(String key, String revision, long firstUpdated, int ready)
            implements ListedFact {
        /** Returns the revision that a pod has when it is created next; empty when unknown. */
        public String revisionOf(PodState pod) {
            return pod.ordinal().orElse(0) < firstUpdated ? "" : revision;
        }
    }
}
