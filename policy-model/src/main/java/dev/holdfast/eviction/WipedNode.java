package dev.holdfast.eviction;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The copies that were on a node when a drain began the command that replaces it. Storage systems
 * notice a wiped disk late, so these copies are lost until something proves otherwise. No clocks
 * are compared. This is a stored format.
 *
 * @param at when the command began, in seconds since the epoch
 * @param back whether the command has ended, and the node was back or gone
 */
public record WipedNode(String node, long at, boolean back, List<Lost> copies) {
    /**
     * For {@link Lost#filled} where the storage system was silent. Any copy on the node is meant.
     */
    private static final long UNSEEN = -1;

    public WipedNode {
        requireNonNull(node);
        copies = List.copyOf(copies);
    }

    /**
     * One copy, with its {@link Copy.Past} from before the node was back.
     *
     * @param local whether it is the whole volume, and no storage system lists it
     * @param due whether a rebuild was due when the command began. That one may end before the wipe
     * @param noticed whether its storage system has since called it lost. That counts only where
     *     the system does not tell when it filled a copy
     */
    public record Lost(
            String volume, int id, long filled, boolean local, boolean due, boolean noticed) {
        public Lost {
            requireNonNull(volume);
        }

        private static Lost of(VolumeState volume, Copy copy) {
            boolean due =
                    copy.state() == Copy.State.Rebuilding
                            || (!copy.serves() && copy.past().filled() > 0);
            return new Lost(
                            volume.name(),
                            copy.past().id(),
                            copy.past().filled(),
                            !(volume.copies() instanceof Listed),
                            due,
                            false)
                    .during(copy);
        }

        private static Lost unseen(String volume) {
            return new Lost(volume, 0, UNSEEN, false, true, false);
        }

        private boolean is(Copy copy) {
            return filled == UNSEEN || id == copy.past().id();
        }

        /**
         * A failed disk can turn Ready again, and its storage system then takes the copy for good.
         */
        private boolean mayReturnEmpty(Copy copy) {
            return copy.past().filled() > 0 && (filled == UNSEEN || filled == copy.past().filled());
        }

        /**
         * While the command runs. A copy that comes back without a rebuild is still to be wiped.
         */
        private Lost during(Copy copy) {
            boolean lost =
                    switch (copy.state()) {
                        case Stale, DiskFailed, Leaving -> true;
                        case Rebuilding -> !due;
                        case Unknown, TieBreaker -> noticed;
                        case Current, Moving -> noticed && !due && copy.past().filled() == 0;
                    };
            return new Lost(
                    volume,
                    copy.past().id(),
                    lost && copy.past().filled() == 0 ? filled : copy.past().filled(),
                    local,
                    due,
                    lost);
        }
    }

    /** For a command that begins now. This looks at every volume. */
    public static WipedNode of(ClusterView view, String node, Instant now) {
        List<Lost> copies = new ArrayList<>();
        view.forEachVolume(volume -> {
            if (DataVolume.isEmpty(view, volume)) {
                return;
            }
            if (volume.isUnlisted()) {
                copies.add(Lost.unseen(volume.name()));
            } else {
                on(view, volume, node).forEach(copy -> copies.add(Lost.of(volume, copy)));
            }
        });
        copies.sort(Comparator.comparing(Lost::volume));
        return new WipedNode(node, now.getEpochSecond(), false, copies);
    }

    /**
     * A local volume is one copy. It is new with a new claim, and filled when a pod turns Ready on
     * it.
     */
    private static Stream<Copy> on(ClusterView view, VolumeState volume, String node) {
        if (volume.copies() instanceof Listed listed) {
            return listed.copies().stream()
                    .filter(copy -> copy.node().equals(node) && copy.hasData());
        }
        @Nullable String key = view.claimOf(volume.name());
        if (key == null
                || DataVolume.nodesWithDisk(view, DataVolume.placed(view, volume)).stream()
                        .noneMatch(its -> its.name().equals(node))) {
            return Stream.empty();
        }
        String[] name = key.split("/", 2);
        long ready =
                view.usersOf(volume.name()).stream()
                        .filter(PodState::ready)
                        .mapToLong(pod -> Math.max(1, pod.readySince()))
                        .max()
                        .orElse(0);
        return Stream.of(
                new Copy(
                        node,
                        ready == 0 ? Copy.State.Unknown : Copy.State.Current,
                        0,
                        new Copy.Past(
                                requireNonNull(view.claim(name[0], name[1])).uid().hashCode(),
                                ready,
                                0)));
    }

