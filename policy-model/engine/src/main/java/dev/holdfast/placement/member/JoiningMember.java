package dev.holdfast.placement.member;

import dev.holdfast.reason.ShellCommand;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.Comparator;
import java.util.List;

/**
 * A member that has no pod yet, while a Job fills its volume, as CloudNativePG does for each new
 * instance.
 *
 * @param name that of the member to come
 * @param job the pod of that Job
 */
public record JoiningMember(String name, PodState job) {
    /** Returns those of a policy, sorted by name. */
    public static List<JoiningMember> of(ClusterView view, PolicyMembers policy) {
        String namespace = policy.policy().namespace();
        return KnownInitializer.JOBS.stream()
                .flatMap(known -> view.pods(namespace, known.selector()).stream())
                .filter(pod ->
                        !pod.finished()
                                && !pod.terminating()
                                && !policy.rolesInitializedBy(pod).isEmpty())
                .map(pod ->
                        new JoiningMember(
                                InitializedMember.placing(view, policy, pod).member().name(), pod))
                .filter(joining -> view.pod(namespace, joining.name) == null)
                .sorted(Comparator.comparing(JoiningMember::name))
                .toList();
    }

    /** Returns a clause that says what the member waits for. */
    public String text() {
        return "%s is still joining: its Job's pod %s %s"
                .formatted(
                        name,
                        job.name(),
                        job.isPending()
                                ? "has no node, and %s says why"
                                        .formatted(ShellCommand.of("holdfast", "why", job.key()))
                                : "has not finished");
    }
}
