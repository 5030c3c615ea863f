package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Tries a plan's new pods in a good and in a bad order. kube-scheduler takes them as their
 * controllers create them, and chooses among equal nodes by chance. So a small pod may take the
 * only node of a large one. Policies are not asked.
 */
final class SchedulingOrders {
    /** By how much less free a node may be, and still win by kube-scheduler's other scores. */
    private static final double TOLERANCE = 0.1;

    private final ClusterView view;
    private final StepLimit stepLimit;
    private @Nullable Boolean mayFit;
    private final List<Workload> workloads = new ArrayList<>();

    /** The pods of one owner, and the nodes that take them before any new pod is placed. */
    private record Workload(List<PodState> pods, List<NodeState> nodes, double share) {}

    /**
     * @param view in which all these pods are pending
     */
    SchedulingOrders(ClusterView view, List<PodState> pods, StepLimit stepLimit) {
        this.stepLimit = stepLimit;
        this.view = view;
        Map<String, List<PodState>> byOwner = new TreeMap<>();
        pods.forEach(pod ->
                byOwner.computeIfAbsent(
                                pod.namespace()
                                        + "/"
                                        + pod.owner().map(PodState.Owner::name).orElse(pod.name()),
                                _ -> new ArrayList<>())
                        .add(pod));
        for (List<PodState> own : byOwner.values()) {
            own.forEach(pod -> stepLimit.countNodeTests(view, pod, view.nodeCount() / 2));
            List<NodeState> nodes =
                    view.nodes().stream()
                            .filter(node ->
                                    own.stream().anyMatch(pod -> NodeFit.admits(view, pod, node)))
                            .toList();
            workloads.add(new Workload(own, nodes, share(own.getFirst(), nodes)));
        }
        workloads.sort(
                Comparator.comparingInt((Workload each) -> each.nodes.size())
                        .thenComparingDouble(each -> -each.share));
    }

    /** Returns how much of its nodes together one pod takes, of the scarcest resource. */
    private static double share(PodState pod, List<NodeState> nodes) {
        return pod.needs().requests().entrySet().stream()
                .mapToDouble(request ->
                        request.getValue()
                                / (1
                                        + nodes.stream()
                                                .mapToDouble(node ->
                                                        node.allocatable()
                                                                .getOrDefault(request.getKey(), 0L))
                                                .sum()))
                .max()
                .orElse(0);
    }

    /** Whether all pods get a node in some order that was tried. */
    boolean mayFit() {
        if (mayFit == null) {
            mayFit =
                    leftOver(workloads, -TOLERANCE).isEmpty()
                            || leftOver(workloads.reversed(), -TOLERANCE).isEmpty();
        }
        return mayFit;
    }

    /**
     * Returns a pod that gets no node if the least demanding pods come first, and prefer the nodes
     * that later pods need.
     */
    Optional<PodState> mayBeLeftOver() {
        return workloads.size() < 2
                ? Optional.empty()
                : leftOver(workloads.reversed(), TOLERANCE)
                        .or(() -> leftOver(workloads, TOLERANCE));
    }

    /**
     * Places the workloads in this order, and returns a pod that gets no node.
     *
     * @param bonusIfWanted is added to the score of nodes that later workloads need: positive for
     *     bad luck, negative for good luck
     */
    private Optional<PodState> leftOver(List<Workload> order, double bonusIfWanted) {
        NodeFit room = new NodeFit(view);
        List<PodState> waiting = new ArrayList<>();
        Map<String, Integer> wantedByLater = new HashMap<>();
        order.forEach(each ->
                each.nodes.forEach(node -> wantedByLater.merge(node.name(), 1, Integer::sum)));
        int later = order.size();
        for (Workload workload : order) {
            workload.nodes.forEach(node -> wantedByLater.merge(node.name(), -1, Integer::sum));
            double bonus = bonusIfWanted / Math.max(1, --later);
            for (PodState pod : workload.pods) {
                if (!place(
                        room,
                        pod,
                        workload.nodes,
                        node -> bonus * wantedByLater.getOrDefault(node.name(), 0))) {
                    waiting.add(pod);
                }
            }
        }
        // A pod may have waited for the pods of its affinity.
        return waiting.stream().filter(pod -> !place(room, pod, view.nodes(), _ -> 0)).findFirst();
    }

    /** Puts a pod on the emptiest node that fits, and returns false if none does. */
    private boolean place(
            NodeFit room, PodState pod, List<NodeState> nodes, ToDoubleFunction<NodeState> bonus) {
        stepLimit.countNodeTests(view, pod, nodes.size());
        Optional<NodeState> chosen =
                nodes.stream()
                        .filter(node -> room.fits(pod, node))
                        .max(
                                Comparator.comparingDouble(
                                        node -> room.left(node) + bonus.applyAsDouble(node)));
        chosen.ifPresent(node -> room.take(pod, node));
        return chosen.isPresent();
    }
}
