package dev.holdfast.presets.recognition;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** StatefulSets that are to have pods and have none. Their databases are down, not gone. */
public final class EmptyStatefulSets {
    /**
     * Beyond so many pods, each StatefulSet gets one: the API server takes two billion replicas.
     */
    private static final int MOST_PODS = 1000;

    private EmptyStatefulSets() {}

    /** All of them, sorted. */
    public static List<StatefulSetState> of(ClusterView view) {
        Map<String, StatefulSetState> statefulSets = new TreeMap<>();
        view.forEachStatefulSet(statefulSet -> {
            if (statefulSet.replicas() > 0) {
                statefulSets.put(statefulSet.key(), statefulSet);
            }
        });
        view.forEachPod(pod -> {
            int dash = pod.name().lastIndexOf('-');
            if (!pod.finished()
                    && dash > 0
                    && (pod.owner().isEmpty() || pod.ordinal().isPresent())) {
                statefulSets.remove(pod.namespace() + "/" + pod.name().substring(0, dash));
            }
        });
        return List.copyOf(statefulSets.values());
    }

    /** The view with their pods, which wait for a node: presets know a database by its pods. */
    public static ClusterView filled(ClusterView view) {
        ClusterView filled = view;
        int left = MOST_PODS;
        for (StatefulSetState statefulSet : of(view)) {
            int pods = Math.max(1, Math.min(statefulSet.replicas(), left));
            left -= pods;
            for (int i = 0; i < pods; i++) {
                filled = filled.apply(new Change.PodPut(statefulSet.pod(i)));
            }
        }
        return filled;
    }
}
