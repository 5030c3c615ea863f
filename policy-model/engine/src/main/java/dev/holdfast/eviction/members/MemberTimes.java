package dev.holdfast.eviction.members;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What Kubernetes shows about the age of one member's disk, and about the member's last failure.
 * All times are in seconds since the epoch, and 0 when unknown.
 *
 * @param start when the disk may last have been empty: the latest of the creation of its claim, its
 *     PersistentVolume and its Node, and of a recorded wipe. Data outside a claim starts when its
 *     pod got its node
 * @param firstData since when the disk may have had data
 * @param volumeCreated when the PersistentVolume was created. A retained one is older than its
 *     claim
 * @param wiped whether a drain has wiped the disk under its old claim
 * @param wentDown since when the member is down; {@link #STILL_UP} if nothing shows that
 */
record MemberTimes(long start, long firstData, long volumeCreated, boolean wiped, long wentDown) {
    static final long STILL_UP = Long.MAX_VALUE;

    /**
     * Returns since when the disk is taken to have its data. A pod that has never served on its
     * hostPath shows nothing about that.
     */
    long dataSince() {
        return volumeCreated == 0 && wentDown <= start ? firstData : start;
    }

    /**
     * Returns the times of a member's claims. Without a claim, those of the data in its pod or on
     * its node.
     *
     * @param role the member's first role, which names its data volumes
     */
    static MemberTimes of(ClusterView view, Role role, PodState pod) {
        List<DataVolume> data = DataVolume.of(view, role, pod);
        List<NodeState> hosts =
                MemberDisks.nodesOf(view, role, pod).stream()
                        .filter(node ->
                                data.isEmpty()
                                        || MemberDisks.claimsLieOn(
                                                view, role, pod, node.name()::equals))
                        .toList();
        return of(view, pod, data, hosts);
    }

    /** Returns the times of a member's hostPaths. */
    static MemberTimes ofHostPath(ClusterView view, PodState pod) {
        return of(
                view,
                pod,
                List.of(),
                DrainedPods.presentOrAwaitedNode(view, pod).map(view::node).stream().toList());
    }

    private static MemberTimes of(
            ClusterView view, PodState pod, List<DataVolume> data, List<NodeState> hosts) {
        List<VolumeState> volumes =
                data.stream().flatMap(each -> Stream.ofNullable(each.volume())).toList();
        long wipe =
                hosts.stream()
                        .flatMap(node ->
                                view.listed().about(ListedFact.WipedDisks.class, node.name()))
                        .mapToLong(ListedFact.WipedDisks::at)
                        .max()
                        .orElse(0);
        boolean startsWithPod = data.stream().allMatch(each -> each.claim() == null);
        long start =
                LongStream.concat(
                                data.stream().mapToLong(DataVolume::created),
                                hosts.stream().mapToLong(NodeState::created))
                        .reduce(
                                Math.max(
                                        wipe,
                                        startsWithPod
                                                ? Math.max(
                                                        pod.created(), pod.scheduled().boundLate())
                                                : 0),
                                Math::max);
        long volumeCreated =
                volumes.stream()
                        .mapToLong(VolumeState::created)
                        .filter(time -> time > 0)
                        .min()
                        .orElse(0);
        // A hostPath may be as old as its node. That matters once its member can no longer fill
        // others.
        boolean inherits = data.isEmpty() && !pod.ready() && !HostData.of(view, pod).isEmpty();
        long firstData =
                LongStream.concat(
                                LongStream.of(volumeCreated),
                                hosts.stream().filter(_ -> inherits).mapToLong(NodeState::created))
                        .filter(time -> time > 0)
                        .min()
                        .orElse(start);
        return new MemberTimes(
                start,
                firstData,
                volumeCreated,
                wipe > 0,
                pod.ready() ? STILL_UP : wentDown(pod, hosts));
    }

    /**
     * Returns the earliest time at which the pod, or the Node of its disk, shows that the member
     * was down. A fenced node's pod is new, while the Node still shows when it died. If the other
     * members have no quorum, {@link ProvingMembers} counts the member as down since its start
     * instead.
     */
    private static long wentDown(PodState pod, List<NodeState> hosts) {
        long ofPod =
                pod.unreadySince() == 0 && pod.past() == PodState.Past.NEVER_READY
                        ? pod.created()
                        : pod.unreadySince();
        return LongStream.concat(
                        LongStream.of(ofPod),
                        hosts.stream()
                                .filter(node -> !node.ready())
                                .mapToLong(NodeState::notReadySince))
                .filter(time -> time > NodeState.LONG_AGO)
                .min()
                .orElse(STILL_UP);
    }
}
