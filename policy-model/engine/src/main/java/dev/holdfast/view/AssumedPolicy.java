package dev.holdfast.view;

import dev.holdfast.policy.DataPlacementPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A policy that exists only in memory, for a database that another database depends on. For
 * example, a protected Kafka needs a ZooKeeper that has no policy. Holdfast assumes ZooKeeper's
 * usual policy to tell whether ZooKeeper works. It refuses nothing for it.
 *
 * @param podLabels labels that the policy selects by and that the pods lack, by the names of the
 *     pods
 * @param templateLabels such labels for the pod templates of StatefulSets, by their names
 */
public record AssumedPolicy(
        DataPlacementPolicy policy,
        Map<String, Map<String, String>> podLabels,
        Map<String, Map<String, String>> templateLabels) {

    public AssumedPolicy {
        podLabels = Map.copyOf(podLabels);
        templateLabels = Map.copyOf(templateLabels);
    }

    /**
     * Returns the view with the assumed policy of a needed database, unless that database has a
     * stored policy.
     */
    public static ClusterView addIfMissing(ClusterView view, DatabaseNeed need) {
        @Nullable AssumedPolicy assumed =
                view.facts(need.namespace()).needs().assumed().get(need.policy());
        return assumed == null || view.policy(need.policy()).isPresent()
                ? view
                : view.shared(ClusterView.class, need.policy(), () -> assumed.addTo(view));
    }

    private ClusterView addTo(ClusterView view) {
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
        return view.applyAll(changes);
    }

    private static Consumer<PodState.Fields> adding(Map<String, String> labels) {
        return pod -> {
            pod.labels = new HashMap<>(pod.labels);
            pod.labels.putAll(labels);
        };
    }
}
