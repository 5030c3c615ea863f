package dev.holdfast.presets.discovery;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.List;

/**
 * A Deployment with a {@code nodeName} in its template can never move its pod to another node. The
 * pod alone does not show that, because a scheduler sets the same field. This class looks at the
 * Deployments of pods with claims, and ties such pods to their node.
 */
public final class NamedNodes {
    /** Where {@code nodeName} stands in a Deployment. */
    public static final ValuePath PATH = ValuePath.of("spec.template.spec.nodeName");

    private NamedNodes() {}

    /**
     * Returns the view in which each such pod may run only on the node that its Deployment names.
     */
    static ClusterView added(ClusterView view, PresetResources resources) {
        List<Change> changes = new ArrayList<>();
        view.forEachPod(pod -> {
            if (!pod.claims().isEmpty()
                    && pod.node().isPresent()
                    && pod.namedNode().isEmpty()
                    && pod.isOwnedBy("ReplicaSet")) {
                Workload.deployment(resources, pod)
                        .map(PATH::text)
                        .filter(node -> !node.isEmpty())
                        .ifPresent(node -> changes.add(new Change.PodPut(pod.namingNode(node))));
            }
        });
        return changes.isEmpty() ? view : view.applyAll(changes);
    }
}
