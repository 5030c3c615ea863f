package dev.holdfast.view;

import dev.holdfast.policy.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /** What is known about where the data of a volume is stored. */
    public sealed interface Copies {
        /**
         * Only the PersistentVolume's node affinity is known, as for a local or a zonal disk. The
         * data counts as available while a Ready node matches the affinity, and as unknown if the
         * affinity is empty.
         */
        record FromAffinity() implements Copies {}

        /**
         * The data is kept outside the nodes that the volume attaches to, and counts as always
         * there. The affinity still limits where it attaches.
         *
         * @param keptBy what keeps it, as words that follow "kept by"
         */
        record Elsewhere(String keptBy) implements Copies {}

        /**
         * The storage system lists the copies and their nodes.
         *
         * @param wanted how many copies the storage system is configured to keep
         * @param usable how many of {@code wanted} must be available for the volume to attach: One,
         *     Majority or All
         * @param source the name of the storage profile that read the list, followed by {@link
         *     #STALE} while its objects cannot be read
         */
        record Listed(List<Copy> copies, int wanted, Amount usable, String source, Traits traits)
                implements Copies {
            /** Marks the name of a source that is silent: its copies are as it last said. */
            public static final String STALE = " (stale)";

            public Listed {
                copies = List.copyOf(copies);
            }

            /** Creates the list of a volume without special traits. */
            public Listed(List<Copy> copies, int wanted, Amount usable, String source) {
                this(copies, wanted, usable, source, Traits.NONE);
            }

            /** Returns this list with other copies. */
            public Listed with(List<Copy> others) {
                return new Listed(others, wanted, usable, source, traits);
            }

            /**
             * Returns this list with a current copy on a node, in place of any other copy there.
             */
            public Listed withCurrent(String node) {
                List<Copy> all = new ArrayList<>(copies);
                all.removeIf(copy -> copy.node().equals(node));
                all.add(new Copy(node, Copy.State.Current));
                int withData = (int) all.stream().filter(Copy::serves).count();
                return new Listed(all, Math.max(wanted, withData), usable, source, traits);
            }

            /** Returns the nodes with a current copy that is not asked to move. */
            public Stream<String> current() {
                return copies.stream()
                        .filter(copy -> copy.state() == Copy.State.Current)
                        .map(Copy::node);
            }

            /** Returns the nodes with a current copy, including copies that are asked to move. */
            public Stream<String> serving() {
                return copies.stream().filter(Copy::serves).map(Copy::node);
            }

            /** Returns the nodes with a copy, current or not. */
            public Stream<String> withData() {
                return copies.stream().filter(Copy::hasData).map(Copy::node);
            }

            /** Whether a copy in this state is on a node. */
            public boolean has(String node, Copy.State state) {
                for (Copy copy : copies) {
                    if (copy.state() == state && copy.node().equals(node)) {
                        return true;
                    }
                }
                return false;
            }

            /**
             * Returns whether a pod that requires a local copy may run on a node. A copy that is
             * asked to move counts only while no Ready node has a copy that stays.
             */
            public boolean isLocalTo(ClusterView view, String node) {
                return has(node, Copy.State.Current)
                        || (has(node, Copy.State.Moving)
                                && current()
                                        .map(view::node)
                                        .noneMatch(other -> other != null && other.ready()));
            }

            /** Returns whether a node has a copy whose state is unknown. */
            public boolean hasUnknownCopyOn(String node) {
                return has(node, Copy.State.Unknown) && withData().anyMatch(node::equals);
            }

            /**
             * Returns a host whose copy has all the writes of the copies on some nodes, as the
             * storage system states. Only this allows to destroy those copies. A copy on a node
             * that is not Ready or is being removed is no proof, because it may be lost, too.
             */
            public Optional<String> proofWithout(ClusterView view, Predicate<String> destroyed) {
                if (stale()
                        || copies.stream()
                                .anyMatch(copy -> copy.standing() == Copy.Standing.PRESUMED)
                        || mayBeAhead().anyMatch(destroyed)) {
                    return Optional.empty();
                }
                return current()
                        .filter(host ->
                                !destroyed.test(host)
                                        && runs(view, host)
                                        && !isBeingRemoved(view, host))
                        .findFirst();
            }

            /**
             * Returns whether the host of a copy is a node that {@linkplain
             * NodeState#isBeingRemoved is being removed}.
             */
            public static boolean isBeingRemoved(ClusterView view, String host) {
                @Nullable NodeState node = view.node(host);
                return node != null && node.isBeingRemoved();
            }

            /** Returns the hosts whose copies may have writes that no other copy has. */
            public Stream<String> mayBeAhead() {
                return copies.stream()
                        .filter(copy -> copy.standing() == Copy.Standing.MAY_BE_AHEAD)
                        .map(Copy::node);
            }

            /**
             * Returns whether the host of a copy is known to run. For a host outside the cluster,
             * only a fresh list of copies can tell.
             */
            public boolean runs(ClusterView view, String host) {
                @Nullable NodeState node = view.node(host);
                return node == null ? hasOutsideHosts(view) && !stale() : node.ready();
            }

            /**
             * Returns whether host names that match no node stand for machines outside the cluster.
             * If the volume is in use on such a host, they may instead be nodes under other names.
             */
            public boolean hasOutsideHosts(ClusterView view) {
                return traits.outside()
                        && (traits.writer().isEmpty() || view.nodeId(traits.writer()) >= 0);
            }

            /** Returns how many current copies are on hosts that run. */
            public int living(ClusterView view) {
                return (int) serving().filter(host -> runs(view, host)).count();
            }

            /** Returns the name of the source without {@link #STALE}. */
            public String system() {
                return stale() ? source.substring(0, source.length() - STALE.length()) : source;
            }

            /**
             * Returns whether the source cannot be read now. The copies that it listed last still
             * count.
             */
            public boolean stale() {
                return source.endsWith(STALE);
            }
        }

        /**
         * Holdfast cannot tell where the data is.
         *
         * @param silent true if the storage system is known to keep copies on nodes and does not
         *     say on which; false if nothing is known about the system
         * @param unused whether it never held data, and gets its copies with its first attachment
         * @param needs what each of those copies needs
         */
        record Unknown(String cause, boolean silent, boolean unused, CopyNeeds needs)
                implements Copies {
            /** Creates the state of a volume that may hold data. */
            public Unknown(String cause, boolean silent) {
                this(cause, silent, false, CopyNeeds.UNKNOWN);
            }

            /**
             * Creates the state of a volume whose storage system does not say where its copies are.
             */
            public Unknown(String cause) {
                this(cause, true);
            }
        }
    }

    /**
     * What a storage system says of a volume besides its copies.
     *
     * @param outside whether copies may lie on hosts that are no nodes of the cluster
     * @param writer the host where it is in use; empty text if none is known
     * @param unused whether it never held data
     * @param pinned whether it attaches only where its copy is, and that copy cannot move
     * @param needs what one more copy needs
     * @param share present if pods reach it through a file server: that server's node, or empty
     *     text while none runs
     * @param habits those in which it differs from the settings of its storage system
     */
    public record Traits(
            boolean outside,
            String writer,
            boolean unused,
            boolean pinned,
            CopyNeeds needs,
            Optional<String> share,
            Map<StorageHabit, Boolean> habits) {
        /** The traits of an ordinary volume. */
        public static final Traits NONE =
                new Traits(false, "", false, false, CopyNeeds.UNKNOWN, Optional.empty(), Map.of());
    }

    /**
     * One copy on one node.
     *
     * @param since when it last became current, in seconds since the epoch; 0 when unknown
     */
    public record Copy(String node, State state, long since, Past past, Standing standing) {
        /** What the connections between the copies of a volume add to the state of one. */
        public enum Standing {
            /** The state tells all. */
            USUAL,
            /** The copy is being filled, and already counts for the quorum. */
            VOTES,
            /**
             * The copy or tie-breaker does not reach all current copies, so they cannot count on
             * its vote.
             */
            NO_VOTE,
            /**
             * The copy runs, and only a question supposes that it has stopped. Advice is about the
             * real state.
             */
            SUPPOSED_STOPPED,
            /**
             * The copy is taken for current because its volume seems new. That is no proof of data.
             */
            PRESUMED,
            /**
             * The copy looks current, but the storage system misses a copy and does not say which.
             * That is no proof of data.
             */
            DISPUTED,
            /** The host has no data. At best it is a tie-breaker. */
            DISKLESS,
            /** The copy may have writes that no other copy has, as after a split brain. */
            MAY_BE_AHEAD
        }

        /** Creates a copy whose state tells all. */
        public Copy(String node, State state, long since, Past past) {
            this(node, state, since, past, Standing.USUAL);
        }

        /**
         * What tells a copy from an earlier copy on the same node, which matters after a disk was
         * wiped. Times are in seconds since the epoch, and 0 stands for none.
         *
         * @param id a hash of what its storage system calls it
         * @param filled when its last rebuild ended
         * @param wiped when a drain began the command because of which the copy does not count. The
         *     copy's state is {@code DiskFailed} if the command wiped it, and {@code Unknown} if it
         *     may have been filled from a wiped copy
         */
        public record Past(int id, long filled, long wiped) {
            public static final Past UNKNOWN = new Past(0, 0, 0);
        }

        /** Creates a copy whose identity and last rebuild are unknown. */
        public Copy(String node, State state, long since) {
            this(node, state, since, Past.UNKNOWN);
        }

        /** Creates a copy of which only the node and the state are known. */
        public Copy(String node, State state) {
            this(node, state, 0);
        }

        /** Returns this copy in another state. */
        public Copy as(State other) {
            return new Copy(node, other, since, past, standing);
        }

        /** Returns this copy with another standing among its peers. */
        public Copy with(Standing other) {
            return new Copy(node, state, since, past, other);
        }

        /** Whether the host has a disk for the volume, with current data or not. */
        public boolean hasData() {
            return state != State.TieBreaker && standing != Standing.DISKLESS;
        }

        /** Whether this copy is known to count for a majority. */
        public boolean votes() {
            return state == State.Rebuilding
                    ? standing == Standing.VOTES
                    : (serves() || state == State.TieBreaker) && standing != Standing.NO_VOTE;
        }

        /** Returns whether the copy has the newest data and takes writes. */
        public boolean serves() {
            return state == State.Current || state == State.Moving;
        }

        /** Returns whether the copy {@link #serves}, or its state is unknown. */
        public boolean mayServe() {
            return serves() || state == State.Unknown;
        }

        /** The state of a copy, in terms that all storage systems share. */
        public enum State {
            /** It has the newest data. */
            Current,
            /** It has the newest data, and is asked to move. So it is not a copy that stays. */
            Moving,
            /** It has a vote and no data. A volume has one at most. */
            TieBreaker,
            /** It has failed, or missed writes. */
            Stale,
            /** It is being filled. */
            Rebuilding,
            /** It is being deleted. */
            Leaving,
            /** Its disk has failed or is gone, though nothing is said against the copy itself. */
            DiskFailed,
            /** It may have the newest data. */
            Unknown
        }
    }
}
