package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.PodAdmission;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.view.pod.PodResources;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Predicts what admission makes of the new pods of a plan, from the pods that their workloads run
 * now. A sidecar that a webhook has injected into those will be in the new ones, too. For one
 * thread.
 *
 * <p>Containers, requests, tolerations and a node selector are copied, but only containers if the
 * template changes. A sidecar that a Deployment's or DaemonSet's manifest lacks may be injected or
 * removed, so the plan tries both. A request that a Deployment's manifest lacks is taken as added
 * by admission.
 */
final class PlannedTemplates {
    private final ClusterView before;
    private final StepLimit stepLimit;
    private final boolean guesses;
    private final Set<String> guessed = new TreeSet<>();

    /**
     * @param guesses whether to keep a container that only the running pods of a Deployment or a
     *     DaemonSet have. Their stored templates are not read, so the manifest may also remove it
     */
    PlannedTemplates(ClusterView before, StepLimit stepLimit, boolean guesses) {
        this.before = before;
        this.stepLimit = stepLimit;
        this.guesses = guesses;
    }

    /** The workloads that got such a container, {@code namespace/name}. */
    Set<String> guessed() {
        return guessed;
    }

    /** Returns a new pod of a StatefulSet or an operator as the API server would store it. */
    PodState admitted(ClusterView view, PodState pod) {
        stepLimit.countNodeTests(view, pod, 1);
        List<PodResources.Amounts> injected =
                StatefulSetState.of(before, pod)
                        .map(stored ->
                                injected(
                                        before.siblings(
                                                stored.template()
                                                        .with(any -> any.owner = pod.owner())),
                                        stored.template()))
                        .orElse(List.of());
        // While the template keeps its rules, the old pods show all that admission adds.
        boolean sameRules =
                StatefulSetState.of(before, pod)
                        .filter(stored -> stored.ownerKind().isEmpty())
                        .flatMap(stored ->
                                StatefulSetState.of(view, pod)
                                        .filter(set -> !stored.placesOtherwise(set)))
                        .isPresent();
        return PodAdmission.admitted(
                view, pod, (sameRules ? before : view).siblings(pod), injected);
    }

    /** Returns a pod of this workload as admission would change it. */
    PodState admitted(ClusterView view, PlannedWorkload workload, PodState pod) {
        List<PodState> running =
                Stream.concat(workload.pods().stream(), workload.leaving().stream())
                        .filter(other -> other.node().isPresent())
                        .toList();
        stepLimit.countNodeTests(
                view,
                pod,
                (1 + running.size()) * (1 + pod.needs().resources().containers().size() / 4));
        List<PodResources.Amounts> injected = guesses ? injected(running, pod) : List.of();
        if (injected.stream().anyMatch(container -> !container.requests().isEmpty())
                && workload.pods().stream().allMatch(PodState::isPending)) {
            guessed.add(workload.key());
        }
        return PodAdmission.admitted(view, pod, running, injected);
    }

    private static List<PodResources.Amounts> injected(List<PodState> pods, PodState template) {
        return pods.stream()
                .filter(pod ->
                        pod.node().isPresent()
                                && !template.needs().resources().containers().isEmpty())
                .max(Comparator.comparingLong(PodState::created).thenComparing(PodState::name))
                .map(newest -> newest.needs().resources().beyond(template.needs().resources()))
                .orElse(List.of());
    }
}
