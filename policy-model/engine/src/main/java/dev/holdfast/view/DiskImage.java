package dev.holdfast.view;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot or a backing image that a storage system keeps on the disks of nodes. It may outlive
 * its volume, and the rebuild of a volume does not copy it. So replacing one node after the other
 * can keep every volume, and still lose a snapshot.
 *
 * @param name what the storage system calls it
 * @param deleted whether the storage system is deleting it
 */
public record DiskImage(Source source, String name, boolean deleted, List<Copy> copies) {
    public DiskImage {
        copies = List.copyOf(copies);
    }

    /**
     * The storage systems that keep such images. Longhorn's snapshots are not among them: they are
     * part of a replica, and a rebuilt replica gets them.
     */
    public enum Source {
        LONGHORN("Longhorn", "driver.longhorn.io", "backing image"),
        LINSTOR("LINSTOR", "linstor.csi.linbit.com", "snapshot"),
        MAYASTOR("Mayastor", "io.openebs.csi-mayastor", "snapshot");

        private final String product;
        private final String driver;
        private final String noun;

        Source(String product, String driver, String noun) {
            this.product = product;
            this.driver = driver;
            this.noun = noun;
        }

        /** Returns the storage system that has one of these CSI drivers. */
        public static Optional<Source> of(List<String> drivers) {
            return Stream.of(values()).filter(each -> drivers.contains(each.driver)).findFirst();
        }

        /** Returns the name of the storage system, as its makers write it. */
        public String product() {
            return product;
        }

        /** Returns the name of the storage system's CSI driver. */
        public String driver() {
            return driver;
        }

        /** Returns what the storage system calls one of its images. */
        public String noun() {
            return noun;
        }
    }

    /**
     * The copy of an image on one node.
     *
     * @param complete whether the storage system states that the copy is whole, and is to stay
     * @param since when the copy became complete, in seconds since the epoch; 0 when unknown
     */
    public record Copy(String node, boolean complete, long since) {}

    /**
     * Whether a copy may have been lost with a wipe of its node. Mayastor calls no wiped copy
     * complete.
     */
    public boolean isFromBefore(Copy copy, long wipe) {
        return source != Source.MAYASTOR && copy.since() <= wipe;
    }
}
