package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageClassState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A StorageClass with {@code volumeBindingMode: Immediate} makes a cloud disk in any zone, and the
 * pod must follow it. This class tells whether the new pods of a plan get nodes even if all their
 * disks land in one zone. Not thread-safe.
 */
final class ZonalDisks {
    private final ClusterView view;
    private final Map<PodState, StorageClassState> pods;
    private final StepLimit stepLimit;
    private @Nullable Boolean allFit;

    /**
     * @param pods the Pending pods with such a disk, and its StorageClass
     */
    ZonalDisks(ClusterView view, Map<PodState, StorageClassState> pods, StepLimit stepLimit) {
        this.view = view;
        this.pods = pods;
        this.stepLimit = stepLimit;
    }

    boolean fitsInAnyZone(PodState pod) {
        if (pods.keySet().stream().noneMatch(other -> other.key().equals(pod.key()))) {
            return false;
        }
        if (allFit == null) {
            allFit =
                    pods.keySet().stream().allMatch(ZonalDisks::isIndependent)
                            && view.nodes().stream()
                                    .collect(
                                            Collectors.groupingBy(node ->
                                                    node.labels()
                                                            .getOrDefault(Domain.ZONE.key(), "")))
                                    .values()
                                    .stream()
                                    .allMatch(this::takesAll);
        }
        return allFit && view.policiesOf(pod).stream().noneMatch(PolicyMembers::isEnforced);
    }

    /** Two disks may be made in two zones, and these rules depend on the pods of other zones. */
    private static boolean isIndependent(PodState pod) {
        return pod.claims().size() == 1
                && pod.needs().spread().isEmpty()
                && pod.needs().affinity().isEmpty();
    }

    private boolean takesAll(List<NodeState> zone) {
        NodeFit room = new NodeFit(view);
        for (Map.Entry<PodState, StorageClassState> each : pods.entrySet()) {
            PodState pod = each.getKey();
            stepLimit.countNodeTests(view, pod, zone.size());
            if (zone.stream().anyMatch(each.getValue().affinity()::matches)) {
                Optional<NodeState> node =
                        zone.stream().filter(one -> room.fits(pod, one)).findFirst();
                if (node.isEmpty()) {
                    return false;
                }
                room.take(pod, node.get());
            }
        }
        return true;
    }
}
