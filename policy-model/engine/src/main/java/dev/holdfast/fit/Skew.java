package dev.holdfast.fit;

import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks a pod's topologySpreadConstraints, as the filter of <a
 * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/plugins/podtopologyspread/filtering.go">PodTopologySpread</a>
 * does.
 */
final class Skew {
    private Skew() {}

    /**
     * Returns the names of the nodes where the pod meets all its constraints.
     *
     * @param others the other pods on the nodes
     */
    static Set<String> allowed(PodState pod, List<NodeState> nodes, List<PlacedPod> others) {
        List<PodNeeds.Spread> all = pod.needs().spread();
        List<NodeState> labelled =
                nodes.stream()
                        .filter(node ->
                                all.stream()
                                        .allMatch(one ->
                                                node.labels().containsKey(one.topologyKey())))
                        .toList();
        Set<String> allowed = new HashSet<>(labelled.stream().map(NodeState::name).toList());
        for (PodNeeds.Spread spread : all) {
            Map<String, Integer> counts = counts(pod, spread, labelled, others);
            int least = counts.size() < spread.minDomains() ? 0 : Collections.min(counts.values());
            int own = spread.selector().matches(pod.labels()) ? 1 : 0;
            for (NodeState node : labelled) {
                int count = counts.getOrDefault(domain(spread, node), 0);
                if (count + own - least > spread.maxSkew()) {
                    allowed.remove(node.name());
                }
            }
        }
        return allowed;
    }

    /** The matching pods of each domain. By default, one whose nodes are all down counts, too. */
    private static Map<String, Integer> counts(
            PodState pod, PodNeeds.Spread spread, List<NodeState> nodes, List<PlacedPod> others) {
        Map<String, Integer> onNode = new HashMap<>();
        for (PlacedPod other : others) {
            if (other.pod().namespace().equals(pod.namespace())
                    && !other.pod().terminating()
                    && spread.selector().matches(other.pod().labels())) {
                onNode.merge(other.node().name(), 1, Integer::sum);
            }
        }
        Map<String, Integer> counts = new HashMap<>();
        for (NodeState node : nodes) {
            boolean usable = NodeFit.isOpenTo(pod, node);
            if ((!spread.honorsAffinity() || pod.constraints().affinity().matches(node))
                    && (!spread.honorsTaints() || usable)) {
                counts.merge(
                        domain(spread, node), onNode.getOrDefault(node.name(), 0), Integer::sum);
            }
        }
        return counts;
    }

    /** The key of a constraint that the node has no label for; empty if it has all. */
    static String missingLabel(PodState pod, NodeState node) {
        return pod.needs().spread().stream()
                .map(PodNeeds.Spread::topologyKey)
                .filter(key -> !node.labels().containsKey(key))
                .findFirst()
                .orElse("");
    }

    private static String domain(PodNeeds.Spread spread, NodeState node) {
        return node.labels().getOrDefault(spread.topologyKey(), "");
    }
}
