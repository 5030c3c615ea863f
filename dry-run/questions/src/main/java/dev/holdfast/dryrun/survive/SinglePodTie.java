package dev.holdfast.dryrun.survive;

import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.NodeSize;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Optional;

/**
 * Says why an application of one pod cannot fail over, where the places of its data do not tell
 * that.
 */
final class SinglePodTie {
    private SinglePodTie() {}

    /** Returns the cause as a clause. */
    static Optional<String> of(ClusterView view, PodState pod) {
        return StatefulSetState.namedNode(view, pod)
                .map(_ -> "its template has a nodeName")
                .or(() -> ofPin(view, pod))
                .or(() -> ofLostVote(view, pod))
                .or(() -> ofSize(view, pod));
    }

    private static Optional<String> ofPin(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .filter(DataVolume::isPinned)
                .findFirst()
                .map(_ ->
                        "a setting such as dataLocality: strict-local ties its volume to that node");
    }

    private static Optional<String> ofLostVote(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> VolumeRepair.of(view, data.volume()).stream())
                .flatMap(VolumeRepair::lostVoters)
                .findFirst()
                .map("%s is down, and the quorum of its volume needs that vote"::formatted);
    }

    private static Optional<String> ofSize(ClusterView view, PodState pod) {
        List<List<String>> lacking =
                view.nodes().stream()
                        .filter(node -> !pod.node().equals(Optional.of(node.name())))
                        .map(node -> NodeSize.lacking(view, pod, node).toList())
                        .takeWhile(resources -> !resources.isEmpty())
                        .toList();
        return lacking.isEmpty() || lacking.size() < view.nodeCount() - 1
                ? Optional.empty()
                : Optional.of(
                        "no other node has enough "
                                + Wording.names(
                                        lacking.stream()
                                                .flatMap(List::stream)
                                                .distinct()
                                                .sorted()
                                                .toList()));
    }
}
