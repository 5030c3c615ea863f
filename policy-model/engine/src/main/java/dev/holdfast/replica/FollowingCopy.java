package dev.holdfast.replica;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.AccessModes;
import dev.holdfast.view.storage.StorageHabit;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The copy that a storage system makes on the node of a volume's pod, as Longhorn does for {@code
 * dataLocality: best-effort}. A volume with one copy then loses the old one.
 *
 * <p>This copy is only supposed. It counts where a node is chosen, and never for the goals of the
 * present, for an eviction or as proof of data.
 *
 * @param volume empty while the claim is unbound
 */
public record FollowingCopy(
        ClusterView view, String claim, Optional<VolumeState> volume, CopyPlaces places) {
    /** The ids of the nodes that certainly get the copy, and of those that certainly do not. */
    public record Nodes(BitSet reached, BitSet refused) {}

    /** Returns those of one pod's volumes that follow it. They must all fit on a node together. */
    public static List<FollowingCopy> among(ClusterView view, List<DataVolume> volumes) {
        List<FollowingCopy> alone =
                volumes.stream().flatMap(data -> alone(view, data).stream()).toList();
        return alone.size() < 2
                ? alone
                : alone.stream()
                        .map(copy ->
                                new FollowingCopy(
                                        view,
                                        copy.claim,
                                        copy.volume,
                                        copy.places.beside(
                                                alone.stream()
                                                        .filter(other ->
                                                                !other.claim.equals(copy.claim))
                                                        .map(FollowingCopy::places)
                                                        .toList())))
                        .toList();
    }

    /** Returns the copy of one of a pod's volumes, as {@link #among} all of them. */
    public static Optional<FollowingCopy> of(ClusterView view, PodState pod, DataVolume data) {
        return alone(view, data)
                .flatMap(own ->
                        among(view, DataVolume.allOf(view, pod)).stream()
                                .filter(copy -> copy.claim.equals(own.claim))
                                .findFirst());
    }

    /**
     * Returns the names of a pod's claims whose copy is to follow it to a node, and is not current
     * there yet.
     */
    public static List<String> awaitedOn(ClusterView view, PodState pod, String name) {
        @Nullable NodeState node = view.node(name);
        return DataVolume.allOf(view, pod).stream()
                .filter(data ->
                        node != null
                                && data.volume() != null
                                && data.volume().needs().follows()
                                && data.volume().copies() instanceof Listed listed
                                && !listed.has(name, Copy.State.Current)
                                && (listed.has(name, Copy.State.Rebuilding)
                                        || of(view, pod, data)
                                                .filter(copy -> copy.reaches(node))
                                                .isPresent()))
                .map(data -> data.mount().claim())
                .toList();
    }

    /** Whether a volume follows its pod: it is new, or has all its copies. */
    public static boolean follows(ClusterView view, DataVolume data) {
        return alone(view, data).isPresent();
    }

    /**
     * Returns the command that makes a volume follow its pod. Empty if the storage system has none,
     * if nothing would change, or while the volume lacks a copy.
     *
     * @param more how many copies the volume is to gain
     */
    public static Optional<String> commandToFollow(ClusterView view, DataVolume data, int more) {
        @Nullable VolumeState volume = data.volume();
        if (volume == null
                || !(volume.copies() instanceof Listed listed)
                || listed.living(view) < listed.wanted()
                || (volume.needs().follows() && more == 0)) {
            return Optional.empty();
        }
        return Optional.ofNullable(view.storageSystemOf(volume))
                .flatMap(StorageSystemState::hosts)
                .flatMap(hosts ->
                        hosts.commands()
                                .map(commands ->
                                        commands.followPod(
                                                hosts.namespace(),
                                                volume.nameInStorage(),
                                                more == 0
                                                        ? OptionalInt.empty()
                                                        : OptionalInt.of(listed.wanted() + more))));
    }

    private static Optional<FollowingCopy> alone(ClusterView view, DataVolume data) {
        @Nullable ClaimState claim = data.claim();
        @Nullable VolumeState volume = data.volume();
        if (claim == null || !(data.unbound() || (volume != null && follows(view, volume)))) {
            return Optional.empty();
        }
        if (volume != null) {
            return Optional.of(
                    new FollowingCopy(
                            view, claim.key(), Optional.of(volume), CopyPlaces.of(view, volume)));
        }
        return claim.storageClass()
                .map(view::storageClass)
                .filter(made ->
                        claim.access() != AccessModes.MANY_NODES
                                && made.layout().rules(view).followsPod())
                .map(made ->
                        new FollowingCopy(
                                view,
                                claim.key(),
                                Optional.empty(),
                                CopyPlaces.of(view, made, claim.request().size())));
    }

    private static boolean follows(ClusterView view, VolumeState volume) {
        if (!volume.needs().follows() || !(volume.copies() instanceof Listed listed)) {
            return volume.needs().follows();
        }
        return !listed.stale()
                && listed.living(view) >= listed.wanted()
                && Optional.ofNullable(view.storageSystemOf(volume))
                        .flatMap(StorageSystemState::hosts)
                        .filter(hosts -> hosts.does(StorageHabit.REBUILDS_NOTHING, listed))
                        .isEmpty();
    }

    /**
     * Whether the volume is known to have or get a current copy on a node once its pod runs there.
     */
    public boolean reaches(NodeState node) {
        return reaches(node, places.on(node));
    }

    private boolean reaches(NodeState node, CopyVerdict verdict) {
        return verdict == CopyVerdict.YES
                || (node.ready()
                        && volume.isPresent()
                        && volume.get().copies() instanceof Listed listed
                        && (listed.has(node.name(), Copy.State.Current)
                                || listed.has(node.name(), Copy.State.Rebuilding)));
    }

    /** Asks about every node, once for each view. */
    public Nodes nodes() {
        return view.remembered(
                Nodes.class,
                List.of(Nodes.class, claim),
                _ -> {
                    Nodes found = new Nodes(new BitSet(), new BitSet());
                    for (int id = 0; id < view.nodeBound(); id++) {
                        @Nullable NodeState node = view.node(id);
                        if (node != null) {
                            CopyVerdict verdict = places.on(node);
                            found.reached.set(id, reaches(node, verdict));
                            found.refused.set(id, verdict.isNo());
                        }
                    }
                    return found;
                });
    }

    /**
     * Returns an existing volume as it will be once its pod has run on a node. Empty if it has no
     * copies yet, or they stay as they are.
     */
    public Optional<VolumeState> after(NodeState node) {
        if (volume.isEmpty()
                || !(volume.get().copies() instanceof Listed listed)
                || !reaches(node)) {
            return Optional.empty();
        }
        // Which of several old copies goes is the storage system's choice, so all are kept.
        List<Copy> copies =
                listed.wanted() == 1
                        ? List.of(new Copy(node.name(), Copy.State.Current))
                        : listed.withCurrent(node.name()).copies();
        return Optional.of(volume.get().withCopies(listed.with(copies)));
    }
}
