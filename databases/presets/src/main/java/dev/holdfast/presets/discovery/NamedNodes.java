package dev.holdfast.presets.discovery;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the pods with claims whose Deployment has a {@code nodeName} in its template. A pod alone
 * does not tell whether a scheduler has chosen its node.
 */
public final class NamedNodes {
    /** Where that field stands in a Deployment. */
    public static final ValuePath PATH = ValuePath.of("spec.template.spec.nodeName");

    private NamedNodes() {}

    /** Returns the view in which such pods may run only on that node. */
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
