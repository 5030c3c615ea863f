package dev.holdfast.presets.facts;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An annotation that a user may write on a StatefulSet, on a Deployment or on a pod. The value on
 * the StatefulSet or Deployment wins, because it can be changed without a restart.
 */
public final class WorkloadAnnotation {
    private final String key;
    private final ValuePath path;
    private final ValuePath label;

    public WorkloadAnnotation(String key) {
        this.key = key;
        this.path = ValuePath.of("metadata.annotations['" + key + "']");
        this.label = ValuePath.of("metadata.labels['" + key + "']");
    }

    /** The fields of a Deployment that {@link #of} and {@link #asLabels} read. */
    Stream<ValuePath> fields() {
        return Stream.of(path, label);
    }

    /** Returns the annotation's value for a pod. */
    public Optional<String> of(ClusterView view, PresetResources resources, PodState pod) {
        return Workload.statefulSet(view, pod)
                .map(owner -> owner.template().annotations().get(key))
                .or(() -> Workload.deployment(resources, pod).map(path::read).map(String::valueOf))
                .or(() -> Optional.ofNullable(pod.annotations().get(key)));
    }

    /** Returns the values of the labels with the annotation's key, which users write by mistake. */
    Stream<String> asLabels(ClusterView view, PresetResources resources, PodState pod) {
        return Stream.of(
                        StatefulSetState.of(view, pod)
                                .map(set ->
                                        set.template()
                                                .annotations()
                                                .get(StatefulSetState.LABEL + key)),
                        Workload.deployment(resources, pod).map(label::read).map(String::valueOf),
                        Optional.ofNullable(pod.labels().get(key)))
                .flatMap(Optional::stream);
    }
}
