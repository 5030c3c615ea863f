package dev.holdfast.eviction;

import dev.holdfast.reason.Remedy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Nodes that Kubernetes still calls Ready, but whose kubelets do not renew their Leases. A pod may
 * go only if it also may while those nodes are dead. Finding them takes a clock and live Leases, so
 * the caller names them.
 */
public final class SilentNodes {
    /** A node is silent when its Lease is older. A kubelet renews it every 10 s. */
    public static final Duration OVERDUE = Duration.ofSeconds(20);

    private SilentNodes() {}

    /**
     * The answer about a pod, or unknown if it is a yes that depends on a silent node.
     *
     * @param ask whether the pod may go in a view
     */
    public static EvictionAnswer judge(
            ClusterView view,
            PodState pod,
            Set<String> silent,
            Function<ClusterView, EvictionAnswer> ask) {
        EvictionAnswer answer = ask.apply(view);
        // If the pod's own node is dead, the pod takes nothing away when it goes.
        List<String> others =
                silent.stream()
                        .filter(node -> pod.node().filter(node::equals).isEmpty())
                        .sorted()
                        .toList();
        if (!answer.allowed() || others.isEmpty() || ask.apply(dead(view, others)).allowed()) {
            return answer;
        }
        return needing(others);
    }

    /** The answer where a yes depends on these nodes. */
    public static EvictionAnswer needing(List<String> others) {
        return EvictionAnswer.unknown(
                "the data needs %s %s, which may be down: no Lease was renewed there for more than %d s"
                        .formatted(
                                others.size() == 1 ? "node" : "nodes",
                                String.join(", ", others),
                                OVERDUE.toSeconds()),
                List.of(new Remedy.WaitForNodes(others)));
    }

    private static ClusterView dead(ClusterView view, List<String> nodes) {
        ClusterView worst = view;
        for (Change death : deaths(view, nodes)) {
            worst = worst.apply(death);
        }
        return worst;
    }

    /** What makes a view show these nodes as dead. */
    public static List<Change> deaths(ClusterView view, List<String> nodes) {
        return nodes.stream()
                .flatMap(name -> Stream.ofNullable(view.node(name)))
                .<Change>map(node -> new Change.NodePut(node.supposedLost()))
                .toList();
    }
}
