package dev.holdfast.eviction.members;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A place with data of a member that is to be destroyed or left behind. Other members must prove
 * each by itself: a hostPath with logs says nothing about the age of a PVC, and an old PVC nothing
 * about a hostPath with backups.
 *
 * @param hostPath present for the kind {@code HOST_PATH}
 * @param owners the members whose data it is
 */
record LostDisk(DataLoss.Kind kind, Optional<HostPathVolume> hostPath, List<PodState> owners) {
    /**
     * Returns the disks that these members lose in a step. Their claims count as one disk, and so
     * do their emptyDirs.
     */
    static List<LostDisk> of(GroupState state, List<PodState> emptied, DataStep step) {
        ClusterView view = state.context().view();
        List<LostDisk> hostPaths = new ArrayList<>();
        Map<DataLoss.Kind, List<PodState>> owners = new EnumMap<>(DataLoss.Kind.class);
        for (PodState pod : emptied) {
            List<DataLoss> lost =
                    new ArrayList<>(
                            state.holdsData(pod)
                                    ? state.data().lostIn(step, pod)
                                    : DataLoss.of(view, pod, step));
            if (step instanceof DataStep.Replace) {
                state.data().lostIn(new DataStep.Stop(), pod).stream()
                        .filter(data -> data.kind() != DataLoss.Kind.HOST_PATH)
                        .forEach(lost::add);
            }
            // A member whose disk is gone already needs the other members all the same.
            if (lost.isEmpty()) {
                lost.add(new DataLoss(DataLoss.Kind.CLAIM, ""));
            }
            for (HostPathVolume path : HostData.volumesOf(view, pod)) {
                if (lost.contains(new DataLoss(DataLoss.Kind.HOST_PATH, path.path()))) {
                    hostPaths.add(
                            new LostDisk(DataLoss.Kind.HOST_PATH, Optional.of(path), List.of(pod)));
                }
            }
            lost.stream()
                    .map(DataLoss::kind)
                    .distinct()
                    .filter(kind -> kind != DataLoss.Kind.HOST_PATH)
                    .forEach(kind -> owners.computeIfAbsent(kind, _ -> new ArrayList<>()).add(pod));
        }
        return Stream.concat(
                        owners.entrySet().stream()
                                .map(its ->
                                        new LostDisk(
                                                its.getKey(), Optional.empty(), its.getValue())),
                        hostPaths.stream())
                .toList();
    }

    /** Whether another member has a disk for the same data. */
    boolean isSharedBy(RoleContext context, PodState other) {
        return hostPath.map(path ->
                        !isRuledOut(context)
                                && HostData.volumesOf(context.view(), other).stream()
                                        .anyMatch(path::isLike))
                .orElse(true);
    }

    /** Whether the policy's {@code volume.claims} says that the database's data is elsewhere. */
    boolean isRuledOut(RoleContext context) {
        PodState owner = owners.getFirst();
        Role first = context.firstRole(owner);
        List<String> named = first.volume().claims();
        return !named.isEmpty()
                && hostPath.filter(path -> !named.contains(path.name())).isPresent()
                && !DataVolume.of(context.view(), first, owner).isEmpty();
    }

    /** Returns the times of the same disk of another member. */
    MemberTimes timesOf(RoleContext context, PodState member) {
        boolean inPod =
                kind == DataLoss.Kind.HOST_PATH
                        || (kind == DataLoss.Kind.EMPTY_DIR
                                && !EmptyDirs.withData(context.view(), member).isEmpty());
        return inPod
                ? MemberTimes.ofPod(context.view(), member)
                : MemberTimes.of(context.view(), context.firstRole(member), member);
    }

    /** Returns the times of this disk of an owner. */
    MemberTimes lostTimesOf(RoleContext context, PodState owner) {
        return hostPath.isPresent()
                ? MemberTimes.ofLostHostPath(context.view(), owner)
                : timesOf(context, owner);
    }
}
