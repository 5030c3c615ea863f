package dev.holdfast.eviction.members;

import dev.holdfast.replica.HostData;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link DataLoss} to one replica group: a witness has none of its data, and only some
 * groups are in memory. {@link DeletedData} judges such a loss.
 */
record DataOfMembers(GroupState state) {
    /** Returns the data of this group that a member loses in a step. */
    List<DataLoss> lostIn(DataStep step, PodState pod) {
        if (!state.holdsData(pod)) {
            return List.of();
        }
        return DataLoss.of(state.context().view(), state.context().firstRole(pod), pod, step)
                .stream()
                .filter(data -> data.kind() != DataLoss.Kind.MEMORY || isInMemory())
                .toList();
    }

    /** Whether deleting a member's pod deletes data, or leaves it behind. */
    boolean goesWith(PodState pod) {
        return !lostIn(new DataStep.Stop(), pod).isEmpty()
                || (state.holdsData(pod) && goesWithNode(pod));
    }

    /** Whether a member's data lies only on nodes that are replaced. */
    boolean goesWithNode(PodState pod) {
        RoleContext context = state.context();
        return state.replaced()
                .filter(nodes ->
                        MemberDisks.lieOn(context.view(), context.firstRole(pod), pod, nodes))
                .isPresent();
    }

    /**
     * Whether a database's report no longer lists this pod in the group, although the pod may have
     * the group's last copy.
     */
    boolean mayHaveLostCopy(PodState pod) {
        return state.reported()
                .filter(group -> group.report().report().namespace().equals(pod.namespace()))
                .filter(group -> group.report().mayHaveLostCopy(pod.name(), group.group()))
                .isPresent();
    }

    /**
     * Whether the pod may have data that a step takes. A disk that is destroyed always may. Any
     * other data needs a pod that may have served, on a node that may return.
     */
    boolean isHeldBy(PodState pod, DataStep step) {
        ClusterView view = state.context().view();
        List<DataLoss> lost = lostIn(step, pod);
        List<DataLoss> destroyed =
                state.replaced()
                        .map(nodes -> lostIn(new DataStep.Replace(nodes), pod))
                        .orElse(List.of());
        if (destroyed.stream().anyMatch(DataLoss::isOnDisk)
                || (step instanceof DataStep.Removal
                        && lost.stream().anyMatch(DataLoss::isOnDisk))) {
            return true;
        }
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        boolean nodeMayReturn = node != null && !node.isOutOfService() && !pod.terminating();
        return (!destroyed.isEmpty() || (nodeMayReturn && !lost.isEmpty()))
                && !MemberHistory.of(view, pod.namespace(), pod.name()).neverServed();
    }

    /**
     * Whether the database has one copy, inside the pod. Only then can a person accept the loss by
     * an annotation.
     */
    boolean isOnlyCopyInPod(PodState pod) {
        List<DataLoss> lost = lostIn(new DataStep.Stop(), pod);
        return !lost.isEmpty()
                && lost.stream().noneMatch(DataLoss::isOnDisk)
                && outlivesItsNode(pod)
                && state.reported().isEmpty()
                && state.context().role().replication().factor() == 1;
    }

    private boolean outlivesItsNode(PodState pod) {
        return state.replaced().stream()
                .flatMap(nodes -> lostIn(new DataStep.Replace(nodes), pod).stream())
                .noneMatch(DataLoss::isOnDisk);
    }

    boolean outlivesARestart(PodState pod) {
        return lostIn(new DataStep.Stop(), pod).isEmpty();
    }

    boolean isInMemory() {
        return state.reported().flatMap(it -> it.group().inMemory()).orElse(false);
    }

    /** Whether the member's data outlives a restart of its pod. */
    boolean hasOwnVolume(PodState pod) {
        return (state.context().firstRole(pod).volume().isAlwaysAvailable() || isOnlyOutside(pod))
                ? !goesWithNode(pod)
                : !pod.claims().isEmpty() && !goesWith(pod);
    }

    /** Whether a member has no claim, and its hostPaths are declared to be network storage. */
    private boolean isOnlyOutside(PodState pod) {
        return HostData.hasOnlyHostPaths(state.context().view(), pod)
                && HostData.isStoredOutside(state.context().view(), pod);
    }

    /**
     * Whether a member's restart takes data from a volume, which the database must then copy back.
     */
    boolean needsResync(PodState pod) {
        return lostIn(new DataStep.Stop(), pod).stream().anyMatch(DataLoss::isInVolume);
    }
}
