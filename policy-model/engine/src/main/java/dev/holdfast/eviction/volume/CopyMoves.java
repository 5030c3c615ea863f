package dev.holdfast.eviction.volume;

import dev.holdfast.policy.Volume;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.StorageHabit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Advises how to get a needed copy of a volume off a node.
 *
 * <p>For example, a node has the last healthy replica of a Longhorn volume, so it must not be
 * drained. Depending on its settings, Longhorn moves that replica once the node is cordoned.
 * Otherwise a person must add a replica.
 */
public final class CopyMoves {
    private CopyMoves() {}

    /** Returns the advice for pods whose volumes need their copies on a node. */
    public static Remedy remedy(ClusterView view, String node, List<PodState> pods) {
        if (view.nodeCount() == 1) {
            return new Remedy.OnlyNode();
        }
        List<VolumeState> needed = new ArrayList<>();
        for (PodState pod : pods) {
            for (DataVolume data : DataVolume.allOf(view, pod)) {
                @Nullable VolumeState volume = data.volume();
                if (volume != null && isNeededOn(view, volume, node)) {
                    if (data.isPinned()) {
                        return new StorageRemedy.Unpin(
                                "PVC " + pod.namespace() + "/" + data.mount().claim(),
                                listed(volume).system());
                    }
                    needed.add(volume);
                }
            }
        }
        return remedy(
                view, node, needed, pods.stream().map(PodState::key).distinct().sorted().toList());
    }

    /**
     * Returns the advice for volumes that need their copies on a node. A move or a repair that is
     * under way comes first.
     *
     * @param names the pods or claims to name in the advice
     */
    public static Remedy remedy(
            ClusterView view, String node, List<VolumeState> needed, List<String> names) {
        for (VolumeState volume : needed) {
            for (Copy copy : listed(volume).copies()) {
                if (copy.state() == Copy.State.Moving) {
                    return new StorageRemedy.AwaitMove(copy.node(), names);
                }
            }
        }
        Optional<Remedy> repair =
                needed.stream()
                        .flatMap(volume ->
                                new VolumeRepair(view, volume, listed(volume))
                                        .remedy(node).stream())
                        .findFirst();
        if (repair.isPresent()) {
            return repair.get();
        }
        return !needed.isEmpty()
                        && needed.stream()
                                .allMatch(volume -> moveTarget(view, volume, node).isPresent())
                ? new StorageRemedy.CordonToMove(listed(needed.getFirst()).system(), node)
                : new Remedy.CopyVolumes(node, names);
    }

    /**
     * Predicts the copies that storage systems would add if each of these nodes were cordoned. The
     * new places are a guess, so they may order a drain, but must never allow an eviction. This
     * looks at every volume.
     */
    public static List<Change> afterCordon(ClusterView view, Set<String> nodes) {
        List<Change> changes = new ArrayList<>();
        view.forEachVolume(volume -> {
            if (volume.copies() instanceof Listed listed) {
                listed.serving()
                        .filter(node -> nodes.contains(node) && isNeededOn(view, volume, node))
                        .flatMap(node -> moveTarget(view, volume, node).stream())
                        .findFirst()
                        .ifPresent(to ->
                                changes.add(
                                        new Change.VolumePut(
                                                volume.withCopies(withNewCopy(listed, to)))));
            }
        });
        return changes;
    }

    /** The old copy stays until the new one is there, and the volume wants no more than before. */
    private static Listed withNewCopy(Listed listed, String to) {
        return new Listed(
                listed.withCurrent(to).copies(),
                listed.wanted(),
                listed.usable(),
                listed.source(),
                listed.traits());
    }

    /**
     * Returns the nodes from which a storage system would move a needed copy after a cordon. This
     * looks at every volume.
     */
    public static Set<String> nodesThatGiveUpCopies(ClusterView view) {
        Set<String> nodes = new HashSet<>();
        view.forEachVolume(volume -> {
            if (volume.copies() instanceof Listed listed) {
                listed.serving()
                        .filter(node ->
                                !nodes.contains(node)
                                        && isNeededOn(view, volume, node)
                                        && moveTarget(view, volume, node).isPresent())
                        .forEach(nodes::add);
            }
        });
        return nodes;
    }

    private static boolean isNeededOn(ClusterView view, VolumeState volume, String node) {
        return volume.copies() instanceof Listed listed
                && listed.serving().anyMatch(node::equals)
                && VolumeQuorum.isLostWithout(view, Volume.DEFAULT, listed, node);
    }

    /**
     * Returns a node to which the storage system would move a copy by itself. There is none while
     * the new copy could be filled from a wiped copy.
     */
    private static Optional<String> moveTarget(ClusterView view, VolumeState volume, String from) {
        VolumeRepair repair = new VolumeRepair(view, volume, listed(volume));
        return repair.does(StorageHabit.MOVES_LAST)
                        && repair.listed().runs(view, from)
                        && repair.ofTrustedWipedCopies().isEmpty()
                ? repair.targets().filter(node -> !node.equals(from)).min(Comparator.naturalOrder())
                : Optional.empty();
    }

    private static Listed listed(VolumeState volume) {
        return (Listed) volume.copies();
    }
}
