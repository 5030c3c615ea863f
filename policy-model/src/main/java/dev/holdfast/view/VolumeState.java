package dev.holdfast.view;

import dev.holdfast.policy.Amount;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What rules read of a PersistentVolume and of what its storage system says about its copies.
 *
 * @param affinity where it can be attached; empty: anywhere
 * @param copies where its data lies
 * @param driver the CSI driver or plug-in, empty when unknown
 * @param attributes the CSI {@code volumeAttributes} that tell where Ceph keeps it: {@code
 *     clusterID}, {@code pool}, {@code dataPool} and {@code fsName}; empty for other volumes
 * @param stored its annotation {@code holdfast.dev/stored}, or empty
 */
public record VolumeState(
        String name,
        NodeAffinity affinity,
        Copies copies,
        String driver,
        Map<String, String> attributes,
        String stored) {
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

    /** Without attributes and annotation. */
    public VolumeState(String name, NodeAffinity affinity, Copies copies, String driver) {
        this(name, affinity, copies, driver, Map.of(), "");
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

    /** The same volume with other copies. */
    public VolumeState withCopies(Copies others) {
        return new VolumeState(name, affinity, others, driver, attributes, stored);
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
        record Listed(List<Copy> copies, int wanted, Amount usable, String source)
                implements Copies {
            /** Marks the name of a source that is silent: its copies are as it last said. */
            public static final String STALE = " (stale)";

            public Listed {
                copies = List.copyOf(copies);
            }

            /** The names of the nodes with a current copy. */
            public Stream<String> current() {
                return copies.stream()
                        .filter(copy -> copy.state() == Copy.State.Current)
                        .map(Copy::node);
            }

            /** The names of the nodes with a copy, current or not. */
            public Stream<String> withData() {
                return copies.stream()
                        .filter(copy -> copy.state() != Copy.State.TieBreaker)
                        .map(Copy::node);
            }

            /** Whether a current copy is on a node. */
            public boolean hasCurrent(String node) {
                return copies.contains(new Copy(node, Copy.State.Current));
            }

            /** Whether a copy is on a node whose state is unknown. */
            public boolean mayHaveCurrent(String node) {
                return copies.contains(new Copy(node, Copy.State.Unknown));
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
         */
        record Unknown(String cause, boolean silent) implements Copies {
            /** Of a storage system that is silent. */
            public Unknown(String cause) {
                this(cause, true);
            }
        }
    }

    /** One copy on one node. */
    public record Copy(String node, State state) {
        /**
         * Only {@code Current} has the newest data, and {@code Unknown} may. A {@code TieBreaker}
         * has a vote and no data; a volume has one at most.
         */
        public enum State {
            Current,
            TieBreaker,
            Stale,
            Rebuilding,
            Leaving,
            Unknown
        }
    }
}
