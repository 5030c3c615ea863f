package dev.holdfast.cluster;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Some answers need to know that a dump has all pods of the cluster. A pod in kube-system usually
 * shows that, but some clusters have none. This class guesses instead whether one of the dump's
 * lists came from {@code kubectl get pods -A} without a selector.
 */
final class PodLists {
    private final Set<String> namespaces = new HashSet<>();
    private final Set<Map.Entry<String, String>> commonLabels = new HashSet<>();

    /**
     * Whether the current document has a pod that stays on its node in a drain, as a DaemonSet's
     * does.
     */
    private boolean agents;

    private boolean ofAll;

    void see(PodState pod) {
        if (namespaces.isEmpty()) {
            commonLabels.addAll(pod.labels().entrySet());
        }
        namespaces.add(pod.namespace());
        commonLabels.retainAll(pod.labels().entrySet());
        agents |= DrainedPods.staysOnNode(pod);
    }

    /**
     * Judges the list that has just ended. It must span several namespaces. A list made with a
     * selector has a label that all its pods share, and hardly ever a pod of a DaemonSet.
     */
    void documentEnded() {
        ofAll |= namespaces.size() > 1 && (agents || commonLabels.isEmpty());
        namespaces.clear();
        commonLabels.clear();
        agents = false;
    }

    /** Returns whether some list seems to have all pods of the cluster. */
    boolean hasOneOfAll() {
        return ofAll;
    }
}
