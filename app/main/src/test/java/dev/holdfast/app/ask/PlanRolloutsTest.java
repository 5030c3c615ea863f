package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan says about the end of a rolling update or of a scale-down. */
final class PlanRolloutsTest {
    private static final String ZONE_SPREAD =
            "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone,"
                    + " whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}%s}]";
    private static final String NODE_EACH =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                    + " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}";
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final String OLD_PODS_COUNT =
            "kube-scheduler counts the old pods of db/db during the rolling update";

    private final PlannedCluster cluster;

    PlanRolloutsTest(@TempDir Path folder) {
        cluster = new PlannedCluster(folder);
    }

    private void policy(String enforcement, String selector, String role) {
        cluster.add(
                """
                {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: db, namespace: db},
                 spec: {enforcement: %s, selector: {matchLabels: {%s}}, roles: [{%s}]}}\
                """
                        .formatted(enforcement, selector, role));
    }

    private void oldPods(String... nodes) {
        for (String node : nodes) {
            cluster.add(
                    """
                    {apiVersion: v1, kind: Pod,
                     metadata: {name: db-old-%1$s, namespace: db, labels: {app: db, pod-template-hash: old},
                                ownerReferences: [{kind: ReplicaSet, name: db-old, controller: true}]},
                     spec: {nodeName: %1$s, containers: [{name: c, image: "db:1"}]},
                     status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}\
                    """
                            .formatted(node));
        }
    }

    private String roll(int replicas, String strategy, String rules) {
        return said(
                cluster.apply(
                        """
                        {apiVersion: apps/v1, kind: Deployment, metadata: {name: db},
                         spec: {replicas: %d, strategy: {%s}, selector: {matchLabels: {app: db}},
                                template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: "db:2"}], %s}}}}\
                        """
                                .formatted(replicas, strategy, rules)));
    }

    @Test
    void anEnforcedRolloutWithSpareNodesEndsInThreeZones() {
        cluster.nodes("a1", "a2", "b1", "b2", "c1", "c2");
        policy("Enforce", "app: db", THREE);
        oldPods("a1", "b1", "c1");

        for (String rules : List.of("", NODE_EACH, ZONE_SPREAD.formatted(""))) {
            assertThat(roll(3, "", rules)).as(rules).startsWith("0 Yes");
        }
    }

    @Test
    void anAntiAffinityOnFourNodesMayLeaveAZoneWithoutAMember() {
        cluster.nodes("a1", "a2", "b1", "c1");
        policy("Enforce", "app: db", THREE);
        oldPods("a1", "b1", "c1");

        assertThat(roll(3, "", NODE_EACH))
                .startsWith("2 Unknown")
                .contains(OLD_PODS_COUNT, "give each zone a node");
        assertThat(roll(3, "type: Recreate", NODE_EACH))
                .startsWith("1 No: the update of db/db stops all its members at once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warn", "Enforce"})
    void aHardSpreadThatCountsOldPodsMaySendAllNewPodsToOneZone(String enforcement) {
        cluster.nodes("a1", "a2", "b1", "b2");
        policy(
                enforcement,
                "app: db",
                "replication: {factor: 2}, quorum: {read: One, write: One}, survive: [{lose: {zone: 1}}]");
        oldPods("b1", "b2");

        assertThat(roll(2, "rollingUpdate: {maxSurge: 2}", ZONE_SPREAD.formatted("")))
                .startsWith("2 Unknown")
                .contains(OLD_PODS_COUNT, "matchLabelKeys");
        assertThat(
                        roll(
                                2,
                                "rollingUpdate: {maxSurge: 2}",
                                ZONE_SPREAD.formatted(", matchLabelKeys: [pod-template-hash]")))
                .startsWith("0 Yes");
    }

    @Test
    void aScaleDownThatEmptiesAZoneIsWarnedOf() {
        cluster.nodes("a1", "b1", "c1");
        policy(
                "Warn",
                "app: db",
                "replication: {factor: 2}, quorum: {read: One, write: One}, survive: [{lose: {node: 1}}], volume: {copies: 0}");
        cluster.add(
                """
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: db},
                 spec: {replicas: 6, template: {metadata: {labels: {app: db}}, spec: {%s}}}}\
                """
                        .formatted(ZONE_SPREAD.formatted("")));
        List<String> nodes = List.of("a1", "a1", "b1", "b1", "c1", "c1");
        for (int i = 0; i < nodes.size(); i++) {
            cluster.claim("db-" + i, nodes.get(i))
                    .add(
                            """
                            {apiVersion: v1, kind: Pod,
                             metadata: {name: db-%1$d, namespace: db, labels: {app: db}, ownerReferences: [{kind: StatefulSet, name: db, controller: true}]},
                             spec: {nodeName: %2$s, %3$s, volumes: [{name: data, persistentVolumeClaim: {claimName: db-%1$d}}]},
                             status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}\
                            """
                                    .formatted(i, nodes.get(i), ZONE_SPREAD.formatted("")));
        }

        assertThat(said(cluster.plan("sts/db", "-n", "db", "--replicas", "4")))
                .contains("db-0, db-1, db-2", "would stay Pending after a restart");
        assertThat(said(cluster.plan("sts/db", "-n", "db", "--replicas", "5")))
                .doesNotContain("would stay Pending");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "| 0 Yes",
                ", initializers: {matchLabels: {cnpg.io/jobRole: initdb}} | 2 Unknown"
            })
    void newInstancesGetAYesOnlyIfTheirJobsArePlaced(
            @Nullable String initializers, String verdict) {
        cluster.nodes("a1", "b1", "c1").hasZonalDisks();
        policy(
                "Enforce",
                "cnpg.io/cluster: pay, cnpg.io/podRole: instance",
                THREE + Objects.toString(initializers, ""));

        String answer =
                said(
                        cluster.apply(
                                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pay}, spec: {instances: 3, storage: {size: 1Gi}}}"));

        assertThat(answer).startsWith(verdict);
        assertThat(answer.contains("spec.roles[0].initializers")).isEqualTo(initializers != null);
    }
}
