package dev.holdfast.whatif;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the pods of one namespace that run on a node without a current copy of their volumes,
 * although a policy or the locality label draws them to one.
 *
 * @param required how many of them have the mode {@code Required}. Such a pod was created while
 *     Holdfast was down, or its copies have moved since
 */
public record RemotePods(int all, int required) {
    /** The count for a namespace in which every pod runs beside its data. */
    public static final RemotePods NONE = new RemotePods(0, 0);

    /** Returns the counts of the namespaces that have such pods. It looks at every pod. */
    public static SortedMap<String, RemotePods> byNamespace(ClusterView view) {
        SortedMap<String, RemotePods> counts = new TreeMap<>();
        view.forEachPod(pod -> {
            if (isRemote(view, pod)) {
                counts.merge(
                        pod.namespace(),
                        new RemotePods(1, isRequired(view, pod) ? 1 : 0),
                        RemotePods::plus);
            }
        });
        return counts;
    }

    /** Whether a pod is one of those that are counted. */
    public static boolean isRemote(ClusterView view, PodState pod) {
        return DataDistance.of(view, pod)
                        .filter(distance -> distance != DataDistance.BESIDE)
                        .isPresent()
                && !DataDistance.isUnknown(view, pod)
                && WayHome.isPlaced(view, pod);
    }

    private static boolean isRequired(ClusterView view, PodState pod) {
        return PodLocality.isRequired(view, pod)
                || view.policiesOf(pod).stream()
                        .anyMatch(policy ->
                                policy.rolesOf(pod).stream()
                                        .anyMatch(role ->
                                                policy.roles()
                                                                .get(role)
                                                                .role()
                                                                .dataLocality()
                                                                .mode()
                                                        == DataLocality.Mode.Required));
    }

    /** Returns the sums. */
    public RemotePods plus(RemotePods other) {
        return new RemotePods(all + other.all, required + other.required);
    }
}
