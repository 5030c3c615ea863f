package dev.holdfast.benchmarks.burst;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** StatefulSets of three in a namespace of their own, and when their pods were seen bound. */
final class Databases implements AutoCloseable {
    private static final String POLICY =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: %s}
            spec:
              enforcement: Enforce
              selector: {matchLabels: {%s}}
              roles: [{replication: {factor: 3%s}, survive: [{lose: {zone: 1}}]}]
            """;

    private final Cluster cluster;
    private final String namespace;
    private final int sets;
    private final Arm.Policies policies;
    private final Map<String, Long> boundAt = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Pod> pods;
    private volatile long began;

    /** Creates the policies, and returns when they are ready for members. */
    Databases(Cluster cluster, int sets, Arm.Policies policies) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
        this.sets = sets;
        this.policies = policies;
        switch (policies) {
            case NONE -> {}
            case ECHOED ->
                    cluster.kubectl(
                                    "label",
                                    "namespace",
                                    namespace,
                                    EchoInstallation.NAME + "=true")
                            .orThrow();
            case ONE ->
                    createPolicy(
                            POLICY.formatted(
                                    "store", "database: store", ", by: Labels, labels: [app]"));
            case EACH -> {
                for (int set = 0; set < sets; set++) {
                    createPolicy(POLICY.formatted(name(set), "app: " + name(set), ""));
                }
            }
        }
        cluster.await(this::policiesAreReady, "the policies are ready");
        this.pods = cluster.client().pods().inNamespace(namespace).inform(new BindingTimes());
    }

    private void createPolicy(String yaml) {
        cluster.client().resource(yaml).inNamespace(namespace).create();
    }

    private boolean policiesAreReady() {
        String column =
                "-o=custom-columns=:.status.conditions[?(@.type==\"AdmissionReady\")].status";
        return cluster.kubectl("get", "dpp", "-n", namespace, "--no-headers", column)
                .orThrow()
                .output()
                .lines()
                .allMatch("True"::equals);
    }

    private static String name(int set) {
        return "shard" + set;
    }

    /** Creates the StatefulSets; the time counts from here. */
    void create() {
        began = System.nanoTime();
        for (int set = 0; set < sets; set++) {
            cluster.createStatefulSet(
                    StatefulSetSpec.of(namespace, name(set), 3)
                            .parallel()
                            .scheduledBy(
                                    policies == Arm.Policies.ECHOED
                                            ? EchoInstallation.NAME
                                            : "default-scheduler")
                            .labelled("database", "store"));
        }
    }

    int members() {
        return 3 * sets;
    }

    void awaitBound(int members, Duration limit) {
        cluster.await(
                () -> boundAt.size() >= members,
                limit,
                members + " pods are bound in " + namespace);
    }

    /** Waits for all pods; the seconds after which each was bound, in order. */
    double[] secondsUntilBound(Duration limit) {
        awaitBound(members(), limit);
        if (policies.exist()) {
            // Names of nodes begin with their zone.
            assertThat(pods.getStore().list())
                    .extracting(pod ->
                            pod.getMetadata().getLabels().get("app")
                                    + " in zone "
                                    + pod.getSpec().getNodeName().charAt(0))
                    .doesNotHaveDuplicates();
        }
        return boundAt.values().stream().mapToDouble(at -> (at - began) / 1e9).sorted().toArray();
    }

    /** Removes pods and policies, so that every arm finds the same cluster. */
    @Override
    public void close() {
        pods.stop();
        deleteAll("/apis/holdfast.dev/v1alpha1", "dataplacementpolicies");
        deleteAll("/apis/apps/v1", "statefulsets");
        cluster.await(
                () -> {
                    deleteAll("/api/v1", "pods?gracePeriodSeconds=0");
                    return cluster.client()
                            .pods()
                            .inNamespace(namespace)
                            .list()
                            .getItems()
                            .isEmpty();
                },
                "the pods are gone");
    }

    /** In one request; kubectl would send one for each object. It may time out with some left. */
    private void deleteAll(String api, String resource) {
        var _ =
                cluster.kubectl(
                        "delete", "--raw=%s/namespaces/%s/%s".formatted(api, namespace, resource));
    }

    private final class BindingTimes implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            if (pod.getSpec().getNodeName() != null) {
                boundAt.putIfAbsent(pod.getMetadata().getName(), System.nanoTime());
            }
        }

        @Override
        public void onUpdate(Pod before, Pod now) {
            onAdd(now);
        }

        @Override
        public void onDelete(Pod pod, boolean unknown) {}
    }
}
