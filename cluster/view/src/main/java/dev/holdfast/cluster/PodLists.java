package dev.holdfast.cluster;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells whether a dump has a list that {@code kubectl get pods -A} wrote, for clusters without a
 * pod in kube-system.
 */
final class PodLists {
    private final Set<String> namespaces = new HashSet<>();
    private final Set<Map.Entry<String, String>> commonLabels = new HashSet<>();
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
     * A selector leaves a label that all pods have with the same value, and hardly a pod of a
     * DaemonSet.
     */
    void documentEnded() {
        ofAll |= namespaces.size() > 1 && (agents || commonLabels.isEmpty());
        namespaces.clear();
        commonLabels.clear();
        agents = false;
    }

    boolean hasOneOfAll() {
        return ofAll;
    }
}
