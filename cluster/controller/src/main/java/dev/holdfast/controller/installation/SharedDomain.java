package dev.holdfast.controller.installation;

import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node or a zone that has all instances. */
record SharedDomain(Domain domain, String place) {
    /** The node that has all of these pods, or else the zone. Empty for a single pod. */
    static Optional<SharedDomain> of(List<PodState> pods, ClusterView view) {
        if (pods.size() < 2) {
            return Optional.empty();
        }
        return in(Domain.NODE, pods, view).or(() -> in(Domain.ZONE, pods, view));
    }

    private static Optional<SharedDomain> in(Domain domain, List<PodState> pods, ClusterView view) {
        var places =
                pods.stream()
                        .map(pod -> pod.node().map(view::node).flatMap(node -> place(domain, node)))
                        .collect(Collectors.toSet());
        return places.size() == 1
                ? places.iterator().next().map(place -> new SharedDomain(domain, place))
                : Optional.empty();
    }

    private static Optional<String> place(Domain domain, NodeState node) {
        return domain.equals(Domain.NODE)
                ? Optional.of(node.name())
                : Optional.ofNullable(node.labels().get(domain.key()));
    }

    /** The nodes elsewhere that would take such a pod if they have room. */
    List<NodeState> waysOut(PodState pod, ClusterView view) {
        List<NodeState> nodes = new ArrayList<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null
                    && place(domain, node).filter(other -> !other.equals(place)).isPresent()
                    && takes(node, pod)) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    private static boolean takes(NodeState node, PodState pod) {
        return node.ready()
                && node.schedulable()
                && pod.constraints().affinity().matches(node)
                && pod.constraints().toleratesTaintsOf(node);
    }

    @Override
    public String toString() {
        return domain.name() + " " + place;
    }
}
