package dev.holdfast.app.service;

import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** What kube-scheduler and the API server would send about a cluster's own members and nodes. */
final class WarmUpBodies {
    private static final int PODS = 8;
    private static final int NODES = 500;
    private static final int POLICIES = 3;
    private static final JsonMapper JSON = new JsonMapper();
    private static final PodState STRANGER = PodState.pending("holdfast", "warm-up");

    private WarmUpBodies() {}

    /**
     * ExtenderArgs about some members, and a stranger, with all nodes (500 at most) and with one.
     */
    static List<byte[]> calls(ClusterView view) {
        List<String> nodes = new ArrayList<>();
        for (int id = 0; id < view.nodeBound() && nodes.size() < NODES; id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                nodes.add(node.name());
            }
        }
        List<byte[]> bodies = new ArrayList<>();
        for (PodState pod : some(view)) {
            for (int count : List.of(nodes.size(), Math.min(1, nodes.size()))) {
                bodies.add(
                        JSON.writeValueAsBytes(
                                Map.of("Pod", tree(pod), "NodeNames", nodes.subList(0, count))));
            }
        }
        return bodies;
    }

    /** AdmissionReviews of the creation of the same pods. */
    static List<byte[]> pods(ClusterView view) {
        return some(view).stream()
                .map(pod -> review(pod.namespace(), pod.name(), "", "Pod", "", tree(pod)))
                .toList();
    }

    /** The AdmissionReview of a pod that a preset knows, in a cluster that may have none yet. */
    static List<byte[]> firstPods() {
        PodState pod =
                STRANGER.with(its -> {
                    its.labels = Map.of("cnpg.io/cluster", "db", "cnpg.io/podRole", "instance");
                    its.claims = List.of(new PodState.Mount("data", "data"));
                });
        return List.of(review(pod.namespace(), pod.name(), "", "Pod", "", tree(pod)));
    }

    /** AdmissionReviews of the creation of some policies. */
    static List<byte[]> policies(ClusterView view) {
        List<byte[]> bodies = new ArrayList<>();
        view.forEachPolicy(members -> {
            if (bodies.size() < POLICIES) {
                var policy = members.policy();
                bodies.add(
                        review(
                                policy.namespace(),
                                policy.name(),
                                "holdfast.dev",
                                "DataPlacementPolicy",
                                "",
                                PolicyEncoder.encode(policy)));
            }
        });
        return bodies;
    }

    /** AdmissionReviews of evictions of the same pods, as dry runs. */
    static List<byte[]> evictions(ClusterView view) {
        return some(view).stream()
                .map(pod ->
                        review(
                                pod.namespace(),
                                pod.name(),
                                "policy",
                                "Eviction",
                                "eviction",
                                Map.of()))
                .toList();
    }

    private static byte[] review(
            String namespace,
            String name,
            String group,
            String kind,
            String subresource,
            Map<String, ?> object) {
        Map<String, ?> request =
                Map.of(
                        "uid",
                        "warm-up",
                        "kind",
                        Map.of("group", group, "kind", kind),
                        "subResource",
                        subresource,
                        "namespace",
                        namespace,
                        "name",
                        name,
                        "operation",
                        "CREATE",
                        "dryRun",
                        true,
                        "object",
                        object);
        return JSON.writeValueAsBytes(
                Map.of(
                        "apiVersion", "admission.k8s.io/v1",
                        "kind", "AdmissionReview",
                        "request", request));
    }

    private static List<PodState> some(ClusterView view) {
        Set<String> namespaces = new HashSet<>();
        view.forEachPolicy(policy -> namespaces.add(policy.policy().namespace()));
        List<PodState> pods = new ArrayList<>(List.of(STRANGER));
        for (String namespace : namespaces) {
            view.pods(namespace)
                    .forEach(pod -> {
                        if (pods.size() <= PODS && !view.policiesOf(pod).isEmpty()) {
                            pods.add(pod);
                        }
                    });
        }
        return pods;
    }

    private static Map<String, Object> tree(PodState pod) {
        return Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Pod",
                "metadata",
                Map.of(
                        "name", pod.name(),
                        "namespace", pod.namespace(),
                        "uid", pod.uid(),
                        "labels", pod.labels()),
                "spec",
                Map.of(
                        "containers",
                        List.of(Map.of("name", "main")),
                        "volumes",
                        pod.claims().stream()
                                .map(mount ->
                                        Map.of(
                                                "name",
                                                mount.volume(),
                                                "persistentVolumeClaim",
                                                Map.of("claimName", mount.claim())))
                                .toList()));
    }
}
