package dev.holdfast.e2e.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.InProcess;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.StallingProxy;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Members of a policy that the service cannot follow yet wait, and end where it wants them. */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PendingPolicyKT {
    private static final String PENDING = "HF2005: ";

    /** As of a later release, whose fields this one does not know. */
    private static final String LATER =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: dataplacementpolicies.holdfast.dev}
            spec:
              group: holdfast.dev
              scope: Namespaced
              names:
                plural: dataplacementpolicies
                singular: dataplacementpolicy
                kind: DataPlacementPolicy
                listKind: DataPlacementPolicyList
                shortNames: [dpp]
              versions:
              - name: v1alpha1
                served: true
                storage: true
                schema:
                  openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
            """;

    private final Cluster cluster;
    private final StallingProxy proxy;
    private final InProcess holdfast;

    PendingPolicyKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        cluster.addZones(3);
        this.proxy = new StallingProxy(cluster.kubeconfig());
        this.holdfast = new InProcess(cluster, InProcess.settings(proxy.kubeconfig(folder)), LATER);
        holdfast.startScheduler();
    }

    @AfterAll
    void close() throws IOException {
        holdfast.close();
        proxy.close();
    }

    private static String policy(String namespace, String replication) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: db, namespace: %s}
        spec:
          enforcement: Enforce
          selector: {matchLabels: {app: db}}
          roles: [{name: db, survive: [{lose: {zone: 1}}], replication: {%s}}]
        ---
        """
                .formatted(namespace, replication);
    }

    private static String statefulSet(String namespace) {
        return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: %s}
        spec:
          replicas: 1
          serviceName: db
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              schedulerName: %s
              affinity:          # where kube-scheduler would put all of them, left alone
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    preference:
                      matchExpressions:
                      - {key: topology.kubernetes.io/zone, operator: In, values: [a]}
              containers:
              - name: db
                image: registry.example/db
                resources:
                  requests: {holdfast.dev/member: "0"}
                  limits: {holdfast.dev/member: "0"}
        """
                .formatted(namespace, Holdfast.SCHEDULER);
    }

    private StatefulSet set(String namespace) {
        return cluster.client().apps().statefulSets().inNamespace(namespace).withName("db").get();
    }

    private String uid(String namespace) {
        return cluster.kubectl(
                        "get", "pod", "db-1", "-n", namespace, "-o", "jsonpath={.metadata.uid}")
                .output();
    }

    private List<String> zones(StatefulSet set) {
        Map<String, String> zoneOf =
                cluster.client().nodes().list().getItems().stream()
                        .collect(
                                Collectors.toMap(
                                        node -> node.getMetadata().getName(),
                                        node ->
                                                node.getMetadata()
                                                        .getLabels()
                                                        .get("topology.kubernetes.io/zone")));
        return cluster.awaitPlacement(set).values().stream().map(zoneOf::get).sorted().toList();
    }

    @Test
    void memberAppliedTogetherWithItsPolicyWaitsUntilTheNamespaceIsListedAndAllAreSpread() {
        String namespace = cluster.namespace();
        proxy.stall(line -> line.contains("/namespaces/" + namespace + "/persistentvolumeclaims"));

        // Whether kube-scheduler asks before the policy itself is seen is not what is tested.
        holdfast.stopScheduler();
        cluster.apply(policy(namespace, "factor: 3") + statefulSet(namespace));
        awaitPending(namespace);
        holdfast.startScheduler();

        cluster.in(namespace).awaitMessage("db-0", PENDING);
        assertThat(cluster.placement(set(namespace))).isEmpty();
        proxy.letGo();
        assertThat(zonesOfThree(namespace)).containsExactly("a", "b", "c");
    }

    @Test
    void membersOfAPolicyThatCannotBeReadWaitUntilItCanAndWhatOnceStoodGoesOnToStand() {
        String namespace = cluster.namespace();
        String unreadable = policy(namespace, "factor: 3, later: true");

        cluster.apply(unreadable);
        awaitPending(namespace);
        cluster.apply(statefulSet(namespace));
        cluster.in(namespace).awaitMessage("db-0", PENDING);
        assertThat(cluster.placement(set(namespace))).isEmpty();
        cluster.apply(policy(namespace, "factor: 3"));
        assertThat(zonesOfThree(namespace)).containsExactly("a", "b", "c");

        cluster.apply(unreadable);
        awaitPending(namespace);
        String first = uid(namespace);
        // kubectl 1.33 may take the pod's successor for it, and wait for ever.
        cluster.kubectl("delete", "pod", "db-1", "-n", namespace, "--wait=false").orThrow();
        cluster.await(() -> !uid(namespace).equals(first), "db-1 recreated");
        assertThat(zones(set(namespace))).containsExactly("a", "b", "c");
    }

    private void awaitPending(String namespace) {
        holdfast.awaitView(
                view -> view.pendingPolicy(namespace, "db") != null, "the policy, pending");
    }

    /** Grows by a member once the one before is seen bound: see {@link InProcess#grown}. */
    private List<String> zonesOfThree(String namespace) {
        for (int count = 1; count <= 3; count++) {
            String member = "db-" + (count - 1);
            cluster.client().resource(set(namespace)).scale(count);
            holdfast.awaitView(
                    view -> {
                        var pod = view.pod(namespace, member);
                        return pod != null && pod.node().isPresent();
                    },
                    member + " bound");
        }
        return zones(set(namespace));
    }
}
