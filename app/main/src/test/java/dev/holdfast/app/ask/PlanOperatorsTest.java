package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code plan -f} with the resources of CloudNativePG, Strimzi and ECK. */
final class PlanOperatorsTest {
    private static final String INSTANCE = "cnpg.io/cluster: pg, cnpg.io/podRole: instance";
    private static final String BY_ZONE =
            "affinity: {podAntiAffinityType: required, topologyKey: topology.kubernetes.io/zone}";
    private static final String REPLICATED =
            """
            config: {default.replication.factor: 3, min.insync.replicas: 2, offsets.topic.replication.factor: 3,
                     transaction.state.log.replication.factor: 3, transaction.state.log.min.isr: 2}
            """;
    private static final String DISK = "storage: {type: persistent-claim}";
    private static final String KAFKA_NODE =
            "strimzi.io/cluster: k, strimzi.io/name: k-kafka, strimzi.io/broker-role: '%s', strimzi.io/controller-role: '%s'";
    private static final String SEARCH_NODE =
            "elasticsearch.k8s.elastic.co/cluster-name: es, elasticsearch.k8s.elastic.co/node-master: 'true', elasticsearch.k8s.elastic.co/node-data: 'true'";

    private final PlannedCluster cluster;

    PlanOperatorsTest(@TempDir Path folder) {
        cluster = new PlannedCluster(folder).nodes("a1", "b1", "c1");
    }

    private static String postgres(String spec) {
        return "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db}, spec: {%s}}"
                .formatted(spec);
    }

    private static String kafka(String spec) {
        return "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: k, namespace: db}, spec: {%s}}"
                .formatted(spec);
    }

    private static String pool(String name, int replicas, String roles, String more) {
        return """
        {apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: %s, labels: {strimzi.io/cluster: k}},
         spec: {replicas: %d, roles: [%s], %s}}
        """
                .formatted(name, replicas, roles, more);
    }

    private static String search(String nodeSets) {
        return "{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: es}, spec: {nodeSets: [%s]}}"
                .formatted(nodeSets);
    }

    private String plan(String... manifests) {
        return said(cluster.apply(manifests));
    }

    @Test
    void instancesThatMustBeInDifferentZonesSurviveOne() {
        cluster.nodes("a2", "b2");

        assertThat(plan(postgres("instances: 3, " + BY_ZONE)))
                .startsWith("0 Yes: every member has a node, and db/pg survives")
                .contains("db/pg-1 a1 zone a new", "db/pg-3 c1 zone c new");
        assertThat(plan(postgres("instances: 4, " + BY_ZONE)))
                .startsWith("1 No: db/pg-4 has no node")
                .contains("podAntiAffinity");
    }

    @Test
    void byDefaultInstancesOnlyPreferToBeApart() {
        assertThat(plan(postgres("instances: 3"))).startsWith("2 Probably:");
        assertThat(plan(postgres("instances: 4")))
                .contains("db/pg-1..4", "4 new")
                .doesNotContain("no node");
    }

    @Test
    void instancesHaveTheRequestsAndTheClassesOfTheResource() {
        assertThat(plan(postgres("instances: 1, resources: {limits: {cpu: 9}}")))
                .contains("too little cpu");
        assertThat(plan(postgres("instances: 3, walStorage: {storageClass: fast}, " + BY_ZONE)))
                .startsWith("1 No:")
                .contains("there is no StorageClass fast");
    }

    @Test
    void instancesHaveTheSelectorAndTheTolerationsOfTheResource() {
        cluster.node("d1", "pool: db", "taints: [{key: db, effect: NoSchedule}]");
        cluster.node(
                "d2",
                "pool: db, topology.kubernetes.io/zone: d",
                "taints: [{key: db, effect: NoSchedule}]");
        String spec = "instances: 1, affinity: {nodeSelector: {pool: db}, tolerations: [%s]}";

        assertThat(plan(postgres(spec.formatted("")))).contains("db/pg-1 has no node");
        assertThat(plan(postgres(spec.formatted("{key: db, operator: Exists}"))))
                .contains("db/pg-1 d2 zone d new");
    }

