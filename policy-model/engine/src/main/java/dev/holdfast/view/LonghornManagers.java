package dev.holdfast.view;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells whether Longhorn's managers have stopped. Only they update Longhorn's Replicas, Volumes and
 * Nodes. Attached volumes go on serving without them, so a Replica may then miss writes while its
 * object still calls it healthy.
 *
 * @param stoppedIn the namespace that has pods of Longhorn's CSI plugin and no Ready manager. Empty
 *     also if the view lacks Longhorn's pods
 */
public record LonghornManagers(Optional<String> stoppedIn) {
    /** The value of the label {@code app} on the pods of the managers. */
    public static final String MANAGER = "longhorn-manager";

    private static final String CSI_PLUGIN = "longhorn-csi-plugin";

    /** A label selector for all the pods that matter here. */
    public static final String SELECTOR = "app in (" + MANAGER + "," + CSI_PLUGIN + ")";

    /** Looks at every pod, once for each view. */
    public static LonghornManagers of(ClusterView view) {
        return view.shared(LonghornManagers.class, LonghornManagers.class, () -> find(view));
    }

    private static LonghornManagers find(ClusterView view) {
        Set<String> withPlugin = new TreeSet<>();
        Set<String> withManager = new HashSet<>();
        view.forEachPod(pod -> {
            String app = pod.labels().getOrDefault("app", "");
            if (app.equals(CSI_PLUGIN)) {
                withPlugin.add(pod.namespace());
            } else if (app.equals(MANAGER) && runs(view, pod)) {
                withManager.add(pod.namespace());
            }
        });
        withPlugin.removeAll(withManager);
        return new LonghornManagers(withPlugin.stream().findFirst());
    }

    private static boolean runs(ClusterView view, PodState pod) {
        return pod.ready()
                && !pod.terminating()
                && pod.node().map(view::node).filter(node -> !node.ready()).isEmpty();
    }
}
