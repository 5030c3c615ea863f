package dev.holdfast.placement;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a policy's two rules about a member's replicated volumes to a node. With {@code
 * dataLocality: Required}, the node needs a current copy of each volume. With {@code volume.within:
 * zone}, the node must be in a zone that holds the most copies.
 */
final class VolumeRules {
    private final ClusterView view;
    private final Role role;
    private final PodState pod;

    private final List<DataVolume> data = new ArrayList<>();
    private final List<DataVolume> required;
    private final Topology topology;

    /** The index of the failure domain that {@code volume.within} names, or -1. */
    private final int within;

    private final BitSet lost;
    private final List<Integer> withinValues;

    /**
     * @param firstRole the pod's first role, whose rules about volumes count
     * @param lost nodes whose copies are gone
     */
    VolumeRules(RoleContext firstRole, PodState pod, BitSet lost) {
        this.view = firstRole.view();
        this.role = firstRole.role();
        this.lost = lost;
        this.pod = pod;
        this.topology = firstRole.topology();

        if (!role.volume().isAlwaysAvailable()) {
            data.addAll(DataVolume.of(view, role, pod));
            data.removeIf(each -> each.unbound() || each.isElsewhere() || each.awaitsCopies());
        }
        this.required =
                role.dataLocality().mode() == DataLocality.Mode.Required
                        ? data
                        : PodLocality.required(view, pod);
        int domain = role.volume().within().flatMap(firstRole::domain).orElse(-1);
        this.within = domain < topology.labelled() ? domain : -1;
        this.withinValues = this.within < 0 ? List.of() : valuesWithMostCopies();
    }

    private List<Integer> valuesWithMostCopies() {
        Map<Integer, Integer> copies = new HashMap<>();
        data.stream()
                .flatMapToInt(this::nodesWithCopy)
                .filter(node -> !lost.get(node))
                .map(node -> topology.value(within, node))
                .filter(value -> value >= 0)
                .forEach(value -> copies.merge(value, 1, Integer::sum));
        int most = copies.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        copies.values().removeIf(count -> count < most);
        return List.copyOf(copies.keySet());
    }

    /** Whether the storage system of a volume does not serve on the node. */
    boolean lacksStorage(NodeState node) {
        return UsableNodes.lacksStorage(view, pod, node);
    }

    Optional<String> missingDriver(NodeState node) {
        return UsableNodes.missingDriver(view, pod, node);
    }

    /** Whether {@code volume.within} wants the pod in another domain. */
    boolean isOutside(int node) {
        return !withinValues.isEmpty() && !withinValues.contains(topology.value(within, node));
    }

    /** Why a Required dataLocality refuses the node; null when it does not. */
    @Nullable ReasonCode refusal(NodeState node) {
        return refusal(view, required, node);
    }

    /**
     * Why a node will not do for a pod that needs a copy of each of these volumes; null when it
     * does.
     */
    static @Nullable ReasonCode refusal(
            ClusterView view, List<DataVolume> required, NodeState node) {
        for (DataVolume each : required) {
            @Nullable ReasonCode refusal = notLocal(view, each, node);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private static @Nullable ReasonCode notLocal(
            ClusterView view, DataVolume data, NodeState node) {
        @Nullable VolumeState volume = data.volume();
        if (volume == null || data.unknownCause() != null) {
            return ReasonCode.COPIES_UNKNOWN;
        }
        if (!(volume.copies() instanceof VolumeState.Copies.Listed listed)) {
            return volume.affinity().matches(node) ? null : ReasonCode.NO_CURRENT_COPY;
        }
        if (listed.isLocalTo(view, node.name())) {
            return null;
        }
        if (listed.hasUnknownCopyOn(node.name())) {
            return ReasonCode.COPIES_UNKNOWN;
        }
        return listed.withData().anyMatch(node.name()::equals)
                ? ReasonCode.COPY_NOT_CURRENT
                : ReasonCode.NO_CURRENT_COPY;
    }

    /**
     * The nodes with a current copy of every data volume whose storage lists them; empty when there
     * is no such volume, or the policy does not want the pod near them.
     */
    int[] dataNodes() {
        boolean known = data.stream().allMatch(each -> each.unknownCause() == null);
        if (role.dataLocality().mode() == DataLocality.Mode.Off || !known) {
            return new int[0];
        }
        List<DataVolume> listed = data.stream().filter(DataVolume::isListed).toList();
        BitSet common = new BitSet();
        listed.stream().limit(1).flatMapToInt(this::nodesWithCopy).forEach(common::set);
        for (DataVolume each : listed) {
            BitSet current = new BitSet();
            nodesWithCopy(each).forEach(current::set);
            common.and(current);
        }
        return common.stream().toArray();
    }

    /**
     * Returns the nodes with a current copy. A copy that is being moved away counts only for {@code
     * Required} locality.
     */
    private IntStream nodesWithCopy(DataVolume volume) {
        if (!(volume.copies() instanceof VolumeState.Copies.Listed listed)) {
            return IntStream.empty();
        }
        Stream<String> nodes =
                role.dataLocality().mode() == DataLocality.Mode.Required
                        ? listed.serving().filter(node -> listed.isLocalTo(view, node))
                        : listed.current();
        return nodes.mapToInt(view::nodeId).filter(node -> node >= 0);
    }
}
