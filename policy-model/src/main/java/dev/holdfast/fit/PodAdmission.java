package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts what the API server's admission makes of the template of a pod. Running pods of the same
 * template show most of it, such as sidecars.
 */
public final class PodAdmission {
    private PodAdmission() {}

    /** Returns the pod as the API server would store it. */
    public static PodState admitted(ClusterView view, PodState pod) {
        List<PodState> running =
                view.siblings(pod).stream()
                        .filter(other -> isOfSameTemplate(view, other, pod))
                        .toList();
        // A LimitRange may be newer than the running pods.
        return withPriority(
                view,
                LimitRanges.withDefaults(
                        view,
                        running.isEmpty() ? withNamespaceSelector(view, pod) : like(running, pod)));
    }

    private static boolean isOfSameTemplate(ClusterView view, PodState other, PodState pod) {
        String revision = other.labels().getOrDefault("controller-revision-hash", "");
        return other.node().isPresent()
                && !other.supposed()
                && !other.finished()
                && pod.owner().isPresent()
                && other.owner().equals(pod.owner())
                && !other.needs().resources().containers().isEmpty()
                && other.needs().resources().mayComeFrom(pod.needs().resources())
                && view.policiesOf(pod).stream()
                        .allMatch(policy -> policy.rolesOf(pod).equals(policy.rolesOf(other)))
                && (revision.isEmpty()
                        || view.listed()
                                .about(
                                        ListedFact.SetStatus.class,
                                        pod.namespace() + "/" + pod.owner().get().name())
                                .allMatch(set ->
                                        set.revisionOf(pod).isEmpty()
                                                || set.revisionOf(pod).equals(revision)));
    }

    private static PodState like(List<PodState> running, PodState pod) {
        PodState newest =
                Collections.max(
                        running,
                        Comparator.comparingLong(PodState::created).thenComparing(PodState::name));
        // An operator may give each of its pods another place.
        List<NodeAffinity.Requirement> selector =
                newest.constraints().affinity().common().stream()
                        .filter(label ->
                                (pod.isOwnedBy("StatefulSet") || pod.isOwnedBy("ReplicaSet"))
                                        && running.stream()
                                                .allMatch(other ->
                                                        other.constraints()
                                                                .affinity()
                                                                .common()
                                                                .contains(label)))
                        .toList();
        return pod.with(next -> {
            next.needs = pod.needs().with(newest.needs().resources());
            next.constraints =
                    new SchedulingConstraints(
                            pod.constraints().affinity().and(selector),
                            Stream.concat(
                                            pod.constraints().tolerations().stream(),
                                            newest.constraints().tolerations().stream())
                                    .distinct()
                                    .toList());
        });
    }

    /** Returns a pod with the node selector that an annotation of its namespace adds. */
    public static PodState withNamespaceSelector(ClusterView view, PodState pod) {
        List<NodeAffinity.Requirement> selector =
                view.listed()
                        .about(ListedFact.NamespaceLabels.class, pod.namespace())
                        .map(ListedFact.NamespaceLabels::nodeSelector)
                        .filter(labels -> !labels.isEmpty())
                        .limit(1)
                        .flatMap(labels -> NodeAffinity.of(labels, List.of()).common().stream())
                        .toList();
        return pod.with(next ->
                next.constraints =
                        new SchedulingConstraints(
                                pod.constraints().affinity().and(selector),
                                pod.constraints().tolerations()));
    }

    private static PodState withPriority(ClusterView view, PodState pod) {
        return priorityClass(view, pod)
                .map(ListedFact.PriorityClass::priority)
                .map(priority ->
                        pod.with(next ->
                                next.needs =
                                        pod.needs()
                                                .with(
                                                        priority,
                                                        priority.preempts()
                                                                && priority.value() > 0)))
                .orElse(pod);
    }

    /**
     * Returns the PriorityClass that a pod names, or the default one. It is empty if that class was
     * not read.
     */
    public static Optional<ListedFact.PriorityClass> priorityClass(ClusterView view, PodState pod) {
        String name = pod.needs().resources().priorityClass();
        return name.isEmpty()
                ? view.listed()
                        .all(ListedFact.PriorityClass.class)
                        .filter(ListedFact.PriorityClass::byDefault)
                        .findFirst()
                : view.listed().about(ListedFact.PriorityClass.class, name).findFirst();
    }
}
