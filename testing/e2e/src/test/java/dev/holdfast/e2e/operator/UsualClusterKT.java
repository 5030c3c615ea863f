package dev.holdfast.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalVolume;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A made-up cluster with the labels, volumes and budgets of default installations. CloudNativePG is
 * the real operator, and Holdfast is not installed.
 *
 * <p>{@code holdfast drain --all} must drain every node, once the user has accepted what it printed
 * at its start.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
@Tag("full")
final class UsualClusterKT {
    private static final String ECK = "elasticsearch.k8s.elastic.co/";
    private static final String NAME = "app.kubernetes.io/name: ";
    private static final String SET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: %d
              podManagementPolicy: Parallel
              selector: {matchLabels: {set: db}}
              template:
                metadata: {labels: {set: db, %s}, annotations: {holdfast.dev/gone-after: 1s}}
                spec:
                  containers: [{name: main, image: main}]
                  volumes: [{name: scratch, emptyDir: {}}]
                  topologySpreadConstraints:
                  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {set: db}}}
              volumeClaimTemplates: [%s]
            """;
    private static final String CLAIM =
            "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 1Gi}}}}";
    private static final String BUDGET =
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: %s}
            spec: {%s, selector: {matchLabels: {%s}}}
            """;

    private final Cluster cluster;
    private final List<String> nodes;

    UsualClusterKT(Cluster cluster) {
        this.cluster = cluster;
        this.nodes = cluster.addZones(2);
        cluster.addZonalDisks("disk", Duration.ZERO);
        cluster.addStorageClass("local");
        cluster.addVolume(LocalVolume.on(nodes.getFirst(), "local", "local", "1Gi"));
        CloudNativePg.forCluster(cluster).startBesideSimulatedPods();
        cluster.addLonghorn("longhorn", 3);
    }

    /**
     * @param storageClass empty for none
     */
    private String run(String namespace, int replicas, String labels, String storageClass) {
        cluster.in(namespace)
                .apply(
                        SET.formatted(
                                replicas,
                                labels,
                                storageClass.isEmpty() ? "" : CLAIM.formatted(storageClass)));
        cluster.in(namespace).awaitServing(replicas);
        return namespace;
    }

    private String run(int replicas, String labels, String storageClass) {
        return run(cluster.namespace(), replicas, labels, storageClass);
    }

    private Run drain(String... options) {
        return Run.of(
                Stream.of(
                                List.of(
                                        "drain",
                                        "--all",
                                        "--kubeconfig=" + cluster.kubeconfig(),
                                        "--timeout=3m"),
                                List.of(options),
                                List.of("--", "true"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    @Test
    void everyNodeIsTakenOnceWhatTheDrainPrintedAtItsStartIsAccepted() {
        Database postgres =
                Database.create(
                        cluster,
                        "shop",
                        "inheritedMetadata: {annotations: {holdfast.dev/ready-after: 1s, holdfast.dev/gone-after: 1s}}\nstorage: {size: 1Gi, storageClass: disk}");
        String spilo = run(3, "application: spilo, cluster-name: db, spilo-role: replica", "disk");
        cluster.in(spilo)
                .apply(
                        BUDGET.formatted(
                                "postgres-db-pdb", "minAvailable: 1", "spilo-role: master"));
        cluster.in(
                        run(
                                3,
                                "strimzi.io/cluster: db, strimzi.io/name: db-kafka, strimzi.io/controller-role: 'true', strimzi.io/broker-role: 'false'",
                                "disk"))
                .apply(BUDGET.formatted("db-kafka", "minAvailable: 2", "set: db"));
        cluster.in(
                        run(
                                3,
                                "%scluster-name: db, %<snode-master: 'true', %<snode-data: 'true'"
                                        .formatted(ECK),
                                "disk"))
                .apply(BUDGET.formatted("db-es-default", "minAvailable: 2", "set: db"));
        String rabbit =
                run(
                        3,
                        NAME
                                + "db, app.kubernetes.io/component: rabbitmq, app.kubernetes.io/part-of: rabbitmq",
                        "disk");
        run(
                1,
                NAME
                        + "prometheus, operator.prometheus.io/name: db, operator.prometheus.io/shard: '0'",
                "");
        run(1, NAME + "alertmanager, alertmanager: db", "");
        run(1, "app: wiki", "local");
        run(1, NAME + "grafana", "longhorn");
        postgres.awaitHealthy(3);

        try (var _ = new StandInOperators(cluster, spilo)) {
            Run first = drain();
            assertThat(first.exitCode()).isEqualTo(1);
            assertThat(first.out())
                    .contains(
                            "--accept-pause --delete-emptydir-data",
                            "holdfast.dev/may-pause=true",
                            "statefulset/db -n %s holdfast.dev/data=VALUE".formatted(rabbit))
                    .doesNotContain("Cordoned");

            cluster.in(rabbit)
                    .kubectl("annotate", "statefulset/db", "holdfast.dev/data=majority")
                    .orThrow();
            Run second = drain("--accept-pause", "--delete-emptydir-data");

            assertThat(second.exitCode()).as(second.out() + second.err()).isZero();
            assertThat(second.out())
                    .contains("6 of 6 done")
                    .doesNotContain("cannot be drained until");
        }
    }
}
