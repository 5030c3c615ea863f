package dev.holdfast.view;

import java.util.Set;

/**
 * The pod annotations of Stork, the storage-aware scheduler of Portworx. Holdfast honours them only
 * if its kube-scheduler also serves another {@code schedulerName}, which is how it replaces Stork
 * without changes to workloads.
 */
public enum StorkKey {
    LOCAL_ONLY("preferLocalNodeOnly"),
    NO_SCORES("disableHyperconvergence"),
    NO_WEBHOOK("disable-admission-controller");

    static final String PREFIX = "stork.libopenstorage.org/";

    /** The annotation that Stork puts on a claim while it restores the claim's volume in place. */
    public static final String RESTORING = PREFIX + "restore-in-progress";

    /** What Go's ParseBool takes for true. */
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "True", "TRUE");

    private final String key;

    StorkKey(String name) {
        this.key = PREFIX + name;
    }

    /** Returns whether a pod has this annotation set to true, and Holdfast honours it. */
    public boolean isSet(ClusterView view, PodState pod) {
        return !view.aliases().isEmpty() && TRUE.contains(pod.annotations().getOrDefault(key, ""));
    }
}
