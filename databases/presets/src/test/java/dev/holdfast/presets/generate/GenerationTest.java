package dev.holdfast.presets.generate;

import static dev.holdfast.presets.testkit.ProtectedNamespace.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.testkit.PresetExamples;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.Software;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which policies a protected namespace gets, and when they change. */
final class GenerationTest {
    private static final String POSTGRES =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db}, spec: {instances: %d}}";
    private static final Map<String, String> INSTANCE =
            Map.of("cnpg.io/cluster", "pg", "cnpg.io/podRole", "instance");
    private static final String KAFKA =
            "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: bus, namespace: db}, spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}";
    private static final String POOL =
            "{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: %s, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: %d, roles: [%s]}}";

    private final ProtectedNamespace db = new ProtectedNamespace();
    private final SmallCluster cluster = db.cluster;

    private void owned(
            String pod, String node, Map<String, String> labels, String kind, String owner) {
        cluster.pod(pod, node, labels)
                .change(pod, its -> its.owner = Optional.of(new PodState.Owner(kind, owner)));
    }

    @Test
    void theSizeIsThatOfTheStatefulSetWhicheverPodsExist() {
        db.set("kv", 3, ETCD);
        assertThat(db.shape()).isEqualTo("Enforce etcd=3");

        db.set("kv", 3, ETCD, "a1");
        assertThat(db.keep()).isZero();
        db.set("kv", 3, ETCD, "a1", "b1", "c1");
        assertThat(db.keep()).isZero();
        db.lose("kv-0", "kv-1", "kv-2");
        assertThat(db.keep()).isZero();
    }

    @Test
    void aZoneWhoseNodesAreDeletedChangesNoGoal() {
        db.set("kv", 3, ETCD, "a1", "b1", "c1");
        db.keep();
        db.lose("kv-2");
        List.of("c1", "c2", "c3").forEach(node -> cluster.put(new Change.NodeGone(node)));

        assertThat(db.keep()).isZero();
    }

    @Test
    void inOneZoneTheGoalMayFailUntilThereAreThree() {
        ProtectedNamespace small =
                new ProtectedNamespace(new SmallCluster("db").nodes("a1", "a2", "a3"));
        small.set("kv", 3, ETCD);
        assertThat(small.shape()).isEqualTo("Enforce etcd=3");
        assertThat(small.policy().spec().roles().getFirst().survive())
                .extracting(Goal::mustBePossible)
                .containsExactly(false, true);

        small.cluster.nodes("b1", "c1");
        assertThat(small.policy().spec().roles().getFirst().survive())
                .allMatch(Goal::mustBePossible);
    }

    @Test
    void cloudNativePgHasItsPolicyWhileOnlyTheFirstJobExists() {
        db.having(POSTGRES.formatted(3));
        owned("pg-1-initdb", "a1", Map.of("cnpg.io/cluster", "pg"), "Job", "pg-1-initdb");
        assertThat(db.shape()).isEqualTo("Enforce postgres=3");

        db.lose("pg-1-initdb");
        assertThat(db.keep()).isZero();
        owned("pg-1", "a1", INSTANCE, "Cluster", "pg");
        assertThat(db.keep()).isZero();

        db.having(POSTGRES.formatted(4));
        assertThat(db.shape()).isEqualTo("Enforce postgres=4");

        db.having();
        db.keep();
        assertThat(cluster.view().generatedPolicies("db")).isEmpty();
    }

    @Test
    void strimziHasTheSizesOfItsNodePoolsWithOnePod() {
        db.having(
                KAFKA,
                POOL.formatted("brokers", 4, "broker"),
                POOL.formatted("voters", 5, "controller"));
        owned(
                "bus-brokers-0",
                "a1",
                Map.of(
                        "strimzi.io/cluster",
                        "bus",
                        "strimzi.io/name",
                        "bus-kafka",
                        "strimzi.io/pool-name",
                        "brokers",
                        "strimzi.io/broker-role",
                        "true",
                        "strimzi.io/controller-role",
                        "false"),
                "StrimziPodSet",
                "bus-brokers");

        assertThat(db.shape()).isEqualTo("Enforce controllers=5 brokers=3");
    }

    @Test
    void crunchyHasTheSizeOfItsResourceWithOneOfItsStatefulSets() {
        String prefix = "postgres-operator.crunchydata.com";
        db.having(
                "{apiVersion: %s/v1, kind: PostgresCluster, metadata: {name: pg, namespace: db}, spec: {instances: [{replicas: 2}, {name: far}]}}"
                        .formatted(prefix));
        Map<String, String> labels =
                new HashMap<>(
                        Map.of(
                                prefix + "/cluster",
                                "pg",
                                prefix + "/data",
                                "postgres",
                                prefix + "/instance-set",
                                "00"));
        db.set("pg-00-abcd", 1, Map.copyOf(labels), "a1");
        labels.put(prefix + "/instance-set", "far");
        db.set("pg-far-efgh", 1, labels);

        assertThat(db.shape()).isEqualTo("Enforce postgres=3");
    }

    @Test
    void aResourceThatCannotBeReadAnyMoreChangesNothingButTheModeStillFollows() {
        db.having(POSTGRES.formatted(3));
        owned("pg-1", "a1", INSTANCE, "Cluster", "pg");
        db.keep();

        db.resources = (_, _) -> Optional.empty();
        assertThat(db.generation().policies().getFirst().unread())
                .containsExactly("clusters.postgresql.cnpg.io");
        assertThat(db.keep()).isZero();
        db.lose("pg-1");
        assertThat(db.keep()).isZero();
        db.protect(Enforcement.Warn);
        assertThat(db.shape()).isEqualTo("Warn postgres=3");
    }

    @Test
    void countedPodsAreAGuessAndMissingOnesDoNotLowerIt() {
        cluster.pod("a", "a1", ETCD)
                .pod("b", "b1", ETCD)
                .pod("c", "c1", ETCD)
                .claim("spare", ETCD, Optional.empty());
        assertThat(db.shape()).isEqualTo("Warn etcd=3");
        assertThat(db.policy().generatedState().orElseThrow().guess())
                .contains("no owner's spec tells its size, so the pods of a, b, c were counted");

        for (String pod : List.of("a", "b", "c")) {
            db.lose(pod);
            Generation.Outcome outcome = db.generation().policies().getFirst();
            assertThat(outcome.later().orElseThrow().isStoredAs(outcome.stored().orElseThrow()))
                    .isTrue();
        }
    }

    @Test
    void anUncertainRoleOnlyWarns() {
        db.set(
                "queue",
                3,
                Map.of(
                        "app.kubernetes.io/name",
                        "rabbitmq",
                        "app.kubernetes.io/instance",
                        "queue"));

        assertThat(db.shape()).startsWith("Warn");
        assertThat(db.policy().generatedState().orElseThrow().guess().orElseThrow())
                .startsWith("role servers is uncertain: ");
    }

    @Test
    void theOnlyMemberIsEnforcedOnlyWithALastingVolume() {
        StatefulSetState set = db.set("kv", 1, ETCD);
        assertThat(db.shape()).isEqualTo("Enforce etcd=1");

        ProtectedNamespace cache = new ProtectedNamespace();
        PodState template = set.template().with(pod -> pod.claims = List.of());
        cache.cluster.put(
                new Change.StatefulSetPut(SmallCluster.statefulSet("db", "kv", 1, template)));
        assertThat(cache.shape()).isEqualTo("Warn etcd=1");
        assertThat(cache.policy().generatedState().orElseThrow().guess().orElseThrow())
                .endsWith("may be a cache");

        cache.cluster.put(
                new Change.StatefulSetPut(SmallCluster.statefulSet("db", "kv", 3, template)));
        assertThat(cache.shape()).isEqualTo("Enforce etcd=3");
    }

    @Test
    void anOnlyInstanceThatIsStillToComeIsEnforced() {
        db.having(POSTGRES.formatted(1));
        owned("pg-1-initdb", "a1", Map.of("cnpg.io/cluster", "pg"), "Job", "pg-1-initdb");

        assertThat(db.shape()).isEqualTo("Enforce postgres=1");
    }

    @Test
    void aScaleDownIsFollowedOnceThePodsAreGoneAndItsClaimsAreAnAssumption() {
        db.set("kv", 5, annotated("majority"), "a1", "b1", "c1", "a2", "b2");
        assertThat(db.policy().generatedState().orElseThrow().assumedRoles()).isEmpty();

        db.set("kv", 3, annotated("majority"));
        assertThat(db.keep()).isZero();

        db.lose("kv-3", "kv-4");
        cluster.claim("data-kv-3", Map.of("app", "kv"), Optional.empty());
        assertThat(db.shape()).isEqualTo("Enforce members=3");
        assertThat(
                        Databases.of(db.cluster.view(), Presets.builtIn(), db.resources)
                                .notes(db.policy().key()))
                .anyMatch(note -> note.contains("have left the database"));
    }

    private static Consumer<PodState.Fields> annotated(String value) {
        return pod -> {
            pod.labels = Map.of("app", "kv");
            pod.annotations = Map.of(WellKnown.DATA, value);
        };
    }

    @Test
    void aDatabaseThatItsOperatorStopsRackByRackKeepsItsPolicy() {
        for (String rack : List.of("a", "b", "c")) {
            db.set(rack, 1, rack(rack), rack + "1");
        }
        assertThat(db.shape()).isEqualTo("Enforce cassandra=3");

        for (String rack : List.of("a", "b", "c")) {
            StatefulSetState set = db.set(rack, 0, rack(rack));
            cluster.put(
                    new Change.StatefulSetPut(
                            new StatefulSetState(
                                    "db",
                                    rack,
                                    0,
                                    0,
                                    set.template(),
                                    List.of(),
                                    Optional.empty(),
                                    false,
                                    Optional.of("CassandraDatacenter"),
                                    true,
                                    0)));
            db.lose(rack + "-0");
            cluster.claim("data-" + rack + "-0", Map.of(), Optional.empty());
            assertThat(db.keep()).isZero();
        }
    }

    private static Map<String, String> rack(String name) {
        Map<String, String> labels = new HashMap<>(PresetExamples.CASSANDRA);
        labels.put("cassandra.datastax.com/rack", name);
        return labels;
    }

    @Test
    void inARollingUpdateTheTemplateTellsTheSettings() {
        db.set("bus", 3, kafka("2"), "a1", "b1", "c1");
        assertThat(db.shape()).startsWith("Enforce").endsWith("=2");

        db.set("bus", 3, kafka("3"), "a1");
        assertThat(db.shape()).startsWith("Enforce").contains("brokers=3");
    }

    private static Consumer<PodState.Fields> kafka(String copies) {
        return pod -> {
            pod.labels =
                    Map.of(
                            "app.kubernetes.io/name",
                            "kafka",
                            "app.kubernetes.io/instance",
                            "bus",
                            "app.kubernetes.io/component",
                            "broker");
            pod.software =
                    new Software(
                            List.of(
                                    new Software.Container(
                                            "bitnami/kafka",
                                            List.of(),
                                            Map.of(
                                                    "KAFKA_CFG_DEFAULT_REPLICATION_FACTOR",
                                                    new Software.Value.Text(copies),
                                                    "KAFKA_CFG_MIN_INSYNC_REPLICAS",
                                                    new Software.Value.Text("1")),
                                            List.of())),
                            List.of(),
                            Map.of());
        };
    }

    @Test
    void aFailoverChangesNothing() {
        for (String role : List.of("leader", "follower")) {
            db.set(
                    "r-" + role,
                    3,
                    Map.of("redis_setup_type", "cluster", "app", "r-" + role, "role", role),
                    "a1",
                    "b1",
                    "c1");
        }
        assertThat(db.shape()).endsWith("masters=3");

        cluster.change(
                "r-follower-0",
                pod -> {
                    pod.labels = new HashMap<>(pod.labels);
                    pod.labels.put("redis-role", "master");
                });
        assertThat(db.keep()).isZero();
    }

    @Test
    void theLabelsThatHoldfastAddsGoIntoNoSelector() {
        cluster.pod("one", "a1", Map.of("app", "kv")).change("one", annotated("one-copy"));
        DataPlacementPolicy policy = db.policy();
        cluster.change(
                "one", pod -> pod.labels = Map.of("app", "kv", WellKnown.POLICY, policy.name()));

        assertThat(db.keep()).isZero();
    }

    @Test
    void anotherWorkloadChangesASelectorOnlyIfThatSelectsIt() {
        db.set("kv", 3, ETCD);
        db.keep();
        db.set("other", 3, annotated("majority"));
        assertThat(db.keep()).isOne();

        Map<String, String> exporter = new HashMap<>(Map.of("app", "kv", "component", "export"));
        cluster.pod("exporter", "a1", exporter);
        assertThat(db.keep()).isZero();
        cluster.local("exporter", "a1");
        assertThat(db.keep()).isOne();
        assertThat(cluster.view().policiesOf(cluster.pod("exporter"))).isEmpty();
        db.lose("exporter");
        assertThat(db.keep()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "None", " NONE "})
    void anExporterThatIsAnnotatedToKeepNoDataChangesNoPolicy(String value) {
        db.set("kv", 3, annotated("majority"));
        DataPlacementPolicy alone = db.policy();
        cluster.put(new Change.PolicyGone("db", alone.name()));

        cluster.pod("exporter", "a1", Map.of("app", "kv", "component", "export"))
                .change("exporter", pod -> pod.annotations = Map.of(WellKnown.DATA, value));

        assertThat(db.policy().spec()).isEqualTo(alone.spec());
    }

    @Test
    void aTakenNameGetsANumberAndKeepsIt() {
        cluster.policy(
                "etcd-kv",
                "{selector: {matchLabels: {app: other}}, roles: [{replication: {factor: 1}}]}");
        db.set("kv", 3, ETCD);
        assertThat(db.policy().name()).isEqualTo("etcd-kv-2");

        cluster.put(new Change.PolicyGone("db", "etcd-kv"));
        assertThat(db.keep()).isZero();
    }

    @Test
    void aNameRepeatsNoWord() {
        db.set(
                "vault",
                3,
                Map.of(
                        "app.kubernetes.io/name",
                        "vault",
                        "app.kubernetes.io/instance",
                        "vault",
                        "component",
                        "server"));
        db.set(
                "etcd",
                3,
                Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "etcd"));

        assertThat(db.generation().policies())
                .extracting(Generation.Outcome::name)
                .containsExactly("etcd", "vault");
    }

    @Test
    void whatNoPresetKnowsOrNoLabelTellsApartIsLeftOut() {
        db.set("store", 3, Map.of("app", "store"));
        cluster.pod("bare", "a1", Map.of())
                .change("bare", pod -> pod.annotations = Map.of(WellKnown.DATA, "one-copy"));

        assertThat(db.generation().policies()).isEmpty();
        assertThat(db.generation().leftOut())
                .extracting(left -> left.name() + ": " + left.why().substring(0, 9))
                .containsExactly("bare: No label ", "store: No preset");
    }

    @ParameterizedTest
    @MethodSource("dev.holdfast.presets.testkit.PresetExamples#examples")
    void aStoredPolicyIsNotWrittenAgain(PresetExamples.Example example) {
        PresetExamples.cluster(example).forEachPod(pod -> cluster.put(new Change.PodPut(pod)));

        assertThat(db.keep() + db.generation().leftOut().size()).isPositive();
        cluster.view().forEachPod(pod -> cluster.change(pod.name(), its -> its.ready = false));
        assertThat(db.keep()).isZero();
    }
}