    @Test
    void aSpreadConstraintWithoutASelectorStillNeedsItsLabel() {
        assertThat(
                        plan(
                                postgres(
                                        "instances: 3, topologySpreadConstraints: [{topologyKey: rack}], "
                                                + BY_ZONE)))
                .startsWith("1 No")
                .contains("lacks the label rack");
    }

    private static String spread(int instances, String more) {
        return postgres(
                "instances: %d, topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, labelSelector: {matchLabels: {cnpg.io/cluster: pg}}, %s}]"
                        .formatted(instances, more));
    }

    @Test
    void aSpreadConstraintKeepsNewInstancesInDifferentZones() {
        cluster.nodes("a2", "b2");

        assertThat(plan(spread(3, ""))).startsWith("0 Yes:");
        assertThat(plan(spread(3, "whenUnsatisfiable: ScheduleAnyway"))).startsWith("2 Probably:");
        assertThat(plan(spread(4, "minDomains: 4"))).startsWith("1 No: db/pg-4 has no node");
    }

    @Test
    void aZoneWithoutAUsableNodeHoldsASpreadBackUnlessTaintsAreHonored() {
        cluster.node("d1", "topology.kubernetes.io/zone: d", "unschedulable: true");

        assertThat(plan(spread(4, ""))).startsWith("1 No:").contains("topologySpreadConstraints");
        assertThat(plan(spread(4, "nodeTaintsPolicy: Honor"))).startsWith("0 Yes:");
    }

    @Test
    void aSpreadConstraintIsNotFollowedForInstancesThatHaveVolumes() {
        cluster.pod("pg-1", "Cluster", INSTANCE, "a1").pod("pg-2", "Cluster", INSTANCE, "b1");

        assertThat(plan(spread(2, ""))).startsWith("2 Unknown: not checked: its topology");
    }

    @Test
    void zoneAwarenessSpreadsANodeSet() {
        cluster.nodes("a2", "b2");

        assertThat(plan(search("{name: all, count: 3, zoneAwareness: {}}"))).startsWith("0 Yes:");
    }

    @Test
    void aNewInstanceGetsTheLowestFreeNumber() {
        cluster.pod("pg-2", "Cluster", INSTANCE, "a1").pod("pg-5", "Cluster", INSTANCE, "b1");
        cluster.add(postgres("instances: 2"));

        assertThat(plan(postgres("instances: 3")))
                .startsWith("0 Yes:")
                .contains("db/pg-2 a1 zone a stays", "db/pg-1 c1 zone c new", "instances: 3");
    }

    @Test
    void anInstanceWithoutAPodComesBackOnItsClaim() {
        cluster.pod("pg-1", "Cluster", INSTANCE, "a1").claim("pg-2", "a1");

        assertThat(plan(postgres("instances: 2"))).startsWith("1 No:").contains("db/pg-2 a1");
    }

    @Test
    void fewerInstancesKeepThePrimary() {
        cluster.pod("pg-1", "Cluster", INSTANCE, "a1").pod("pg-2", "Cluster", INSTANCE, "b1");
        cluster.pod("pg-3", "Cluster", INSTANCE + ", cnpg.io/instanceRole: primary", "c1");
        cluster.add(postgres("instances: 3"));

        assertThat(plan(postgres("instances: 2")))
                .startsWith("0 Yes:")
                .contains("db/pg-2 - removed from b1", "db/pg-3 c1 zone c stays");
        assertThat(plan(postgres("instances: 1"))).startsWith("1 No:");
    }

    @Test
    void thePresetReadsTheAppliedSettings() {
        cluster.pod("pg-1", "Cluster", INSTANCE, "a1").pod("pg-2", "Cluster", INSTANCE, "b1");
        cluster.add(postgres("instances: 2"));

        assertThat(plan(postgres("instances: 2, postgresql: {synchronous: {number: 1}}")))
                .startsWith("1 No:")
                .contains("any 1 zone yes NO");
    }

