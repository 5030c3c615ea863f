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
 * What rules read of a PersistentVolume and of what its storage system says about its copies. A
 * volume that only its storage system knows is one, too: see {@link #withoutPersistentVolume}.
 *
 * @param affinity where it can be attached; empty: anywhere
 * @param copies where its data lies
 * @param driver the CSI driver or plug-in, empty when unknown
 * @param attributes the CSI {@code volumeAttributes} that tell where Ceph keeps it: {@code
 *     clusterID}, {@code pool}, {@code dataPool} and {@code fsName}. A local volume that a drain
 *     has wiped has its node as {@code holdfast.dev/wiped}
 * @param stored its annotation {@code holdfast.dev/stored}, or empty
 * @param storageClass the name of its StorageClass, or empty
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
        VolumeRetention retention) {
    /** Stands between the storage system's name for a volume and the name of that system. */
    private static final String OF_SYSTEM = " of ";

    private static final String UNREAD = "*";

    /**
     * Begins the name of a planned volume, which then reads well after "volume". No real name has a
     * space.
     */
    private static final String PLANNED = "of claim ";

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
        this(name, affinity, copies, driver, attributes, stored, access, "", VolumeRetention.KEPT);
    }

    /** Without attributes, annotation and access modes. */
    public VolumeState(String name, NodeAffinity affinity, Copies copies, String driver) {
        this(name, affinity, copies, driver, Map.of(), "", AccessModes.UNKNOWN);
    }

    /** Whether a plug-in keeps its data on one node, however many the affinity matches. */
    public static boolean isOnANode(String driver) {
        return driver.equals("local") || driver.equals("hostPath");
    }

    /**
     * Whether a driver mounts a file or object service of a cloud, which keeps nothing on a node.
     */
    public static boolean isCloudService(String driver) {
        return CLOUD_SERVICES.contains(driver);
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

    /** Whether it was made by {@link #unread}. */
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

    /** Whether it exists only in a plan. */
    public boolean isPlanned() {
        return name.startsWith(PLANNED);
    }

    /** Whether its storage system says that it never held data. */
    public boolean isUnused() {
        return (copies instanceof Copies.Listed listed && listed.traits().unused())
                || (copies instanceof Copies.Unknown unknown && unknown.unused());
    }

    /** Whether its storage system keeps copies on nodes, and does not say on which. */
    public boolean isUnlisted() {
        return copies instanceof Copies.Unknown unknown && unknown.silent();
    }

    /** The same volume with other copies. */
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
                retention);
    }

    /** Where the copies of a volume lie. */
    public sealed interface Copies {
        /**
         * Nothing but the PV's affinity speaks: one copy, alive while a Ready node matches; unknown
         * if the affinity is empty.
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
         * The storage system lists them.
         *
         * @param wanted how many copies the storage is to keep
         * @param usable how many must live for the volume to attach, One, Majority or All of {@code
         *     wanted}
         * @param source the name of the source that said so, with {@link #STALE} behind it while
         *     the source is silent
         */
        record Listed(List<Copy> copies, int wanted, Amount usable, String source, Traits traits)
                implements Copies {
            /** Marks the name of a source that is silent: its copies are as it last said. */
            public static final String STALE = " (stale)";

            public Listed {
                copies = List.copyOf(copies);
            }

            /** Of an ordinary volume. */
            public Listed(List<Copy> copies, int wanted, Amount usable, String source) {
                this(copies, wanted, usable, source, Traits.NONE);
            }

            /** The same with other copies. */
            public Listed with(List<Copy> others) {
                return new Listed(others, wanted, usable, source, traits);
            }

            /** The same with one more current copy, in place of what that node had. */
            public Listed withCurrent(String node) {
                List<Copy> all = new ArrayList<>(copies);
                all.removeIf(copy -> copy.node().equals(node));
                all.add(new Copy(node, Copy.State.Current));
                int withData = (int) all.stream().filter(Copy::serves).count();
                return new Listed(all, Math.max(wanted, withData), usable, source, traits);
            }

            /** The names of the nodes with a current copy that stays. */
            public Stream<String> current() {
                return copies.stream()
                        .filter(copy -> copy.state() == Copy.State.Current)
                        .map(Copy::node);
            }

            /** The names of the nodes with a current copy, also one that is asked to move. */
            public Stream<String> serving() {
                return copies.stream().filter(Copy::serves).map(Copy::node);
            }

            /** The names of the nodes with a copy, current or not. */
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
             * Whether a pod that needs a local copy may run on a node. A copy that is asked to move
             * does only while no Ready node has one that stays.
             */
            public boolean isLocalTo(ClusterView view, String node) {
                return has(node, Copy.State.Current)
                        || (has(node, Copy.State.Moving)
                                && current()
                                        .map(view::node)
                                        .noneMatch(other -> other != null && other.ready()));
            }

            /** Whether a copy is on a node whose state is unknown. */
            public boolean mayHaveCurrent(String node) {
                return has(node, Copy.State.Unknown) && withData().anyMatch(node::equals);
            }

            /**
             * Returns a host whose copy has all the writes of the copies on some nodes, as the
             * storage system states. Only this allows to destroy those copies. A copy on a node
             * that is not Ready or is being removed is no proof, because it may be lost, too.
             */
            public Optional<String> proofWithout(ClusterView view, Predicate<String> destroyed) {
                if (stale() || mayBeAhead().anyMatch(destroyed)) {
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
             * Whether the host of a copy is a node that {@linkplain NodeState#isBeingRemoved goes}.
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
             * Whether the host of a copy is known to run. The state of the copy tells that of a
             * host outside the cluster.
             */
            public boolean runs(ClusterView view, String host) {
                @Nullable NodeState node = view.node(host);
                return node == null ? hasOutsideHosts(view) && !stale() : node.ready();
            }

            /**
             * Whether hosts that are no nodes are other machines. If the volume is in use on one,
             * they may be nodes by other names.
             */
            public boolean hasOutsideHosts(ClusterView view) {
                return traits.outside()
                        && (traits.writer().isEmpty() || view.nodeId(traits.writer()) >= 0);
            }

            /** How many copies with the newest data are on hosts that run. */
            public int living(ClusterView view) {
                return (int) serving().filter(host -> runs(view, host)).count();
            }

            /** The name of the source, silent or not. */
            public String system() {
                return stale() ? source.substring(0, source.length() - STALE.length()) : source;
            }

            /** Whether the source is silent; its copies count all the same. */
            public boolean stale() {
                return source.endsWith(STALE);
            }
        }

        /**
         * Nobody can tell.
         *
         * @param silent whether its storage system is known to keep copies on nodes, and does not
         *     say on which. Otherwise nothing is known of the system.
         * @param unused whether it never held data, and gets its copies with its first attachment
         */
        record Unknown(String cause, boolean silent, boolean unused) implements Copies {
            /** Of a volume that may hold data. */
            public Unknown(String cause, boolean silent) {
                this(cause, silent, false);
            }

            /** Of a storage system that is silent. */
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
     * @param share present if pods reach it through a file server: that server's node, or empty
     *     text while none runs
     * @param habits those in which it differs from the settings of its storage system
     */
    public record Traits(
            boolean outside,
            String writer,
            boolean unused,
            boolean pinned,
            Optional<String> share,
            Map<StorageHabit, Boolean> habits) {
        /** Those of an ordinary volume. */
        public static final Traits NONE =
                new Traits(false, "", false, false, Optional.empty(), Map.of());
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
         * What tells a copy from an earlier one on its node. Times are in seconds since the epoch,
         * and 0 stands for none.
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

        /** Without a past. */
        public Copy(String node, State state, long since) {
            this(node, state, since, Past.UNKNOWN);
        }

        /** Without a time. */
        public Copy(String node, State state) {
            this(node, state, 0);
        }

        /** This copy in another state. */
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

        /** Whether it has the newest data, and takes writes. */
        public boolean serves() {
            return state == State.Current || state == State.Moving;
        }

        /** Whether it serves, or its state is unknown. */
        public boolean mayServe() {
            return serves() || state == State.Unknown;
        }

        /** What a copy is good for. */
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
