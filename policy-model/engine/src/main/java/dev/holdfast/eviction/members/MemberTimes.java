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

    /** Returns the times of the data that may have started with a member's pod. */
    static MemberTimes ofPod(ClusterView view, PodState pod) {
        return of(view, pod, List.of(), hostOf(view, pod));
    }

    /**
     * Returns the times of a hostPath that is to go. Earlier pods may have written there, so it is
     * taken to be as old as its workload, unless its node is younger.
     */
    static MemberTimes ofLostHostPath(ClusterView view, PodState pod) {
        MemberTimes ofPod = ofPod(view, pod);
        List<NodeState> host = hostOf(view, pod);
        long since =
                host.stream()
                        .mapToLong(NodeState::created)
                        .reduce(
                                Math.max(HostData.workloadCreated(view, pod), wipeOf(view, host)),
                                Math::max);
        long start = since == 0 ? ofPod.start : since;
        return new MemberTimes(start, start, 0, ofPod.wiped, ofPod.wentDown);
    }

    private static List<NodeState> hostOf(ClusterView view, PodState pod) {
        return DrainedPods.presentOrAwaitedNode(view, pod).map(view::node).stream().toList();
    }

    private static long wipeOf(ClusterView view, List<NodeState> hosts) {
        return hosts.stream()
                .flatMap(node -> view.listed().about(ListedFact.WipedDisks.class, node.name()))
                .mapToLong(ListedFact.WipedDisks::at)
                .max()
                .orElse(0);
    }

    private static MemberTimes of(
            ClusterView view, PodState pod, List<DataVolume> data, List<NodeState> hosts) {
        List<VolumeState> volumes =
                data.stream().flatMap(each -> Stream.ofNullable(each.volume())).toList();
        long wipe = wipeOf(view, hosts);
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
        return new MemberTimes(
                start,
                volumeCreated > 0 ? volumeCreated : start,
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
