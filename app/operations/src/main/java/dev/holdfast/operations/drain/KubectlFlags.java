package dev.holdfast.operations.drain;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.EmptyDirs;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies the safeguards of {@code kubectl drain}: a pod without a controller needs {@code
 * --force}, and a pod with an emptyDir that is not scratch needs {@code --delete-emptydir-data}.
 * Holdfast's own pods need neither.
 */
final class KubectlFlags {
    private KubectlFlags() {}

    /** Returns a clause for each flag that these pods need and the options lack. */
    static List<String> lacking(ClusterView view, Collection<PodState> pods, DrainOptions options) {
        List<String> lacking = new ArrayList<>();
        if (!options.has(DrainOptions.Flag.FORCE)) {
            named(pods, pod -> pod.owner().isEmpty())
                    .map(
                            "these pods have no controller, and would not come back; --force evicts them: "
                                    ::concat)
                    .ifPresent(lacking::add);
        }
        if (!options.has(DrainOptions.Flag.DELETE_EMPTYDIR_DATA)) {
            named(pods, pod -> !EmptyDirs.withData(view, pod).isEmpty())
                    .map(
                            "these pods would lose the data of an emptyDir; --delete-emptydir-data evicts them: "
                                    ::concat)
                    .ifPresent(lacking::add);
        }
        return lacking;
    }

    private static Optional<String> named(Collection<PodState> pods, Predicate<PodState> test) {
        List<String> names =
                pods.stream()
                        .filter(pod ->
                                !DrainedPods.staysOnNode(pod)
                                        && !pod.finished()
                                        && !isOwn(pod)
                                        && !pod.terminating()
                                        && test.test(pod))
                        .map(pod -> pod.key() + " on " + pod.node().orElseThrow())
                        .sorted()
                        .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Wording.names(names));
    }

    private static boolean isOwn(PodState pod) {
        return "holdfast".equals(pod.labels().get("app.kubernetes.io/name"))
                || pod.labels().containsKey(WellKnown.PLACEHOLDER);
    }
}
