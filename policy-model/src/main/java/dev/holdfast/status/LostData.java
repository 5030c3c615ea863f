package dev.holdfast.status;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Volumes whose data is gone for good: all copies lay on nodes that were deleted. Their member
 * stays Pending, for its claim asks for a node that is gone, until somebody deletes claim and pod.
 */
final class LostData {
    /** How label keys end whose values are single nodes. */
    private static final Set<String> NODE_KEYS = Set.of("hostname", "node", "nodename");

    private LostData() {}

    /** What to do about a member's volume that is lost; empty when it is not. */
    static Optional<String> of(ClusterView view, PodState pod, DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        List<String> nodes = volume == null ? List.of() : nodes(volume);
        if (nodes.isEmpty() || nodes.stream().anyMatch(node -> view.nodeId(node) >= 0)) {
            return Optional.empty();
        }
        return Optional.of(
                "all data of pod %s was on %s, which no longer exists. Delete claim %s and then the pod, so that it starts empty"
                        .formatted(
                                pod.name(),
                                String.join(" and ", new TreeSet<>(nodes)),
                                data.mount().claim()));
    }

    /** The nodes that had the copies, as far as each is named. */
    private static List<String> nodes(VolumeState volume) {
        return switch (volume.copies()) {
            case VolumeState.Copies.Unknown _, VolumeState.Copies.Elsewhere _ -> List.of();
            case VolumeState.Copies.Listed listed -> listed.withData().toList();
            case VolumeState.Copies.FromAffinity() -> namedNodes(volume.affinity());
        };
    }

    private static List<String> namedNodes(NodeAffinity affinity) {
        List<String> nodes = new ArrayList<>();
        for (NodeAffinity.Term term : affinity.terms()) {
            List<String> named = new ArrayList<>();
            term.fields().forEach(field -> named.addAll(field.values()));
            term.labels().stream()
                    .filter(one -> one.operator().equals("In") && isOfNodes(one.key()))
                    .forEach(one -> named.addAll(one.values()));
            if (named.isEmpty()) {
                return List.of();
            }
            nodes.addAll(named);
        }
        return nodes;
    }

    private static boolean isOfNodes(String key) {
        return NODE_KEYS.contains(key.substring(key.lastIndexOf('/') + 1));
    }
}
