package dev.holdfast.eviction.volume;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DiskImage;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the records of {@link WipedNode} to a view of the cluster, so that no answer counts on a
 * copy that a drain has wiped.
 */
public final class WipedCopies {
    /** Marks a view whose reader may not get the record. */
    public static final Change UNREAD =
            new Change.ListedPut(List.of(new ListedFact.WipedCopiesUnread()));

    private WipedCopies() {}

    /**
     * Whether a drain must go on remembering a wiped node. Besides its copies, that is for
     * snapshots that are still listed there, and for members that are filling an empty disk under
     * an old claim.
     */
    public static boolean isNeeded(WipedNode wiped, ClusterView view) {
        return !wiped.hasNoCopies()
                || (!wiped.isVouchedFor(view)
                        && (!wiped.back()
                                || mayListOldImages(wiped, view)
                                || isBeingFilled(wiped, view)));
    }

    private static boolean mayListOldImages(WipedNode wiped, ClusterView view) {
        String linstor = DiskImage.Source.LINSTOR.driver();
        boolean unread =
                view.listed().has(ListedFact.DiskImagesFailed.class)
                        || (view.storageClasses().stream()
                                        .anyMatch(its -> its.provisioner().equals(linstor))
                                && view.listed()
                                        .about(ListedFact.DiskImages.class, linstor)
                                        .findAny()
                                        .isEmpty());
        return unread
                || view.listed()
                        .all(ListedFact.DiskImages.class)
                        .flatMap(read -> read.all().stream())
                        .anyMatch(image ->
                                image.copies().stream()
                                        .anyMatch(copy ->
                                                copy.node().equals(wiped.node())
                                                        && image.isFromBefore(copy, wiped.at())));
    }

    private static boolean isBeingFilled(WipedNode wiped, ClusterView view) {
        return wiped.at() > view.time().minus(DataVolume.TIME_TO_FILL).getEpochSecond()
                && view.podsOn(wiped.node()).stream()
                        .filter(pod -> !view.policiesOf(pod).isEmpty())
                        .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                        .anyMatch(data ->
                                data.claim() != null
                                        && data.claim().created() <= wiped.at()
                                        && data.volume() != null
                                        && DataVolume.liesOnlyOn(
                                                view, data.volume(), wiped.node()::equals));
    }

    /**
     * Returns the change that marks the recorded nodes as wiped, unless a person has vouched for
     * them. The snapshots and backing images that were there then no longer count.
     */
    public static Change ofDisks(ClusterView view, List<WipedNode> all) {
        return new Change.ListedPut(
                all.stream()
                        .filter(wiped -> !wiped.isVouchedFor(view))
                        .<ListedFact>map(
                                wiped -> new ListedFact.WipedDisks(wiped.node(), wiped.at()))
                        .toList());
    }

    /**
     * Returns the changes that make a view show each wiped copy as lost, and each doubtful copy as
     * unknown.
     */
    public static List<Change.VolumePut> corrections(ClusterView view, List<WipedNode> all) {
        Map<String, VolumeState> corrected = new TreeMap<>();
        List<WipedNode> open =
                all.stream()
                        .map(wiped -> wiped.withoutVouchedCopies(view).withCurrentNames(view))
                        .toList();
        for (WipedNode wiped : open) {
            for (WipedCopy lost : wiped.copies()) {
                @Nullable VolumeState volume = view.volume(lost.volume());
                if (volume != null
                        && WipedNode.copiesOn(view, volume, wiped.node())
                                .anyMatch(
                                        copy -> lost.standingOf(copy, wiped).isWronglyTrusted())) {
                    corrected.put(
                            lost.volume(),
                            withLostCopy(
                                    wiped, lost, corrected.getOrDefault(lost.volume(), volume)));
                }
            }
        }
        for (WipedNode wiped : open) {
            for (DoubtfulCopy copy : wiped.doubtfulCopiesIn(view)) {
                @Nullable VolumeState volume = view.volume(copy.volume());
                if (volume != null) {
                    corrected.put(
                            copy.volume(),
                            copy.uncountedIn(
                                    corrected.getOrDefault(copy.volume(), volume), wiped.at()));
                }
            }
        }
        return corrected.values().stream().map(Change.VolumePut::new).toList();
    }

    /**
     * Marks a listed copy as failed. A local volume gets a node affinity that no node matches,
     * because the node of that name now has another disk.
     */
    private static VolumeState withLostCopy(WipedNode wiped, WipedCopy lost, VolumeState volume) {
        if (volume.copies() instanceof Listed listed) {
            return volume.withCopies(
                    listed.with(
                            listed.copies().stream()
                                    .map(copy ->
                                            lost.standingOf(copy, wiped).isWronglyTrusted()
                                                    ? new Copy(
                                                            wiped.node(),
                                                            Copy.State.DiskFailed,
                                                            0,
                                                            new Copy.Past(
                                                                    copy.past().id(),
                                                                    copy.past().filled(),
                                                                    wiped.at()))
                                                    : copy)
                                    .toList()));
        }
        return new VolumeState(
                volume.name(),
                NodeAffinity.only("the former " + wiped.node()),
                new VolumeState.Copies.FromAffinity(),
                volume.driver(),
                Map.of(WellKnown.WIPED, wiped.node()),
                volume.stored(),
                volume.access(),
                volume.storageClass(),
                volume.retention(),
                volume.created());
    }
}
