package dev.holdfast.cluster.bundle;

import dev.holdfast.policy.document.Printable;
import java.util.Set;

/**
 * Objects that the cluster may have and that a dump lacks, for example because a support bundle
 * could not collect them. Answers must not take them for absent.
 *
 * @param resource for example {@code replicas.longhorn.io}; empty: of any kind
 * @param namespace empty: of any namespace
 * @param cause why they are missing, in words for the user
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
     * Whether the missing objects may be database pods, nodes, copies of volumes or settings.
     * StatefulSets, claims, PersistentVolumes and StorageClasses only tie these together, and the
     * rules notice by themselves when one is missing.
     */
    public boolean hidesData() {
        return !Set.of(SETS, CLAIMS, VOLUMES, CLASSES).contains(resource);
    }
}
