package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.view.Copies;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import dev.holdfast.view.rules.NamedPlaces.Kind;
import dev.holdfast.view.storage.CloudDisks;

/**
 * Tells where a volume's data is when no storage system lists its copies, so that only the
 * PersistentVolume's node affinity is known. An affinity says where the volume can be attached,
 * which need not be where its data is. It is believed where the two must agree, as for a disk on
 * one node or in one zone. Otherwise the place is unknown, with a reason for the user.
 */
public final class AffinityCopies {

    private AffinityCopies() {}

    /** Returns that the affinity tells where a volume's data is, or else why that is unknown. */
    public static Copies of(PersistentVolume volume) {
        String driver = volume.driver();
        NamedPlaces places = NamedPlaces.of(volume.affinity());
        // The data is where the affinity says if that is one node; one zone, unless the disk is on
        // some node in it; the zones of a replicating disk; or one data centre.
        if (places.isOne(Kind.Nodes)
                || (places.isOne(Kind.Zones) && !VolumeState.isOnANode(driver))
                || (places.kind() == Kind.Zones && CloudDisks.replicates(driver))
                || (CloudDisks.dataCentreLabel(driver).isPresent()
                        && volume.affinity().terms().size() == 1)) {
            return new Copies.FromAffinity();
        }
        // In both results, false says that no storage system is known to keep copies on nodes.
        if (VolumeState.isCloudService(driver)) {
            return new Copies.Unknown(
                    "driver %s keeps nothing on a node, and nothing says whether its data outlives a zone"
                            .formatted(driver),
                    false);
        }
        return new Copies.Unknown(
                "Holdfast has read no list of copies for driver %s, and %s"
                        .formatted(driver.isEmpty() ? "unknown" : driver, lack(volume, places)),
                false);
    }

    private static String lack(PersistentVolume volume, NamedPlaces places) {
        if (volume.affinity().isEmpty()) {
            return "the volume has no node affinity";
        }
        if (places.kind() == Kind.Nodes || VolumeState.isOnANode(volume.driver())) {
            return "the volume's node affinity does not say which node has the data";
        }
        return places.kind() == Kind.Zones
                ? "the volume's node affinity does not say which zone has the data"
                : "the volume's node affinity names no node and no zone";
    }
}
