package dev.holdfast.view;

import dev.holdfast.view.storage.AccessModes;
import dev.holdfast.view.storage.CsiMigration;
import dev.holdfast.view.storage.VolumeRetention;
import java.util.Map;
import java.util.Set;

/**
 * A PersistentVolume, together with what its storage system says about the copies of its data.
 * Longhorn calls these copies replicas, and LINSTOR resources.
 *
 * <p>A volume that only its storage system knows is represented, too: see {@link
 * #withoutPersistentVolume}.
 *
 * @param affinity the nodes that can attach it; empty for all
 * @param copies where its data is stored
 * @param driver the CSI driver or plug-in, empty when unknown
 * @param attributes the CSI {@code volumeAttributes} that tell where Ceph keeps it: {@code
 *     clusterID}, {@code pool}, {@code dataPool} and {@code fsName}. A local volume that a drain
 *     has wiped has its node as {@code holdfast.dev/wiped}
 * @param stored its annotation {@code holdfast.dev/stored}, or empty
 * @param storageClass the name of its StorageClass, or empty
 * @param created when the PersistentVolume was created, in seconds since the epoch; 0 when unknown
 */
public record VolumeState(
        String name,
        NodeAffinity affinity,
        Copies copies,
        String driver,
        Map<String, String> attributes,
        String stored,
        AccessModes access,
        String storageClass,
        VolumeRetention retention,
        long created) {
    /**
     * The attribute with the CSI handle, where a command needs it and it is not the volume's name.
     */
    public static final String HANDLE = "volumeHandle";

    /** Stands between the storage system's name for a volume and the name of that system. */
    private static final String OF_SYSTEM = " of ";

    private static final String UNREAD = "*";

    /**
     * Begins the name of a planned volume, which then reads well after "volume". No real name has a
     * space.
     */
    private static final String PLANNED = "of PVC ";

    private static final Set<String> CLOUD_SERVICES =
            Set.of(
                    "efs.csi.aws.com",
                    "fsx.csi.aws.com",
                    "fsx.openzfs.csi.aws.com",
                    "s3.csi.aws.com",
                    "file.csi.azure.com",
                    "azureFile",
                    "blob.csi.azure.com",
                    "azurelustre.csi.azure.com",
                    "filestore.csi.storage.gke.io",
                    "gcsfuse.csi.storage.gke.io",
                    "lustre.csi.storage.gke.io",
                    "parallelstore.csi.storage.gke.io",
                    "nasplugin.csi.alibabacloud.com",
                    "ossplugin.csi.alibabacloud.com",
                    "fss.csi.oraclecloud.com",
                    "vpc.file.csi.ibm.io");

    public VolumeState {
        attributes = Map.copyOf(attributes);
    }

    /** Creates a volume without a StorageClass, whose data is wanted. */
    public VolumeState(
            String name,
            NodeAffinity affinity,
            Copies copies,
            String driver,
            Map<String, String> attributes,
            String stored,
            AccessModes access) {
        this(
                name,
                affinity,
                copies,
                driver,
                attributes,
                stored,
                access,
                "",
                VolumeRetention.KEPT,
                0);
    }

    /** Creates a volume without attributes, annotation and access modes. */
    public VolumeState(String name, NodeAffinity affinity, Copies copies, String driver) {
        this(name, affinity, copies, driver, Map.of(), "", AccessModes.UNKNOWN);
    }

    /**
     * Returns whether a volume plug-in keeps its data on one node's disk, however many nodes the
     * affinity matches.
     */
    public static boolean isOnANode(String driver) {
        return driver.equals("local") || driver.equals("hostPath");
    }

    /**
     * Whether a driver mounts a file or object service of a cloud, which keeps nothing on a node.
     */
    public static boolean isCloudService(String driver) {
        return CLOUD_SERVICES.contains(driver);
    }

    /** Stands for whichever existing PersistentVolume a claim without a StorageClass will get. */
    public static VolumeState unchosen(ClaimState claim) {
        return new VolumeState(
                PLANNED + claim.key(),
                NodeAffinity.ANYWHERE,
                new Copies.Unknown("nothing tells which PersistentVolume it gets", false),
                "",
                Map.of(),
                "",
                claim.access());
    }

    /** Returns the volume that a plan expects for a claim. */
    public static VolumeState planned(
            ClaimState claim, StorageClassState made, NodeAffinity affinity, Copies copies) {
        return new VolumeState(
                PLANNED + claim.key(),
                affinity,
                copies,
                CsiMigration.driverOf(made.provisioner()),
                made.layout().attributes(),
                "",
                claim.access());
    }

    /**
     * Returns the name in a view of a volume that has no PersistentVolume, such as {@code pvc-1 of
     * longhorn}. No claim can be bound to that name.
     */
    public static String withoutPersistentVolume(String nameInStorage, String system) {
        return nameInStorage + OF_SYSTEM + system;
    }

    /**
     * Returns a stand-in for the volumes of a storage system that has no PersistentVolume and
     * cannot be read. It may keep volumes that Kubernetes does not know.
     */
    public static VolumeState unread(String system, String driver, String cause) {
        return new VolumeState(
                withoutPersistentVolume(UNREAD, system),
                NodeAffinity.ANYWHERE,
                new Copies.Unknown(cause),
                driver);
    }

    /** Returns whether this is a stand-in that {@link #unread} has made. */
    public boolean standsForUnreadVolumes() {
        return name.startsWith(UNREAD + OF_SYSTEM);
    }

    /** Returns a volume's name without what {@link #withoutPersistentVolume} has added. */
    public static String plainName(String name) {
        int end = name.lastIndexOf(OF_SYSTEM);
        return end < 0 ? name : name.substring(0, end);
    }

    /** Returns what its storage system calls it. */
    public String nameInStorage() {
        return attributes.getOrDefault(HANDLE, plainName(name));
    }

    /** Whether Kubernetes knows the volume, and not only its storage system. */
    public boolean hasPersistentVolume() {
        return !name.contains(OF_SYSTEM);
    }

    /** Returns whether the volume does not exist yet, and a dry run expects it. */
    public boolean isPlanned() {
        return name.startsWith(PLANNED);
    }

    /** Returns whether the storage system says that the volume never held data. */
    public boolean isUnused() {
        return (copies instanceof Copies.Listed listed && listed.traits().unused())
                || (copies instanceof Copies.Unknown unknown && unknown.unused());
    }

    /**
     * Returns whether the storage system keeps copies on nodes, but Holdfast cannot read on which.
     */
    public boolean isUnlisted() {
        return copies instanceof Copies.Unknown unknown && unknown.silent();
    }

    /** Returns what one more copy of the volume needs. */
    public CopyNeeds needs() {
        return switch (copies) {
            case Copies.Listed listed -> listed.traits().needs();
            case Copies.Unknown unknown -> unknown.needs();
            case Copies.FromAffinity _, Copies.Elsewhere _ -> CopyNeeds.UNKNOWN;
        };
    }

    /** Whether a disk of a node has promised space to a copy already, current or not. */
    public boolean takesSpaceOn(String node) {
        return copies instanceof Copies.Listed listed
                && listed.copies().stream()
                        .anyMatch(copy ->
                                copy.node().equals(node)
                                        && copy.hasData()
                                        && copy.state() != Copy.State.DiskFailed
                                        && copy.state() != Copy.State.Leaving);
    }

    public VolumeState withCopies(Copies others) {
        return new VolumeState(
                name,
                affinity,
                others,
                driver,
                attributes,
                stored,
                access,
                storageClass,
                retention,
                created);
    }
}
