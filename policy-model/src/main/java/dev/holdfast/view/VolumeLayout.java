package dev.holdfast.view;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the parameters of a StorageClass say about the copies of its new volumes.
 *
 * @param system the name of the storage profile; empty if the provisioner is not known to keep
 *     copies on nodes
 * @param copies 0 if the storage system's default counts
 * @param apartBy node labels in which the nodes of the copies differ, as far as there are such
 *     nodes
 * @param togetherBy node labels in which they are equal
 * @param nodeTags Longhorn's tags that a node needs
 * @param diskTags Longhorn's tags that a disk needs
 * @param attributes the {@link VolumeState#attributes} of a new volume
 */
public record VolumeLayout(
        String system,
        int copies,
        Set<Trait> traits,
        List<String> apartBy,
        List<String> togetherBy,
        List<String> nodeTags,
        List<String> diskTags,
        Map<String, String> attributes) {
    public static final String LONGHORN = "longhorn";
    public static final VolumeLayout UNKNOWN = withAttributes(Map.of());

    /** Returns the layout of a class whose copies no storage profile lists. */
    public static VolumeLayout withAttributes(Map<String, String> attributes) {
        return new VolumeLayout(
                "", 0, Set.of(), List.of(), List.of(), List.of(), List.of(), attributes);
    }

    /** A further rule of the storage system. */
    public enum Trait {
        /** One copy is made on the pod's node, if that node takes copies. */
        BESIDE_POD,
        /** The volume attaches only on a node with a copy. */
        ONLY_BESIDE_COPY,
        /** A copy is left out rather than made against {@code apartBy}. */
        STRICTLY_APART,
        /** The copies need Longhorn's disks of the type {@code block}. */
        BLOCK_DISK,
        /** The volume needs a majority. An even number of copies gets a tie-breaker. */
        MAJORITY
    }
}
