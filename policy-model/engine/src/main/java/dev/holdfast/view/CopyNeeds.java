package dev.holdfast.view;

/**
 * What one more copy of an existing volume needs of a node's disk, as its storage system says.
 *
 * @param system the name of the storage profile; empty if nothing is known
 * @param size what a disk must promise to the copy, in thousandths of a byte as all sizes; 0 if
 *     unknown
 * @param used what the copy would fill at once
 * @param follows whether the storage system makes a copy on the node of the volume's pod, as
 *     Longhorn does for {@code dataLocality: best-effort}
 * @param layout the tags and the type of disk that the volume selects, with the system's rules
 * @param hasSelectors false if the volume's own tags were not read, so that its StorageClass must
 *     tell them
 */
public record CopyNeeds(
        String system,
        long size,
        long used,
        boolean follows,
        VolumeLayout layout,
        boolean hasSelectors) {
    public static final CopyNeeds UNKNOWN =
            new CopyNeeds("", 0, 0, false, VolumeLayout.UNKNOWN, false);

    /** Returns the needs of a copy that follows its pod, where only its size is known. */
    public static CopyNeeds following(String system, long size) {
        return new CopyNeeds(system, size, 0, true, VolumeLayout.UNKNOWN, false);
    }
}
