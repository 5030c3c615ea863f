package dev.holdfast.controller.autoscaler;

import dev.holdfast.autoscaling.KarpenterSpread;
import dev.holdfast.autoscaling.NodeRemoval;
import dev.holdfast.autoscaling.RoomBesideCopies;
import dev.holdfast.controller.report.PolicyReports;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.guard.PodsByNode;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.AutoscalerHint;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Which hints a pod is to have, if it has an enforced policy or the locality {@code Required}. */
enum HintNeed {
    /**
     * It may not be evicted now, that is unknown, or nothing else keeps Karpenter from packing it.
     */
    NEEDED,
    /**
     * It may be evicted once there is a new node, or its database needs that node to keep its
     * goals. Karpenter goes by the pod's spread constraints. It starts a node if they need one, but
     * never for a pod with its annotation.
     */
    UNTIL_NEW_NODE,
    /** It may be evicted. */
    FREE,
    /**
     * A hint would only delay the autoscaler: the pod is down or exempt, or its drain has begun.
     */
    RELEASED;

    /** Limits the lists of pods for one hint. Among more nodes, one is assumed to have room. */
    private static final int MAX_LISTED_NODES = 8;

    Set<AutoscalerHint> hints() {
        return switch (this) {
            case NEEDED -> EnumSet.allOf(AutoscalerHint.class);
            case UNTIL_NEW_NODE -> Set.of(AutoscalerHint.CLUSTER_AUTOSCALER);
            case FREE, RELEASED -> Set.of();
        };
    }

    /**
     * @param hasDrifted tests whether Karpenter must replace a node, which a hint would prevent for
     *     ever
     */
    static HintNeed of(
            ClusterView view,
            PodState pod,
            PodsByNode pods,
            Predicate<NodeState> hasDrifted,
            Instant now)
            throws IOException {
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        boolean guarded = !GuardedRoles.enforcing(view, pod).isEmpty();
        // Karpenter does not try to evict a marked pod, and waits for it. So on a node that it has
        // chosen, the guard alone decides, and says why.
        if (!pod.ready()
                || pod.terminating()
                || node == null
                || !node.ready()
                || (guarded && node.isChosenByAutoscaler())
                || exemptUntil(pod, now).isPresent()) {
            return RELEASED;
        }
        @Nullable RoomBesideCopies room = RoomBesideCopies.of(view, pod).orElse(null);
        if (room != null && room.objection(pods.onEach(room.nodesToList())).isPresent()) {
            return NEEDED;
        }
        if (guarded && !GuardedRoles.of(view, pod, PodAction.MOVE, now).allowed()) {
            return mayMoveToNewNode(view, pod, node, now) ? UNTIL_NEW_NODE : NEEDED;
        }
        @Nullable NodeRemoval removal = NodeRemoval.of(view, pod, now).orElse(null);
        if (removal == null
                || removal.targets().size() > MAX_LISTED_NODES
                || pods.haveRoomFor(removal)) {
            return FREE;
        }
        return KarpenterSpread.isLackedBy(view, pod) && !hasDrifted.test(node)
                ? NEEDED
                : UNTIL_NEW_NODE;
    }

    /** Whether a pod could be evicted if an autoscaler first added a node like its own. */
    private static boolean mayMoveToNewNode(
            ClusterView view, PodState pod, NodeState node, Instant now) {
        // No real node has a space in its name.
        String name = "new " + node.name();
        return !UsableNodes.volumesFixNode(view, pod)
                && GuardedRoles.of(
                                view.withNodes(
                                        List.of(NodeState.ready(name, node.labelsFor(name)))),
                                pod,
                                PodAction.MOVE,
                                now)
                        .allowed();
    }

    private static Optional<Instant> exemptUntil(PodState pod, Instant now) {
        return Exemption.of(pod.annotations())
                .filter(exemption -> exemption.problem(now).isEmpty())
                .flatMap(Exemption::until);
    }

    /** Returns when the need of some member may next change by time alone; empty if never. */
    static Optional<Instant> changesAfter(ClusterView view, PolicyMembers policy, Instant now) {
        List<Instant> times = new ArrayList<>();
        Optional<Duration> ofReports = PolicyReports.of(view, policy).untilChange(now);
        ofReports.map(now::plus).ifPresent(times::add);
        for (RoleMembers role : policy.roles()) {
            long settle = role.role().disruption().settleSeconds();
            for (PodState pod : role.all().values()) {
                if (settle > 0 && pod.ready()) {
                    times.add(Instant.ofEpochSecond(pod.readySince() + settle));
                }
                exemptUntil(pod, now).ifPresent(times::add);
            }
        }
        return times.stream().filter(now::isBefore).min(Comparator.naturalOrder());
    }
}
