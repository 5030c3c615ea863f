package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.drain.OperatorBudgets;
import dev.holdfast.dryrun.drain.StorageBudgets;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a storage system's pod on a drained node while a volume's last copy follows its evicted
 * member. The member runs on the old copy until the new one is current.
 */
final class AwaitedCopies {
    private final DrainContext context;

    /**
     * By node, the names of the volumes. A volume stays listed, because nothing tells that its copy
     * will follow while its member has no pod.
     */
    private final Map<String, Set<String>> volumesByNode = new HashMap<>();

    /** By volume name, since when no pod with a node has used it. */
    private final Map<String, Instant> unusedSince = new HashMap<>();

    AwaitedCopies(DrainContext context) {
        this.context = context;
    }

    /** Notes the copies that will follow their members from the nodes of a wave. */
    void note(Questions state, List<String> nodes) {
        StorageBudgets storage = new OperatorBudgets(state.databases()).storage();
        for (String node : nodes) {
            volumesByNode
                    .computeIfAbsent(node, _ -> new TreeSet<>())
                    .addAll(storage.following(node, nodes::contains).keySet());
        }
    }

    /** Says for which copies a node must wait; empty if it need not. */
    Optional<String> of(String node) {
        ClusterView view = context.cluster().view();
        List<String> awaited =
                volumesByNode.getOrDefault(node, Set.of()).stream()
                        .flatMap(name -> VolumeRepair.of(view, view.volume(name)).stream())
                        .filter(volume ->
                                volume.listed().serving().anyMatch(node::equals)
                                        && volume.listed()
                                                .proofWithout(view, node::equals)
                                                .isEmpty())
                        .filter(volume -> mayStillFollow(view, volume.volume().name()))
                        .map(VolumeRepair::subject)
                        .toList();
        return awaited.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the copy of %s follows its pod to another node, and is not current there yet"
                                .formatted(Wording.names(awaited)));
    }

    /** A member that finds no node, or is stopped meanwhile, takes its copy nowhere. */
    private boolean mayStillFollow(ClusterView view, String volume) {
        if (view.usersOf(volume).stream().anyMatch(pod -> pod.node().isPresent())) {
            unusedSince.remove(volume);
            return true;
        }
        return !context.isOver(
                unusedSince.computeIfAbsent(volume, _ -> context.cluster().now()), context.grace());
    }
}
