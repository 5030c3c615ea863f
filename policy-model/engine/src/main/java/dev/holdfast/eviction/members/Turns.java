package dev.holdfast.eviction.members;

import dev.holdfast.fit.Successor;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Set;

/**
 * Advises members that may not go together to take turns, but only if each can come back before the
 * next goes.
 */
final class Turns {
    private Turns() {}

    static Remedy of(ClusterView view, List<PodState> going) {
        List<String> names = going.stream().map(PodState::name).sorted().toList();
        Set<String> nodes = PodState.nodesOf(going);
        if (nodes.size() > 1 && going.stream().allMatch(DrainedPods::staysOnNode)) {
            return new Remedy.InWords(
                    "restart these nodes one at a time, and wait until each member is back");
        }
        if (going.stream()
                .allMatch(pod ->
                        VolumeInUse.sharers(view, pod).stream()
                                .anyMatch(other -> names.contains(other.name())))) {
            return new Remedy.InWords(
                    "give %s a volume each, or a ReadWriteMany one: they share a volume, so none starts on another node while the others run"
                            .formatted(String.join(" and ", names)));
        }
        if (nodes.size() == 1 && going.stream().allMatch(pod -> isTied(view, pod))) {
            return new Remedy.InWords(
                    "replace one of %s by a member on another node first, since their %s them on this one"
                            .formatted(
                                    String.join(" and ", names),
                                    going.stream()
                                                    .allMatch(pod ->
                                                            UsableNodes.volumesFixNode(view, pod))
                                            ? "volumes keep"
                                            : "node selectors keep"));
        }
        return new Remedy.OneAtATime(names);
    }

    private static boolean isTied(ClusterView view, PodState pod) {
        return UsableNodes.volumesFixNode(view, pod)
                || view.matching(Successor.of(view, pod).constraints().affinity()).length == 1;
    }
}
