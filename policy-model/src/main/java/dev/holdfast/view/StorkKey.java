package dev.holdfast.view;

import java.util.Set;

/** Stork's annotations of a pod. They count only where Holdfast's kube-scheduler has an alias. */
public enum StorkKey {
    LOCAL_ONLY("preferLocalNodeOnly"),
    NO_SCORES("disableHyperconvergence"),
    NO_WEBHOOK("disable-admission-controller");

    static final String PREFIX = "stork.libopenstorage.org/";

    /** Its annotation of a claim whose volume it restores in place. */
    public static final String RESTORING = PREFIX + "restore-in-progress";

    /** What Go's ParseBool takes for true. */
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "True", "TRUE");

    private final String key;

    StorkKey(String name) {
        this.key = PREFIX + name;
    }

    /** Whether the pod has it, and it counts. */
    public boolean isSet(ClusterView view, PodState pod) {
        return !view.aliases().isEmpty() && TRUE.contains(pod.annotations().getOrDefault(key, ""));
    }
}
