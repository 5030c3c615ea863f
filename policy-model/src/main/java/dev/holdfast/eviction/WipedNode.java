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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The copies that were on a node when a drain began the command that replaces it. Storage systems
 * notice a wiped disk late, so these copies are lost until something proves otherwise. This is a
 * stored format.
 *
 * @param at when the command began, in seconds since the epoch
 * @param back whether the command has ended, and the node was back or gone
 * @param doubtful the copies that may have been filled from these. They stay in the record when the
 *     wiped copy is deleted. A record of format 5 has none
 */
public record WipedNode(
        String node, long at, boolean back, List<Lost> copies, List<DoubtfulCopy> doubtful) {
    /**
     * For {@link Lost#filled} where the storage system was silent. Any copy on the node is meant.
     */
    private static final long UNSEEN = -1;

    public WipedNode {
        requireNonNull(node);
        copies = List.copyOf(copies);
        doubtful = List.copyOf(Objects.requireNonNullElse(doubtful, List.of()));
    }

    /** Whether the record is about no copy, and can be dropped. */
    public boolean hasNoCopies() {
        return copies.isEmpty() && doubtful.isEmpty();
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

        private Stream<Lost> renamed(RenamedVolumes names, String node) {
            return local
                    ? Stream.of(this)
                    : names.namesOf(volume, node, new Copy.Past(id, filled, 0)).stream()
                            .map(name -> new Lost(name, id, filled, false, due, noticed));
        }

        /**
         * For a copy on the wiped node. Whatever its identity, it is this one if it was filled at
         * the same time.
         */
        private boolean is(Copy copy) {
            return filled == UNSEEN
                    || id == copy.past().id()
                    || (!local && filled > 0 && filled == copy.past().filled());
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
        @Nullable NodeState state = view.node(node);
        view.forEachVolume(volume -> {
            if (DataVolume.isEmpty(view, volume)) {
                return;
            }
            if (!volume.isUnlisted()) {
                on(view, volume, node).forEach(copy -> copies.add(Lost.of(volume, copy)));
            } else if (state == null || state.mayHaveCopyOf(volume)) {
                copies.add(Lost.unseen(volume.name()));
            }
        });
        copies.sort(Comparator.comparing(Lost::volume));
        return new WipedNode(node, now.getEpochSecond(), false, copies, List.of());
    }

    /** Returns this record with the doubts that an earlier replacement of the node has left. */
    public WipedNode after(WipedNode earlier) {
        return new WipedNode(node, at, back, copies, earlier.doubtful);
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
        WipedNode last = new WipedNode(node, at, false, open, doubtful).seeing(view);
        return new WipedNode(node, at, true, last.copies, last.doubtful).seeing(view);
    }

    /**
     * This record after a look at the cluster, without the copies that no longer need it.
     *
     * @param view as the storage systems tell it
     */
    public WipedNode seeing(ClusterView view) {
        WipedNode open = unvouched(view);
        return new WipedNode(
                node,
                at,
                back,
                open.copies.stream().flatMap(lost -> seeing(view, lost)).distinct().toList(),
                open.doubtfulIn(view));
    }

    /** To vouch for this node says nothing about the copies on others. */
    private WipedNode unvouched(ClusterView view) {
        return isVouchedFor(view) ? new WipedNode(node, at, back, List.of(), doubtful) : this;
    }

    private WipedNode renamed(ClusterView view) {
        RenamedVolumes names =
                view.shared(
                        RenamedVolumes.class, RenamedVolumes.class, () -> new RenamedVolumes(view));
        return new WipedNode(
                node,
                at,
                back,
                copies.stream().flatMap(lost -> lost.renamed(names, node)).distinct().toList(),
                doubtful.stream().flatMap(copy -> copy.renamed(names)).distinct().toList());
    }

    /**
     * Returns the doubtful copies that are still there, and adds each copy that was filled after
     * the wipe while its storage system trusts a wiped or a doubtful one. Only here are the clocks
     * of the drain and of the storage system compared.
     */
    private List<DoubtfulCopy> doubtfulIn(ClusterView view) {
        Set<DoubtfulCopy> all = new LinkedHashSet<>();
        for (Lost lost : copies) {
            List<Copy> listed = listedCopies(view, lost.volume);
            if (listed.stream()
                    .anyMatch(copy -> copy.past().filled() > 0 && isTrusted(lost, copy))) {
                filledSince(
                                lost.volume,
                                listed.stream().filter(copy -> !isTrusted(lost, copy)).toList())
                        .forEach(all::add);
            }
        }
        for (DoubtfulCopy known : doubtful) {
            if (known.isVouchedFor(view)) {
                continue;
            }
            List<Copy> listed = listedCopies(view, known.volume());
            if (known.mayExist(view)) {
                all.add(known);
            }
            if (listed.stream().anyMatch(copy -> known.is(copy) && copy.mayServe())) {
                filledSince(known.volume(), listed).forEach(all::add);
            }
        }
        return all.stream()
                .filter(copy -> !copy.isVouchedFor(view))
                .sorted(
                        Comparator.comparing(DoubtfulCopy::volume)
                                .thenComparing(DoubtfulCopy::node))
                .toList();
    }

    private Stream<DoubtfulCopy> filledSince(String volume, List<Copy> listed) {
        return listed.stream()
                .filter(copy -> copy.past().filled() > at)
                .map(copy -> DoubtfulCopy.of(volume, copy));
    }

    private static List<Copy> listedCopies(ClusterView view, String volume) {
        return VolumeRepair.of(view, view.volume(volume))
                .map(its -> its.listed().copies())
                .orElse(List.of());
    }

    /**
     * Without the volumes that are deleted, and the local ones whose claims are. The view must have
     * all of both.
     */
    public WipedNode withoutDeleted(ClusterView view) {
        WipedNode now = renamed(view);
        return new WipedNode(
                node,
                at,
                back,
                now.copies.stream().filter(lost -> exists(view, lost.volume)).toList(),
                now.doubtful.stream().filter(copy -> exists(view, copy.volume())).toList());
    }

    private static boolean exists(ClusterView view, String name) {
        @Nullable VolumeState volume = view.volume(name);
        return volume != null
                && (volume.copies() instanceof Listed
                        || volume.isUnlisted()
                        || view.claimOf(name) != null);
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
        return copy.node().equals(node) && lost.is(copy) && copy.mayServe() && !(back && refilled);
    }

    /**
     * Whether the storage system takes a wiped copy for a good one, or will once its disk is Ready.
     */
    private boolean isTrusted(Lost lost, Copy copy) {
        return isLost(lost, copy)
                || (copy.state() == Copy.State.DiskFailed
                        && copy.node().equals(node)
                        && lost.is(copy)
                        && lost.mayReturnEmpty(copy));
    }

    private boolean isVouchedFor(ClusterView view) {
        @Nullable NodeState now = view.node(node);
        return now != null && Long.toString(at).equals(now.labels().get(WellKnown.COPIES_INTACT));
    }

    /** The command for a node whose disks were kept after all. */
    public String vouching() {
        return StorageRemedy.AwaitRebuild.vouching(node, at);
    }

    /** What makes a view show the wiped copies as lost, and the doubtful ones as unknown. */
    public static List<Change.VolumePut> corrections(ClusterView view, List<WipedNode> all) {
        Map<String, VolumeState> corrected = new TreeMap<>();
        List<WipedNode> open =
                all.stream().map(wiped -> wiped.unvouched(view).renamed(view)).toList();
        for (WipedNode wiped : open) {
            for (Lost lost : wiped.copies) {
                @Nullable VolumeState volume = view.volume(lost.volume);
                if (volume != null
                        && on(view, volume, wiped.node)
                                .anyMatch(copy -> wiped.isTrusted(lost, copy))) {
                    corrected.put(
                            lost.volume,
                            wiped.without(lost, corrected.getOrDefault(lost.volume, volume)));
                }
            }
        }
        for (WipedNode wiped : open) {
            for (DoubtfulCopy copy : wiped.doubtfulIn(view)) {
                @Nullable VolumeState volume = view.volume(copy.volume());
                if (volume != null) {
                    corrected.put(
                            copy.volume(),
                            copy.uncountedIn(
                                    corrected.getOrDefault(copy.volume(), volume), wiped.at));
                }
            }
        }
        return corrected.values().stream().map(Change.VolumePut::new).toList();
    }

    /** A local volume stays with the node that is gone, though another has its name. */
    private VolumeState without(Lost lost, VolumeState volume) {
        if (volume.copies() instanceof Listed listed) {
            return volume.withCopies(
                    listed.with(
                            listed.copies().stream()
                                    .map(copy ->
                                            isTrusted(lost, copy)
                                                    ? new Copy(
                                                            node,
                                                            Copy.State.DiskFailed,
                                                            0,
                                                            new Copy.Past(
                                                                    copy.past().id(),
                                                                    copy.past().filled(),
                                                                    at))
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
                volume.access(),
                volume.storageClass(),
                volume.retention());
    }
}
