package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.List;

/**
 * Tells on which nodes a workload may have left a hostPath. Kubernetes does not record where a pod
 * ran, but a pod that is younger than its workload has had a predecessor.
 */
final class FormerNodes {

    /** How long a controller may take for each of a new workload's pods. */
    private static final long TIME_FOR_A_POD = Duration.ofMinutes(1).toSeconds();

    private FormerNodes() {}

    /**
     * Whether a pod may have had a predecessor. One without a node does not show where its data is.
     */
    static boolean mayFollowAnother(ClusterView view, PodState pod) {
        long workload = HostData.workloadCreated(view, pod);
        return pod.owner().isPresent()
                && (pod.node().isEmpty()
                        || workload == 0
                        || pod.created() > workload + patienceWith(pod));
    }

    /** Whether the predecessor of a pod that is elsewhere now may have run on a node. */
    static boolean mayInclude(ClusterView view, PodState pod, NodeState node) {
        long installed =
                view.listed()
                        .about(ListedFact.WipedDisks.class, node.name())
                        .mapToLong(ListedFact.WipedDisks::at)
                        .reduce(node.created(), Math::max);
        return (pod.created() == 0 || installed <= pod.created())
                && DrainedPods.presentOrAwaitedNode(view, pod).filter(node.name()::equals).isEmpty()
                && HostData.templateAffinity(view, pod).matches(node)
                && HostData.toleratesRoleOf(pod, node)
                // A local volume that is as old as the workload has held each predecessor too.
                && DataVolume.allOf(view, pod).stream()
                        .filter(data ->
                                data.isOnOneNode()
                                        && data.created()
                                                <= HostData.workloadCreated(view, pod)
                                                        + patienceWith(pod))
                        .allMatch(data -> data.affinity().matches(node));
    }

    /**
     * Whether fencing may have deleted a DaemonSet's pod from a node. Each pod names its own node,
     * so only labels count.
     */
    static boolean mayHaveLostDaemon(PodState sibling, NodeState node) {
        List<NodeAffinity.Term> terms = sibling.constraints().affinity().terms();
        return node.isOutOfService()
                && HostData.toleratesRoleOf(sibling, node)
                && (terms.isEmpty()
                        || terms.stream()
                                .anyMatch(term ->
                                        term.labels().isEmpty()
                                                || new NodeAffinity(
                                                                List.of(
                                                                        new NodeAffinity.Term(
                                                                                term.labels(),
                                                                                List.of())))
                                                        .matches(node)));
    }

    private static long patienceWith(PodState pod) {
        return TIME_FOR_A_POD * (1 + pod.ordinal().orElse(0));
    }
}