    @Test
    void anInstanceThatIsMadeAnewStaysWithItsVolume() {
        cluster.pod("pg-1", "Cluster", INSTANCE, "a1").pod("pg-2", "Cluster", INSTANCE, "a1");

        assertThat(plan(postgres("instances: 2, " + BY_ZONE))).contains("db/pg-2 has no node");
    }

    @Test
    void aWrongResourceIsNamedWithItsField() {
        assertThat(plan(postgres("instances: many")))
                .startsWith("65 ")
                .contains("applied.yaml", "spec.instances", "a whole number");
        assertThat(plan(postgres("instances: 2000000000"))).contains("between 0 and 1000");
        assertThat(plan(postgres("resources: {requests: {cpu: lots}}"))).contains("not lots");
    }

    @Test
    void nodePoolsShareTheIdsAndInheritFromTheirKafka() {
        String apart =
                """
                template: {pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                  {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {strimzi.io/pool-name: %s}}}]}}}}
                """;

        assertThat(
                        plan(
                                kafka(
                                        "kafka: {%s, %s}"
                                                .formatted(REPLICATED, apart.formatted("b"))),
                                pool(
                                        "b",
                                        3,
                                        "broker",
                                        "storage: {type: jbod, volumes: [{id: 0, type: persistent-claim}]}"),
                                pool("c", 3, "controller", DISK + ", " + apart.formatted("c"))))
                .startsWith("0 Yes:")
                .contains("db/k-b-0..2", "db/k-c-3..5", "for each of 2 roles");
    }

    @Test
    void aKafkaWithOneCopyOfEachPartitionSurvivesNoZone() {
        cluster.hasZonalDisks();
        assertThat(plan(kafka("kafka: {}"), pool("all", 3, "broker, controller", DISK)))
                .startsWith("1 No:");
    }

    @Test
    void anOlderKafkaHasItsOwnReplicasAndAZooKeeper() {
        String spec = "kafka: {replicas: 3, %s, %s}, zookeeper: {replicas: 3, %2$s}";

        assertThat(plan(kafka(spec.formatted(REPLICATED, DISK))))
                .startsWith("2 ")
                .contains("db/k-kafka-0..2", "db/k-zookeeper-0..2");
    }

    @Test
    void aPoolAloneIsPlannedWithTheKafkaOfTheCluster() {
        for (int id = 0; id < 3; id++) {
            String node = "abc".charAt(id) + "1";
            cluster.pod("k-b-" + id, "StrimziPodSet", KAFKA_NODE.formatted(true, false), node);
            cluster.pod(
                    "k-c-" + (id + 3), "StrimziPodSet", KAFKA_NODE.formatted(false, true), node);
        }
        assertThat(plan(pool("b", 3, "broker", DISK))).contains("Kafka k is neither in the files");

        cluster.add(kafka("kafka: {%s}".formatted(REPLICATED)));

        assertThat(plan(pool("b", 3, "broker", DISK))).startsWith("0 Yes:");
        assertThat(plan(pool("b", 4, "broker", DISK)))
                .contains("db/k-b-6", "db/k-c-3..5 a1, b1, c1 3 domains 3 stay");
        assertThat(plan(pool("b", 2, "broker", DISK)))
                .startsWith("1 No:")
                .contains("db/k-b-2 - removed");
        assertThat(plan(pool("c", 5, "controller", DISK))).contains("may not change the quorum");
    }

    @Test
    void aDumpHasWhatAPoolInheritsFromItsKafka() {
        cluster.pod("k-b-0", "StrimziPodSet", KAFKA_NODE.formatted(true, false), "a1");
        cluster.add(
                kafka("kafka: {%s, resources: {requests: {memory: 99Gi}}}".formatted(REPLICATED)));
        String pool = pool("b", 3, "broker", DISK);

        assertThat(PlannedCluster.said(cluster.applyToDump(pool)))
                .contains("too little memory")
                .isEqualTo(plan(pool));
    }

