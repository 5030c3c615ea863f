package dev.holdfast.presets.recognition;

import dev.holdfast.eviction.ControlPlane;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster's own etcd where it has no pods, as in K3s and Talos. Only labels of nodes tell of
 * it.
 */
public final class EmbeddedEtcd {
    /** The key of the policy of the preset {@code etcd-assumed}. */
    public static final String ASSUMED = "kube-system/etcd-assumed";

    /** The keys of the policies that are made for it. They cannot be applied. */
    public static final Set<String> POLICIES = Set.of("kube-system/etcd-embedded", ASSUMED);

    /** The label {@code k8s-app} of etcd's static pods in OpenShift and kOps. */
    private static final Set<String> STATIC = Set.of("etcd", "etcd-manager-main");

    private static final String ROLE = "node-role.kubernetes.io/etcd";
    private static final Map<String, String> LABELS =
            Map.of("component", "etcd", "tier", "embedded");

    private EmbeddedEtcd() {}

    /**
     * The view with a static pod for each member that has none.
     *
     * @param presets whether presets will judge them. Without, only {@link ControlPlane} does.
     */
    public static ClusterView added(ClusterView view, boolean presets) {
        List<NodeState> nodes =
                IntStream.range(0, view.nodeBound())
                        .mapToObj(view::node)
                        .filter(Objects::nonNull)
                        .toList();
        List<NodeState> withRole =
                nodes.stream().filter(node -> node.labels().containsKey(ROLE)).toList();
        List<NodeState> voters =
                withRole.isEmpty()
                        ? nodes.stream().filter(ControlPlane::includes).toList()
                        : withRole;
        ClusterView added = view;
        for (PodState member :
                voters.isEmpty()
                        ? List.<PodState>of()
                        : unseen(view, voters, presets && !withRole.isEmpty())) {
            added = added.apply(new Change.PodPut(member));
        }
        return added;
    }

    private static List<PodState> unseen(
            ClusterView view, List<NodeState> voters, boolean embedded) {
        List<PodState> seen =
                Stream.of(ControlPlane.NAMESPACE, "openshift-etcd")
                        .flatMap(namespace -> view.pods(namespace).stream())
                        .filter(EmbeddedEtcd::isMember)
                        .toList();
        if (!seen.isEmpty()) {
            // A node that has just come, or whose static pod is gone, has a member that is down.
            return voters.stream()
                    .filter(node -> !ControlPlane.hasExternalDatastore(node))
                    .map(NodeState::name)
                    .filter(node ->
                            seen.stream().noneMatch(pod -> pod.node().equals(Optional.of(node))))
                    .map(node ->
                            ControlPlane.voter(node)
                                    .with(pod -> {
                                        pod.namespace = seen.getFirst().namespace();
                                        pod.labels = seen.getFirst().labels();
                                        pod.ready = false;
                                    }))
                    .toList();
        }
        if (embedded) {
            return voters.stream()
                    .map(node -> ControlPlane.voter(node.name()).with(pod -> pod.labels = LABELS))
                    .toList();
        }
        return voters.stream().anyMatch(ControlPlane::hasExternalDatastore)
                ? List.of()
                : voters.stream().map(node -> ControlPlane.voter(node.name())).toList();
    }

    /** Other etcds may run in the same namespace. */
    private static boolean isMember(PodState pod) {
        return "etcd".equals(pod.labels().get("component"))
                ? "control-plane".equals(pod.labels().get("tier"))
                : Workload.isOwnedBy(pod, "Node")
                        && STATIC.contains(pod.labels().getOrDefault("k8s-app", ""));
    }
}
