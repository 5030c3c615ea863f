package dev.holdfast.whatif;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the bound pods of a view take of their nodes. It never changes, so threads share it. */
final class BoundPods {
    private final ClusterView view;
    private final Map<String, Map<String, Long>> used = new HashMap<>();
    private final List<Placed> withTerms = new ArrayList<>();

    /** A pod on a node. */
    record Placed(PodState pod, NodeState node) {
        /** Empty for a pod that takes nothing of any node of the view. */
        static Optional<Placed> of(ClusterView view, PodState pod) {
            return pod.node()
                    .filter(_ -> !pod.finished())
                    .map(name -> view.node(name))
                    .map(node -> new Placed(pod, node));
        }

        /** Adds its requests, or with a negative sign subtracts them, by node and resource. */
        void addTo(Map<String, Map<String, Long>> used, int sign) {
            Map<String, Long> sum = used.computeIfAbsent(node.name(), _ -> new HashMap<>());
            pod.needs()
                    .requests()
                    .forEach((resource, amount) -> sum.merge(resource, sign * amount, Long::sum));
        }
    }

    private BoundPods(ClusterView view) {
        this.view = view;
        view.forEachPod(pod -> Placed.of(view, pod).ifPresent(this::add));
    }

    /** Looks at every pod once for a view, however many questions are asked about it. */
    static BoundPods of(ClusterView view) {
        return view.remembered(BoundPods.class, "bound pods", _ -> new BoundPods(view));
    }

    private void add(Placed placed) {
        placed.addTo(used, 1);
        if (!placed.pod.needs().apart().isEmpty()) {
            withTerms.add(placed);
        }
    }

    long used(String node, String resource) {
        return used.getOrDefault(node, Map.of()).getOrDefault(resource, 0L);
    }

    /** The pod of this name, if it is bound. */
    Optional<Placed> find(PodState pod) {
        return Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                .flatMap(there -> Placed.of(view, there));
    }

    Stream<Placed> in(String namespace) {
        return view.pods(namespace).stream().flatMap(pod -> Placed.of(view, pod).stream());
    }

    /** Those with a required podAntiAffinity. */
    Stream<Placed> withTerms() {
        return withTerms.stream();
    }
}
