package dev.holdfast.view;

import dev.holdfast.policy.DataPlacementPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The policy that presets give a needed database for which none is stored. It guards nothing.
 *
 * @param podLabels labels that it selects by and that its pods lack, by the names of the pods
 * @param templateLabels the same for the templates of StatefulSets
 */
public record AssumedPolicy(
        DataPlacementPolicy policy,
        Map<String, Map<String, String>> podLabels,
        Map<String, Map<String, String>> templateLabels) {

    public AssumedPolicy {
        podLabels = Map.copyOf(podLabels);
        templateLabels = Map.copyOf(templateLabels);
    }

    /** The view as if this policy were stored. */
    ClusterView addTo(ClusterView view) {
        List<Change> changes = new ArrayList<>();
        podLabels.forEach((name, labels) -> {
            @Nullable PodState pod = view.pod(policy.namespace(), name);
            if (pod != null) {
                changes.add(new Change.PodPut(pod.with(adding(labels))));
            }
        });
        templateLabels.forEach((name, labels) -> {
            @Nullable StatefulSetState set = view.owner(policy.namespace(), name);
            if (set != null) {
                changes.add(new Change.StatefulSetPut(set.withTemplate(adding(labels))));
            }
        });
        changes.add(new Change.PolicyPut(policy));
        ClusterView with = view;
        for (Change change : changes) {
            with = with.apply(change);
        }
        return with;
    }

    private static Consumer<PodState.Fields> adding(Map<String, String> labels) {
        return pod -> {
            pod.labels = new HashMap<>(pod.labels);
            pod.labels.putAll(labels);
        };
    }
}
