package dev.holdfast.cluster.update;

import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.PodUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Does the StatefulSet controller's part for a plan: it finds the running pods that an applied
 * StatefulSet replaces. It follows {@code stateful_set_control.go} of Kubernetes.
 */
public final class StatefulSetUpdate {
    /** A plan refuses more. */
    private static final int MOST_PODS = 1000;

    private StatefulSetUpdate() {}

    /**
     * Records the update of a StatefulSet in the comparison.
     *
     * @param set as it is applied
     */
    public static void record(
            ObjectId id, Map<?, ?> manifest, StatefulSetState set, StoredComparison comparison) {
        ClusterView view = comparison.view();
        @Nullable StatefulSetState stored = view.owner(set.namespace(), set.name());
        Replacement ofTemplate =
                comparison
                        .of(id, manifest)
                        .pods()
                        .given(stored != null && stored.differsInTemplate(set));
        ListedFact.SetUpdate strategy =
                ListedFactReader.update(id, comparison.steered(id, manifest));
        int atOnce = strategy.atOnceOf(set.replicas());
        List<PodState> replaced = new ArrayList<>();
        List<PodState> kept = new ArrayList<>();
        List<PodState> down = new ArrayList<>();
        for (int index = Math.min(set.replicas(), MOST_PODS) - 1; index >= 0; index--) {
            PodState made = set.pod(index);
            @Nullable PodState pod = view.pod(made.namespace(), made.name());
            if (pod == null || !set.owns(pod)) {
                continue;
            }
            if (PodUpdate.isDown(pod)) {
                down.addFirst(pod);
            }
            Replacement outdated = ofPod(view, pod, made, ofTemplate, stored != null);
            if (atOnce == 0 || index < strategy.partition()) {
                if (outdated == Replacement.CERTAIN) {
                    kept.addFirst(pod);
                }
            } else if (comparison.replaces(id, outdated)) {
                replaced.add(pod);
            }
        }
        boolean acts =
                !replaced.isEmpty() || (stored != null && stored.replicas() != set.replicas());
        // With Parallel, only a pod that the update does not replace holds it up.
        List<PodState> awaited =
                set.parallel()
                        ? down.stream()
                                .filter(pod -> !replaced.isEmpty() && !replaced.contains(pod))
                                .toList()
                        : down;
        comparison.add(
                acts && !awaited.isEmpty()
                        ? PodUpdate.waiting(set.key(), PodUpdate.Controller.STATEFUL_SET, awaited)
                        : PodUpdate.inPlace(
                                set.key(),
                                PodUpdate.Controller.STATEFUL_SET,
                                new PodUpdate.Pace(0, atOnce),
                                replaced,
                                kept));
    }

    /**
     * A pod that an earlier update has left behind is replaced by an unchanged template, too.
     * Another template may be the one that it has.
     */
    private static Replacement ofPod(
            ClusterView view,
            PodState pod,
            PodState made,
            Replacement ofTemplate,
            boolean isStored) {
        if (isStored && !isBehind(view, pod, made)) {
            return ofTemplate;
        }
        return ofTemplate == Replacement.NONE
                ? Replacement.CERTAIN
                : Replacement.MAYBE.given(
                        pod.differsFrom(made) || !pod.software().mayComeFrom(made.software()));
    }

    private static boolean isBehind(ClusterView view, PodState pod, PodState made) {
        @Nullable String own = pod.labels().get("controller-revision-hash");
        return own != null
                && view.listed()
                        .about(
                                ListedFact.SetStatus.class,
                                pod.namespace() + "/" + made.owner().orElseThrow().name())
                        .anyMatch(status ->
                                !status.revision().isEmpty() && !status.revision().equals(own));
    }
}
