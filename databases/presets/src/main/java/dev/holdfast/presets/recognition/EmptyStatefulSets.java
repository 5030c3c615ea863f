package dev.holdfast.presets.recognition;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A StatefulSet may want pods and have none, for example while a quota refuses them. Its database
 * is down, not gone, but presets recognise a database only by its pods. This class finds such
 * StatefulSets, and makes pending pods from their templates.
 */
public final class EmptyStatefulSets {
    /**
     * Once so many pods are added, each further StatefulSet gets only one. The API server accepts
     * two billion replicas.
     */
    private static final int MOST_PODS = 1000;

    private EmptyStatefulSets() {}

    /** Returns the StatefulSets that want pods and have none, sorted. */
    public static List<StatefulSetState> of(ClusterView view) {
        Map<String, StatefulSetState> statefulSets = new TreeMap<>();
        view.forEachStatefulSet(statefulSet -> {
            if (statefulSet.replicas() > 0) {
                statefulSets.put(statefulSet.key(), statefulSet);
            }
        });
        // A pod NAME-N counts for the StatefulSet NAME, also while the pod has no owner.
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

    /** Returns the view with pending pods for each StatefulSet that wants pods and has none. */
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