    /** This record once the node is back. A rebuild until now may have ended before the wipe. */
    public WipedNode returned(ClusterView view) {
        if (back) {
            return this;
        }
        List<Lost> open = copies.stream().filter(lost -> !lost.noticed || lost.filled > 0).toList();
        return new WipedNode(
                        node, at, true, new WipedNode(node, at, false, open).seeing(view).copies)
                .seeing(view);
    }

    /**
     * This record after a look at the cluster, without the copies that no longer need it.
     *
     * @param view as the storage systems tell it
     */
    public WipedNode seeing(ClusterView view) {
        return new WipedNode(
                node,
                at,
                back,
                isVouchedFor(view)
                        ? List.of()
                        : copies.stream().flatMap(lost -> seeing(view, lost)).distinct().toList());
    }

    /**
     * Without the volumes that are deleted, and the local ones whose claims are. The view must have
     * all of both.
     */
    public WipedNode withoutDeleted(ClusterView view) {
        return new WipedNode(
                node,
                at,
                back,
                copies.stream()
                        .filter(lost ->
                                Optional.ofNullable(view.volume(lost.volume))
                                        .filter(volume ->
                                                volume.copies() instanceof Listed
                                                        || volume.isUnlisted()
                                                        || view.claimOf(lost.volume) != null)
                                        .isPresent())
                        .toList());
    }

    private Stream<Lost> seeing(ClusterView view, Lost lost) {
        @Nullable VolumeState volume = view.volume(lost.volume);
        if (volume == null) {
            return Stream.of(lost);
        }
        boolean listed = volume.copies() instanceof Listed;
        if (lost.local && listed) {
            return seeing(view, Lost.unseen(lost.volume));
        }
        List<Copy> there = on(view, volume, node).toList();
        // A node may still come and take a local volume for its own. Of several copies on a node
        // that are not current, a view has only one.
        boolean open =
                listed
                        ? there.stream().noneMatch(lost::is)
                                && there.stream()
                                        .anyMatch(copy -> copy.state() == Copy.State.Unknown)
                        : !lost.local || !back || there.isEmpty();
        if (open) {
            return Stream.of(lost);
        }
        Stream<Copy> same = there.stream().filter(lost::is);
        return back
                ? same.filter(copy -> isLost(lost, copy) || lost.mayReturnEmpty(copy))
                        .map(copy -> lost.filled == UNSEEN ? lost.during(copy) : lost)
                : same.map(lost::during);
    }

    /** Whether only this record knows that a copy is lost. */
    private boolean isLost(Lost lost, Copy copy) {
        boolean refilled =
                copy.serves() && lost.filled != UNSEEN && copy.past().filled() != lost.filled;
        return copy.node().equals(node)
                && lost.is(copy)
                && (copy.serves() || copy.state() == Copy.State.Unknown)
                && !(back && refilled);
    }

    private boolean isVouchedFor(ClusterView view) {
        @Nullable NodeState now = view.node(node);
        return now != null && Long.toString(at).equals(now.labels().get(WellKnown.COPIES_INTACT));
    }

    /** The command for a node whose disks were kept after all. */
    public String vouching() {
        return StorageRemedy.AwaitRebuild.vouching(node, at);
    }

    /** What makes a view show these copies as lost. */
    public static List<Change> corrections(ClusterView view, List<WipedNode> all) {
        Map<String, VolumeState> corrected = new TreeMap<>();
        for (WipedNode wiped : all) {
            for (Lost lost : wiped.isVouchedFor(view) ? List.<Lost>of() : wiped.copies) {
                @Nullable VolumeState volume = view.volume(lost.volume);
                if (volume != null
                        && on(view, volume, wiped.node)
                                .anyMatch(copy -> wiped.isLost(lost, copy))) {
                    corrected.put(
                            lost.volume,
                            wiped.without(lost, corrected.getOrDefault(lost.volume, volume)));
                }
            }
        }
        return corrected.values().stream().<Change>map(Change.VolumePut::new).toList();
    }

    /** A local volume stays with the node that is gone, though another has its name. */
    private VolumeState without(Lost lost, VolumeState volume) {
        if (volume.copies() instanceof Listed listed) {
            return volume.withCopies(
                    listed.with(
                            listed.copies().stream()
                                    .map(copy ->
                                            isLost(lost, copy)
                                                    ? new Copy(
                                                            node,
                                                            Copy.State.DiskFailed,
                                                            0,
                                                            new Copy.Past(lost.id, 0, at))
                                                    : copy)
                                    .toList()));
        }
        return new VolumeState(
                volume.name(),
                NodeAffinity.only("the former " + node),
                new VolumeState.Copies.FromAffinity(),
                volume.driver(),
                Map.of(WellKnown.WIPED, node),
                volume.stored(),
                volume.access());
    }
}
