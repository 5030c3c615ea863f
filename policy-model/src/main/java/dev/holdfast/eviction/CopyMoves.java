package dev.holdfast.eviction;

import dev.holdfast.policy.Volume;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageHabit;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How a copy that a volume needs gets off a node: by a person, or by its storage system. */
public final class CopyMoves {
    private CopyMoves() {}

    /** For pods that need the copies on a node. */
    static Remedy remedy(ClusterView view, String node, List<PodState> pods) {
        if (view.nodeCount() == 1) {
            return new Remedy.OnlyNode();
        }
        List<VolumeState> needed = new ArrayList<>();
        for (PodState pod : pods) {
            for (DataVolume data : DataVolume.allOf(view, pod)) {
                @Nullable VolumeState volume = data.volume();
                if (volume != null && needs(view, volume, node)) {
                    if (data.isPinned()) {
                        return new Remedy.MoveVolume(pod.name());
                    }
                    needed.add(volume);
                }
            }
        }
        return remedy(
                view, node, needed, pods.stream().map(PodState::key).distinct().sorted().toList());
    }

    /**
     * For volumes that need their copies on a node.
     *
     * @param keys whose volumes they are, for people
     */
    static Remedy remedy(
            ClusterView view, String node, List<VolumeState> needed, List<String> keys) {
        for (VolumeState volume : needed) {
            for (Copy copy : listed(volume).copies()) {
                if (copy.state() == Copy.State.Moving) {
                    return new StorageRemedy.AwaitMove(copy.node(), keys);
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
                                .allMatch(volume -> target(view, volume, node).isPresent())
                ? new StorageRemedy.CordonToMove(listed(needed.getFirst()).system(), node)
                : new Remedy.CopyVolumes(node, keys);
    }

    /**
     * The copies that storage systems would add by themselves, were each of these nodes cordoned in
     * turn. Their places are a guess: they may choose a node to cordon, and must allow no eviction.
     * This looks at every volume.
     */
    public static List<Change> afterCordon(ClusterView view, Set<String> nodes) {
        List<Change> changes = new ArrayList<>();
        view.forEachVolume(volume -> {
            if (volume.copies() instanceof Listed listed) {
                listed.serving()
                        .filter(node -> nodes.contains(node) && needs(view, volume, node))
                        .flatMap(node -> target(view, volume, node).stream())
                        .findFirst()
                        .ifPresent(to ->
                                changes.add(
                                        new Change.VolumePut(
                                                volume.withCopies(moved(listed, to)))));
            }
        });
        return changes;
    }

    /** The old copy stays until the new one is there, and the volume wants no more than before. */
    private static Listed moved(Listed listed, String to) {
        return new Listed(
                listed.withCurrent(to).copies(),
                listed.wanted(),
                listed.usable(),
                listed.source(),
                listed.traits());
    }

    /** The nodes for which {@link #afterCordon} finds anything. This looks at every volume. */
    public static Set<String> nodesThatGiveUpCopies(ClusterView view) {
        Set<String> nodes = new HashSet<>();
        view.forEachVolume(volume -> {
            if (volume.copies() instanceof Listed listed) {
                listed.serving()
                        .filter(node ->
                                !nodes.contains(node)
                                        && needs(view, volume, node)
                                        && target(view, volume, node).isPresent())
                        .forEach(nodes::add);
            }
        });
        return nodes;
    }

    private static boolean needs(ClusterView view, VolumeState volume, String node) {
        return volume.copies() instanceof Listed listed
                && listed.serving().anyMatch(node::equals)
                && NeededCopies.lacksWithout(view, Volume.DEFAULT, listed, node);
    }

    /**
     * A node to which the storage system can move a copy by itself. None while the new copy may be
     * filled from a wiped one.
     */
    private static Optional<String> target(ClusterView view, VolumeState volume, String from) {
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
