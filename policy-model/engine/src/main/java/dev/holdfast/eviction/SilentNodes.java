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
 * Keeps an eviction from counting on a node that may have just died. Kubernetes calls a dead node
 * Ready for about 50 s, but its kubelet stops renewing its Lease sooner.
 *
 * <p>For example, etcd-0 may not be evicted while the node of etcd-1 is silent. {@link NodeLeases}
 * finds the silent nodes.
 */
public final class SilentNodes {
    /** A node is silent when its Lease is older. A kubelet renews it every 10 s. */
    public static final Duration OVERDUE = Duration.ofSeconds(20);

    private SilentNodes() {}

    /**
     * Returns the answer about a pod, or unknown if it is a yes only as long as the silent nodes
     * are alive.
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

    /** Returns the unknown for a yes that depends on these silent nodes. */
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
        return view.applyAll(deaths(view, nodes));
    }

    /** Returns the changes that make a view show these nodes as dead. */
    public static List<Change> deaths(ClusterView view, List<String> nodes) {
        return nodes.stream()
                .flatMap(name -> Stream.ofNullable(view.node(name)))
                .<Change>map(node -> new Change.NodePut(node.lostInSimulation()))
                .toList();
    }
}
