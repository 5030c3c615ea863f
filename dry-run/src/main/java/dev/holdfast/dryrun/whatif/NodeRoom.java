package dev.holdfast.dryrun.whatif;

import dev.holdfast.placement.Plan;
import dev.holdfast.replica.Nodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Kubernetes' own reasons against a node, as far as the pods and nodes of a view tell: whether it
 * takes pods, its taints, the affinity of the pod and of its volumes, required podAntiAffinity, and
 * what is left of its resources. For one thread.
 */
public final class NodeRoom implements Plan.FreeResources {
    private final Map<String, Map<String, Long>> used = new HashMap<>();
    private final Neighbours neighbours = new Neighbours();
    private final ClusterView view;

    /** The room that the bound pods of a view leave; it has the claims of all pods to be placed. */
    public NodeRoom(ClusterView view) {
        this.view = view;
        view.forEachPod(pod -> {
            if (!pod.finished()) {
                int id = pod.node().map(view::nodeId).orElse(-1);
                @Nullable NodeState node = id < 0 ? null : view.node(id);
                if (node != null) {
                    take(pod, node);
                }
            }
        });
    }

    /**
     * Why a node cannot take a pod now.
     *
     * @param observed what the pod asks for, where it is a matter of numbers
     * @param limit what the node has of it, or has left
     * @param taken whether other pods have what it lacks
     * @param fix what helps
     */
    public record Lack(
            String message,
            Optional<String> observed,
            Optional<String> limit,
            boolean taken,
            String fix) {
        private static Lack of(String message, String fix) {
            return new Lack(message, Optional.empty(), Optional.empty(), false, fix);
        }
    }

    /** Whether the node says how much room it has. */
    public static boolean isKnown(NodeState node) {
        return !node.allocatable().isEmpty();
    }

    /** The first reason against a node; empty when the pod can start there. */
    public Optional<Lack> lack(PodState pod, NodeState node) {
        if (!node.ready()) {
            return Optional.of(Lack.of("the node is not Ready", "bring it back"));
        }
        if (!node.schedulable()) {
            return Optional.of(Lack.of("the node is cordoned", "uncordon it"));
        }
        if (!pod.constraints().affinity().matches(node)) {
            return Optional.of(
                    Lack.of(
                            "the pod's nodeSelector or node affinity excludes the node",
                            "change the pod template if it is to run there"));
        }
        if (!Nodes.volumeAffinities(view, pod).stream().allMatch(each -> each.matches(node))) {
            return Optional.of(
                    Lack.of(
                            "a volume of the pod cannot be attached or made there",
                            "add a node where its volumes are"));
        }
        List<NodeState.Taint> taints =
                node.taints().stream()
                        .filter(taint -> !taint.effect().equals("PreferNoSchedule"))
                        .toList();
        if (!pod.constraints().tolerates(taints)) {
            return Optional.of(
                    Lack.of(
                            "the pod does not tolerate a taint of the node",
                            "add a toleration to the pod template if it is to run there"));
        }
        if (neighbours.exclude(pod, node)) {
            return Optional.of(
                    Lack.of(
                            "required podAntiAffinity keeps the pod away from others there",
                            "add a node in another domain"));
        }
        return isKnown(node) ? tooLittle(pod, node) : Optional.empty();
    }

    private Optional<Lack> tooLittle(PodState pod, NodeState node) {
        for (Map.Entry<String, Long> ask : new TreeMap<>(pod.needs().requests()).entrySet()) {
            String resource = ask.getKey();
            long all = node.allocatable().getOrDefault(resource, 0L);
            long left = left(node, resource);
            if (left < ask.getValue()) {
                boolean taken = all >= ask.getValue();
                return Optional.of(
                        new Lack(
                                "the node has too little " + resource + (taken ? " left" : ""),
                                Optional.of(text(resource, ask.getValue())),
                                Optional.of(text(resource, taken ? Math.max(0, left) : all)),
                                taken,
                                taken
                                        ? "free " + resource + " there, or add a node like it"
                                        : "ask for less " + resource + ", or add a larger node"));
            }
        }
        return Optional.empty();
    }

    /** Thousandths for people; bytes in Gi or Mi. */
    private static String text(String resource, long thousandths) {
        boolean bytes = resource.matches("memory|ephemeral-storage|hugepages-.*");
        BigDecimal amount = BigDecimal.valueOf(thousandths).movePointLeft(3);
        if (!bytes) {
            return amount.stripTrailingZeros().toPlainString();
        }
        boolean large = thousandths >= 1000L << 30;
        return amount.divide(BigDecimal.valueOf(1L << (large ? 30 : 20)), 1, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + (large ? "Gi" : "Mi");
    }

    private long left(NodeState node, String resource) {
        return node.allocatable().getOrDefault(resource, 0L)
                - used.getOrDefault(node.name(), Map.of()).getOrDefault(resource, 0L);
    }

    @Override
    public boolean fits(PodState pod, NodeState node) {
        return lack(pod, node).isEmpty();
    }

    @Override
    public double left(NodeState node) {
        double least = 1;
        for (String resource : List.of("cpu", "memory", "pods")) {
            long all = node.allocatable().getOrDefault(resource, 0L);
            if (all > 0) {
                least = Math.min(least, (double) left(node, resource) / all);
            }
        }
        return least;
    }

    @Override
    public void take(PodState pod, NodeState node) {
        neighbours.add(pod, node);
        Map<String, Long> sum = used.computeIfAbsent(node.name(), _ -> new HashMap<>());
        pod.needs()
                .requests()
                .forEach((resource, amount) -> sum.merge(resource, amount, Long::sum));
    }

    /**
     * Gives pods that no policy places the nodes with the most room, so that others find what these
     * leave.
     */
    public void settle(List<PodState> pods, List<NodeState> nodes) {
        for (PodState pod : pods) {
            nodes.stream()
                    .filter(node -> fits(pod, node))
                    .max((one, other) -> Double.compare(left(one), left(other)))
                    .ifPresent(node -> take(pod, node));
        }
    }
}
