package dev.holdfast.view;

import dev.holdfast.policy.Domain;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the parameters of a StorageClass say about the copies of its new volumes.
 *
 * @param system the name of the storage profile; empty if the provisioner is not known to keep
 *     copies on nodes
 * @param copies 0 if the storage system's default counts
 * @param attributes the {@link VolumeState#attributes} of a new volume
 * @param read the keys of the parameters whose values were read. Any other value may be a
 *     credential, and appears in no dump and no message
 * @param unknown the parameters that may affect the copies and are not modelled, each as {@code
 *     key}, or as {@code key: value} if the value was read
 * @param invalid those whose value the driver refuses, in the same form
 * @param source makes the {@link #rules}
 */
public record VolumeLayout(
        String system,
        int copies,
        Set<Trait> traits,
        Places places,
        Map<String, String> attributes,
        Set<String> read,
        List<String> unknown,
        List<String> invalid,
        ClassRules.Source source) {
    public static final VolumeLayout UNKNOWN =
            new VolumeLayout(
                    "",
                    0,
                    Set.of(),
                    Places.ANY,
                    Map.of(),
                    Set.of(),
                    List.of(),
                    List.of(),
                    ClassRules.NONE);

    /**
     * The nodes on which the storage system may put the copies of a volume.
     *
     * @param apartBy the node labels in which the copies' nodes differ, as far as there are such
     *     nodes
     * @param togetherBy the node labels in which the copies' nodes are equal
     * @param reachedWithin with {@link Trait#ONLY_BESIDE_COPY}: a node that shares these labels
     *     with a copy's node attaches the volume, too
     * @param nodeTags Longhorn's tags that a node needs, or LINSTOR's storage pools of which it
     *     needs one
     * @param diskTags Longhorn's tags that a disk needs
     * @param serverLabels the labels that a node needs to run the file server of a ReadWriteMany
     *     volume
     * @param within the only nodes that get a copy
     */
    public record Places(
            List<String> apartBy,
            List<String> togetherBy,
            List<String> reachedWithin,
            List<String> nodeTags,
            List<String> diskTags,
            Map<String, String> serverLabels,
            NodeAffinity within) {
        /** Any nodes will do. */
        public static final Places ANY =
                new Places(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        NodeAffinity.ANYWHERE);

        /** Returns places that prefer different zones, on nodes and disks with the given tags. */
        public static Places overZones(List<String> nodeTags, List<String> diskTags) {
            return new Places(
                    List.of(Domain.ZONE.key()),
                    List.of(),
                    List.of(),
                    nodeTags,
                    diskTags,
                    Map.of(),
                    NodeAffinity.ANYWHERE);
        }

        /** Returns these places among some nodes only. */
        public Places confinedTo(NodeAffinity nodes) {
            return new Places(
                    apartBy, togetherBy, reachedWithin, nodeTags, diskTags, serverLabels, nodes);
        }

        /** Returns these places with all copies in one zone, where every node reaches them. */
        public Places inOneZone() {
            List<String> zone = List.of(Domain.ZONE.key());
            return new Places(List.of(), zone, zone, nodeTags, diskTags, serverLabels, within);
        }

        /**
         * Returns these places with a file server that runs only on nodes with the given labels.
         */
        public Places servedFrom(Map<String, String> labels) {
            return new Places(
                    apartBy,
                    togetherBy,
                    reachedWithin,
                    nodeTags,
                    diskTags,
                    Map.copyOf(labels),
                    within);
        }
    }

    /** A rule for the copies of new volumes, besides their number and {@link Places}. */
    public enum Trait {
        /** One copy is made on the pod's node, if that node takes copies. */
        BESIDE_POD,
        /** The volume attaches only on a node with a copy. */
        ONLY_BESIDE_COPY,
        /**
         * The class does not say whether copies follow the pod. A setting of the storage system
         * decides.
         */
        DEFAULT_LOCALITY,
        /** A copy is left out rather than made against {@code apartBy}. */
        STRICTLY_APART,
        /**
         * A copy is made even against {@code apartBy}, whatever the storage system's setting says.
         */
        LOOSELY_APART,
        /** Copies share a node rather than be left out. */
        SHARES_NODES,
        /** Copies never share a node, whatever the storage system's setting says. */
        OWN_NODES,
        /** Copies that share a node need a disk each. */
        OWN_DISKS,
        /** The volume is ReadWriteMany, whatever its claim asks for. */
        SHARED,

        /** The copies need Longhorn's disks of the type {@code block}, as its engine v2 does. */
        BLOCK_DISK,
        /** The class has a frontend of Longhorn that its CSI driver does not attach. */
        NEVER_ATTACHED,
        /**
         * Longhorn backs the volume up in blocks of 16 MiB, and its size must be a multiple of
         * that.
         */
        LARGE_BACKUP_BLOCKS,
        /** A copy takes room only as it is written. */
        THIN,
        /** Longhorn lets two nodes attach the volume while a virtual machine migrates. */
        MIGRATABLE,
        /** Nodes without a label of {@code apartBy} are apart. Otherwise they are one place. */
        UNLABELLED_APART,
        /** It is not known whether {@code allowedTopologies} confines the copies, too. */
        MAYBE_WITHIN_TOPOLOGY,
        /** The class selects by tags that only the facts about the disks tell. */
        TAGGED,
        /** A clone gets the copies of its class, in places of their own. */
        PLACES_CLONES,
        /** The data is in a system that every node reaches. */
        ON_NETWORK,
        /** The volume needs a majority. An even number of copies gets a tie-breaker. */
        MAJORITY
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns what the storage system does with a new volume of this layout in a cluster. */
    public ClassRules rules(ClusterView view) {
        return source.in(view, this);
    }
}
