package dev.holdfast.cluster.bundle;

import dev.holdfast.policy.document.Printable;
import java.util.Set;

/**
 * Objects that the cluster may have, and that were not read.
 *
 * @param resource for example {@code replicas.longhorn.io}; empty: of any kind
 * @param namespace empty: of any
 * @param cause for people
 */
public record BundleGap(String resource, String namespace, String cause) {
    public static final String SETS = "statefulsets.apps";
    public static final String CLAIMS = "persistentvolumeclaims";
    public static final String VOLUMES = "persistentvolumes";
    public static final String CLASSES = "storageclasses.storage.k8s.io";

    public BundleGap {
        cause = Printable.escape(cause);
    }

    /**
     * Whether they may be members, nodes, copies or settings. Without the objects that only tie
     * these together, the engine says itself what it does not know.
     */
    public boolean hidesData() {
        return !Set.of(SETS, CLAIMS, VOLUMES, CLASSES).contains(resource);
    }
}
