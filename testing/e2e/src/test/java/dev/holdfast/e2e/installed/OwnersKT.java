package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static dev.holdfast.e2e.fixture.Holdfast.ZONES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rolling updates, scale-downs and operators, with Holdfast as it is installed. */
@SharedInstallation
final class OwnersKT {
    private final Cluster cluster;
    private final Installed holdfast;

    OwnersKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        cluster.addZones(2);
        cluster.addZonalDisks("disks", Duration.ZERO);
    }

    /** Its policy names the account {@code operator}. */
    private String namespaceWithPolicy(String role) {
        return holdfast.namespaceWithSpec(
                "operators: [{name: operator}]\nroles: [{name: db, " + role + "}]");
    }

    private CommandResult as(String user, String namespace, String... command) {
        return cluster.in(namespace)
                .kubectl(
                        Stream.concat(
                                        Stream.of("--as=" + user, "--as-group=system:masters"),
                                        Stream.of(command))
                                .toArray(String[]::new));
    }

    private CommandResult asOperator(String namespace, String... command) {
        return as("system:serviceaccount:" + namespace + ":operator", namespace, command);
    }

    @Test
    void rollingUpdatesOfThreeRacksAtOnceRestartOneRackAfterTheOther() {
        String namespace =
                namespaceWithPolicy(
                        "replication: {by: Any, factor: 3, rack: {domain: zone}},"
                                + " survive: [{lose: {zone: 1}}]");
        List<String> restart = new ArrayList<>(List.of("rollout", "restart", "-n", namespace));
        for (String zone : ZONES) {
            cluster.createStatefulSet(
                    holdfast.members(namespace, "db-" + zone, 2).inZone(zone).parallel());
            restart.add("statefulset/db-" + zone);
        }
        cluster.in(namespace).awaitServing(6);

        try (Outages outages = new Outages(cluster, namespace)) {
            cluster.kubectl(restart.toArray(String[]::new)).orThrow();

            for (String zone : ZONES) {
                cluster.kubectl(
                                "rollout",
                                "status",
                                "-n",
                                namespace,
                                "statefulset/db-" + zone,
                                "--timeout=240s")
                        .orThrow();
            }
            assertThat(outages.seen).isEmpty();
            assertThat(
                            cluster.kubectl(
                                            "get",
                                            "events",
                                            "-n",
                                            namespace,
                                            "-o=jsonpath={..message}")
                                    .output())
                    .contains("HF4001");
        }
    }

    @Test
    void aScaleDownThatLosesAGoalIsRefusedHoweverItIsAsked() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        cluster.createStatefulSet(holdfast.members(namespace, "db", 3));
        cluster.in(namespace).awaitServing(3);

        for (List<String> ask :
                List.of(
                        List.of("scale", "--replicas=2"),
                        List.of("patch", "--type=merge", "-p={\"spec\": {\"replicas\": 2}}"))) {
            List<String> command = new ArrayList<>(ask);
            command.addAll(List.of("statefulset/db", "-n", namespace));
            CommandResult result = cluster.kubectl(command.toArray(String[]::new));

            assertThat(result.exitCode()).isNotZero();
            assertThat(result.errors())
                    .contains("HF4005: " + namespace + "/db (db) would not survive `lose 1 zone`");
        }
        cluster.kubectl(
                        "annotate",
                        "pods",
                        "--all",
                        "-n",
                        namespace,
                        "holdfast.dev/may-go-until=2999-01-01T00:00:00Z",
                        "holdfast.dev/may-go-because=a test")
                .orThrow();
        for (String replicas : List.of("--replicas=0", "--replicas=4")) {
            cluster.kubectl("scale", replicas, "statefulset/db", "-n", namespace).orThrow();
        }
    }

    private CommandResult patchSpec(String namespace, String object, String fields) {
        return cluster.in(namespace)
                .kubectl(
                        "patch",
                        object,
                        "--type=merge",
                        "-p={\"spec\": {%s}}".formatted(fields.replace('\'', '"')));
    }

    private StatefulSetSpec onDisks(String namespace, String name, int replicas) {
        return holdfast.members(namespace, name, replicas)
                .claiming("data", "disks", "1Gi")
                .parallel();
    }

    @Test
    void aDatabaseOnClaimsThatStayMayStopButLosesNoOrdinal() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        cluster.createStatefulSet(onDisks(namespace, "db", 3));
        cluster.in(namespace).awaitServing(3);

        assertThat(patchSpec(namespace, "sts/db", "'ordinals': {'start': 1}").errors())
                .contains("would not survive `lose 1 zone` with 2 members");
        assertThat(
                        patchSpec(
                                        namespace,
                                        "sts/db",
                                        "'replicas': 0, 'persistentVolumeClaimRetentionPolicy': {'whenScaled': 'Delete'}")
                                .errors())
                .contains(
                        "HF4005: this does not count as stopping the database: Kubernetes would delete the PVCs");

        CommandResult stop = cluster.in(namespace).kubectl("scale", "sts/db", "--replicas=0");
        assertThat(stop.exitCode()).as(stop.errors()).isZero();
        assertThat(stop.errors()).contains("StatefulSet db stops: its PVCs keep the data");
        cluster.in(namespace).awaitServing(0);
        assertThat(cluster.in(namespace).kubectl("get", "pvc", "-o=name").output().lines())
                .hasSize(3);
    }

    /** Makes an operator's resource {@code db}, with a finalizer, the owner of all StatefulSets. */
    private void ownedBy(String namespace, String group, String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        cluster.applyCrd(
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %3$s.%1$s}
                spec:
                  group: %1$s
                  names: {kind: %2$s, plural: %3$s}
                  scope: Namespaced
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """
                        .formatted(group, kind, plural));
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion(group + "/v1");
        resource.setKind(kind);
        resource.setMetadata(
                new ObjectMetaBuilder()
                        .withName("db")
                        .withFinalizers("example.org/in-order")
                        .build());
        var context =
                new ResourceDefinitionContext.Builder()
                        .withGroup(group)
                        .withVersion("v1")
                        .withKind(kind)
                        .withPlural(plural)
                        .withNamespaced(true)
                        .build();
        String uid =
                cluster.client()
                        .genericKubernetesResources(context)
                        .inNamespace(namespace)
                        .resource(resource)
                        .create()
                        .getMetadata()
                        .getUid();
        String owner =
                """
                {"metadata": {"ownerReferences": [{"apiVersion": "%s/v1", "kind": "%s", "name": "db", "uid": "%s", "controller": true}]}}
                """
                        .formatted(group, kind, uid);
        cluster.in(namespace)
                .kubectl("get", "sts", "-o=name")
                .output()
                .lines()
                .forEach(set ->
                        cluster.in(namespace)
                                .kubectl("patch", set, "--type=merge", "-p", owner)
                                .orThrow());
    }

    @Test
    @Thorough
    void onlyTheNamedOperatorStopsRackByRackAndOnlyWhileItsResourceSaysSo() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        ZONES.forEach(zone ->
                cluster.createStatefulSet(onDisks(namespace, "rack-" + zone, 1).inZone(zone)));
        cluster.in(namespace).awaitServing(3);
        ownedBy(namespace, "cassandra.datastax.com", "CassandraDatacenter");

        assertThat(asOperator(namespace, "scale", "sts/rack-a", "--replicas=0").errors())
                .contains("would delete the PVCs");
        patchSpec(namespace, "cassandradatacenters.cassandra.datastax.com/db", "'stopped': true")
                .orThrow();
        assertThat(cluster.in(namespace).kubectl("scale", "sts/rack-a", "--replicas=0").errors())
                .contains("this does not count as stopping the database: rack-b-0 runs on");

        ZONES.forEach(zone ->
                asOperator(namespace, "scale", "sts/rack-" + zone, "--replicas=0").orThrow());
        cluster.in(namespace).awaitServing(0);
    }

    @Test
    void anOperatorWaitsWithARestartButNotWithTheEndOfItsDatabase() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        holdfast.startThreeMembers(namespace);
        ownedBy(namespace, "pxc.percona.com", "PerconaXtraDBCluster");
        cluster.setPodReady(namespace, "db-0", false);
        cluster.in(namespace).awaitServing(2);

        assertThat(asOperator(namespace, "delete", "pod/db-2").errors())
                .contains("restarts-by-operators.holdfast.dev", "HF4001", "Already down: db-0");
        assertThat(as("system:kube-controller-manager", namespace, "delete", "pod/db-2").errors())
                .contains("restarts.holdfast.dev", "HF4001");
        as(
                        "system:serviceaccount:default:operator",
                        namespace,
                        "delete",
                        "pod/db-2",
                        "--dry-run=server")
                .orThrow();
        asOperator(namespace, "delete", "pod/db-0", "--dry-run=server").orThrow();
        assertThat(asOperator(namespace, "scale", "sts/db", "--replicas=1").errors())
                .contains("HF4001");
        assertThat(
                        patchSpec(
                                        namespace,
                                        "dpp/db",
                                        "'operators': [{'namespace': 'kube-system', 'name': 'node-controller'}]")
                                .errors())
                .contains("is invalid", "may not name an account of kube-system");

        cluster.in(namespace)
                .kubectl("delete", "perconaxtradbclusters.pxc.percona.com/db", "--wait=false")
                .orThrow();
        asOperator(namespace, "delete", "pod/db-2", "--dry-run=server").orThrow();
        asOperator(namespace, "scale", "sts/db", "--replicas=1").orThrow();
        cluster.setPodReady(namespace, "db-0", true);
        cluster.in(namespace).awaitPods(pods -> pods.size() == 1, "one pod is left");
    }
}
