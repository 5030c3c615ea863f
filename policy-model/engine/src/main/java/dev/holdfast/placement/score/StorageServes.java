package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A node gets points only if it has the CSI driver of the pod's volumes, their storage system
 * serves there, and none of them attaches only on another node.
 */
final class StorageServes implements Criterion<Boolean> {

    @Override
    public Measure<Boolean> measure(ScoredPod pod) {
        BitSet elsewhere = outOfReach(pod);
        return new Measure<>(
                elsewhere.isEmpty()
                        ? List.of(pod.nodeSite())
                        : List.of(pod.nodeSite(), new NodeTrait.IsAmong(elsewhere)),
                node ->
                        !elsewhere.get(node)
                                && !UsableNodes.lacksStorage(
                                        pod.view(), pod.pod(), pod.node(node)));
    }

    /** kube-scheduler offers these nodes if the PersistentVolume has no node affinity. */
    private static BitSet outOfReach(ScoredPod pod) {
        BitSet away = new BitSet();
        for (DataVolume data : DataVolume.allOf(pod.view(), pod.pod())) {
            if (data.isPinned()) {
                BitSet others = new BitSet();
                others.set(0, pod.view().nodeBound());
                Arrays.stream(pod.view().matching(data.affinity())).forEach(others::clear);
                away.or(others);
            }
        }
        UsableNodes.cutOff(pod.view(), pod.pod())
                .forEach(node -> away.set(pod.view().nodeId(node)));
        return away;
    }

    @Override
    public Optional<Preference> reason(Boolean value, Boolean other) {
        return value && !other ? Optional.of(Preference.STORAGE) : Optional.empty();
    }

    @Override
    public Boolean none() {
        return false;
    }

    @Override
    public boolean excludes(Boolean serves) {
        return !serves;
    }
}