    @Test
    void aKafkaWithoutItsPoolsIsUnknown() {
        assertThat(plan(kafka("kafka: {}"))).startsWith("2 Unknown:").contains("KafkaNodePools");
    }

    @Test
    void nodeSetsHaveTheirRolesAndTwoGibibytesByDefault() {
        cluster.hasZonalDisks();
        assertThat(
                        plan(
                                search(
                                        "{name: m, count: 1, config: {node.roles: [master]}}, {name: d, count: 3, config: {node: {roles: [data]}}}")))
                .startsWith("1 No:")
                .contains("db/es-es-m-0", "db/es-es-d-0..2", "(masters)");
        assertThat(plan(search("{name: all, count: 25}"))).contains("too little memory left");
    }

    @Test
    void zoneAwarenessKeepsANodeSetToItsZones() {
        assertThat(plan(search("{name: all, count: 3, zoneAwareness: {zones: [a]}}")))
                .startsWith("1 No:")
                .doesNotContain("b1 zone b");
    }

    @Test
    void anUpdateThatRestartsSeveralNodesAtOnceIsUnknown() {
        String stored =
                search("{name: all, count: 3}")
                        .replace("{name: es}", "{name: es, namespace: db}")
                        .replace(
                                "spec: {",
                                "spec: {version: 9.0.0, updateStrategy: {changeBudget: {maxUnavailable: 2}}, ");
        cluster.statefulSet("es-es-all", SEARCH_NODE, "", "a1", "b1", "c1");
        cluster.add(stored);

        assertThat(plan(stored)).startsWith("0 Yes:");
        assertThat(plan(stored.replace("9.0.0", "9.0.1")))
                .startsWith(
                        "2 Unknown: an update is checked only for a changeBudget with maxUnavailable: 1");
    }

    @Test
    void aNodeSetThatIsLeftOutIsRemoved() {
        cluster.statefulSet("es-es-new", SEARCH_NODE, "", "a1", "b1", "c1");
        cluster.statefulSet("es-es-old", SEARCH_NODE, "", "a1", "b1");

        assertThat(plan(search("{name: new, count: 3}")))
                .startsWith("0 Yes:")
                .contains("db/es-es-old-1 - removed from b1", "ECK moves the shards");
        assertThat(plan(search("{name: new, count: 3, config: {node.roles: [master]}}")))
                .startsWith("2 Unknown: no node would have the role data");
    }

    @Test
    void probablyBeginsItsAdviceWithAFieldThatGivesAYes() {
        assertThat(plan(postgres("instances: 3")))
                .contains(
                        "To do: set spec.affinity.podAntiAffinityType: required and topologyKey: topology.kubernetes.io/zone in Cluster db/pg. Or apply a policy");
        assertThat(plan(postgres("instances: 3, " + BY_ZONE))).startsWith("0 Yes:");
        assertThat(plan(postgres("instances: 4")))
                .contains(
                        "To do: add spec.topologySpreadConstraints for the pods of Cluster db/pg");
        assertThat(
                        plan(
                                postgres(
                                        "instances: 4, topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {cnpg.io/cluster: pg}}}]")))
                .startsWith("0 Yes:");
    }

    @Test
    void anUnknownBesideANoNamesItsCause() {
        cluster.add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: zonal}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}");
        String one =
                postgres(
                        "instances: 1, storage: {storageClass: zonal, pvcTemplate: {volumeName: old}}");
        String cause =
                "nothing tells which of the existing volumes PVC pg-1 gets: its template has a volumeName";

        assertThat(plan(one)).startsWith("1 No:").contains("Unknown for the pods: " + cause);
        assertThat(said(cluster.applyWith(one, "-o", "json")))
                .containsPattern("podsUnknownBecause\" ?: ?\"" + cause);
    }
}
