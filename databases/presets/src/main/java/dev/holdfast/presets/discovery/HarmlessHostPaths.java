package dev.holdfast.presets.discovery;

import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.List;

/**
 * Tells whose hostPaths hold no data that matters. That includes pods that can be no members, such
 * as those of Jobs and finished pods, which the rest of {@link Discovery} leaves out.
 *
 * <p>A sidecar's image, such as Memcached, does not exempt another container's hostPath.
 */
record HarmlessHostPaths(JudgedView judged, PresetResources resources, DataPods dataPods) {
    /** Returns the pods that have hostPaths, and cannot be members. */
    List<PodState> nonMembers() {
        return judged.view().allPods().stream()
                .filter(pod -> !pod.needs().hostVolumes().isEmpty() && !PolicyMembers.counts(pod))
                .toList();
    }

    /** Whether none of a pod's hostPaths holds data that matters. */
    boolean areAllOf(PodState pod) {
        boolean isOfStorage =
                StorageOperators.ALL.stream().anyMatch(system -> system.isOwnWorker(pod));
        if (PolicyMembers.counts(pod)) {
            return (isOfStorage || dataPods.isRuledOut(pod)) && judged.lacksPolicy(pod);
        }
        ClusterView view = judged.view();
        return isOfStorage
                || Workload.annotation(view, resources, pod)
                        .filter(DataAnnotations.NONE::equals)
                        .isPresent()
                // Presets recognise only running pods, so a finished pod is judged by its siblings.
                || (pod.deployment().isPresent()
                        && view.pods(pod.namespace()).stream()
                                .anyMatch(other ->
                                        PolicyMembers.counts(other)
                                                && other.deployment().equals(pod.deployment())
                                                && areAllOf(other)));
    }
}
