package dev.holdfast.dryrun.preset;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.OwnerState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** StatefulSets that are to have pods and have none. Their databases are down, not gone. */
public final class EmptySets {
    /**
     * Beyond so many pods, each StatefulSet gets one: the API server takes two billion replicas.
     */
    private static final int MOST_PODS = 1000;

    private EmptySets() {}

    /** All of them, sorted. */
    public static List<OwnerState> of(ClusterView view) {
        Map<String, OwnerState> sets = new TreeMap<>();
        view.forEachOwner(set -> {
            if (set.replicas() > 0) {
                sets.put(set.key(), set);
            }
        });
        view.forEachPod(pod -> {
            int dash = pod.name().lastIndexOf('-');
            if (!pod.finished()
                    && dash > 0
                    && (pod.owner().isEmpty() || pod.ordinal().isPresent())) {
                sets.remove(pod.namespace() + "/" + pod.name().substring(0, dash));
            }
        });
        return List.copyOf(sets.values());
    }

    /** Whether a role has members, or a StatefulSet is to make some. */
    public static boolean isInUse(ClusterView view, PolicyMembers policy, int role) {
        if (!policy.roles().get(role).all().isEmpty()) {
            return true;
        }
        List<OwnerState> sets = new ArrayList<>();
        view.forEachOwner(policy.policy().namespace(), sets::add);
        return sets.stream()
                .filter(set -> policy.policy().spec().selector().matches(set.templateLabels()))
                .anyMatch(set -> set.replicas() > 0 && policy.rolesOf(set.pod(0)).contains(role));
    }

    /** The view with their pods, which wait for a node: presets know a database by its pods. */
    static ClusterView filled(ClusterView view) {
        ClusterView filled = view;
        int left = MOST_PODS;
        for (OwnerState set : of(view)) {
            int pods = Math.max(1, Math.min(set.replicas(), left));
            left -= pods;
            for (int i = 0; i < pods; i++) {
                filled = filled.apply(new Change.PodPut(set.pod(i)));
            }
        }
        return filled;
    }
}
