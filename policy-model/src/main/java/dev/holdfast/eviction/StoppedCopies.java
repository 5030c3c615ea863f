package dev.holdfast.eviction;

import dev.holdfast.policy.Volume;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Views in which the copies on a node are down before their storage system says so. */
public final class StoppedCopies {
    /** The time of return of a pod that is not back. */
    public static final long NOT_BACK = Long.MAX_VALUE;

    private StoppedCopies() {}

    /**
     * The view after the storage system's pod on a node has gone, as far as one policy goes. It is
     * the same object if that changes nothing.
     *
     * @param back since when a new pod is there, in seconds since the epoch. Copies that became
     *     current since then count, and so do members that turned Ready
     */
    public static ClusterView withoutPod(
            ClusterView view, PolicyMembers policy, String node, long back) {
        List<VolumeState> volumes = StorageDrain.idleVolumes(view, policy);
        volumes.addAll(StorageDrain.mountedVolumes(view, policy));
        volumes.removeIf(volume ->
                volume.copies() instanceof Listed listed
                        && listed.copies().stream()
                                .anyMatch(copy ->
                                        copy.node().equals(node)
                                                && copy.serves()
                                                && copy.since() >= back));
        ClusterView after = on(view, volumes, node);
        for (PodState member : StorageDrain.members(policy)) {
            if (member.node().filter(node::equals).isPresent()
                    && member.readySince() < back
                    && DataVolume.allOf(view, member).stream()
                            .anyMatch(DataVolume::keptByStorage)) {
                after = after.apply(new Change.PodPut(member.with(pod -> pod.terminating = true)));
            }
        }
        return after;
    }

    /**
     * The view without the copies of these volumes on a node, and without its vote in their
     * systems.
     */
    static ClusterView on(ClusterView view, List<VolumeState> volumes, String node) {
        ClusterView after = view;
        Set<String> systems = new HashSet<>();
        for (VolumeState volume : volumes) {
            if (volume.copies() instanceof Listed listed
                    && listed.copies().stream()
                            .anyMatch(copy ->
                                    copy.node().equals(node) && copy.state() != Copy.State.Stale)) {
                after =
                        after.apply(
                                new Change.VolumePut(
                                        volume.withCopies(staleOn(view, node, listed))));
            }
            @Nullable StorageSystemState system = after.storageSystemOf(volume);
            if (system != null && systems.add(system.name()) && system.hasVoter(node)) {
                after = after.apply(new Change.StorageSystemPut(system.without(node)));
            }
        }
        return after;
    }

    /** What a working volume did without must not make a {@link Contradiction} afterwards. */
    private static Listed staleOn(ClusterView view, String node, Listed listed) {
        boolean works = !Contradiction.inCopies(view, Volume.DEFAULT, listed);
        return listed.with(
                listed.copies().stream()
                        .map(copy ->
                                copy.node().equals(node) || (works && isOut(view, listed, copy))
                                        ? copy.as(Copy.State.Stale)
                                        : copy)
                        .toList());
    }

    private static boolean isOut(ClusterView view, Listed listed, Copy copy) {
        return copy.state() == Copy.State.Leaving
                || copy.state() == Copy.State.DiskFailed
                || (copy.state() == Copy.State.Rebuilding && !copy.votes())
                || !listed.runs(view, copy.node());
    }
}
