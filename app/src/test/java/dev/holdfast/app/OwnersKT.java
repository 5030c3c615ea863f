package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Rolling updates, scale-downs and operators, with Holdfast as it is installed. */
@ControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OwnersKT extends GuardedCluster {

    OwnersKT(Cluster cluster, @TempDir Path folder) {
        super(cluster, folder);
    }

    @Test
    void rollingUpdatesOfThreeRacksAtOnceRestartOneRackAfterTheOther() {
        String namespace =
                namespaceWithPolicy(
                        "replication: {by: Any, factor: 3, rack: {domain: zone}},"
                                + " survive: [{lose: {zone: 1}}]");
        Map<String, String> zones = new HashMap<>();
        List<String> restart = new ArrayList<>(List.of("rollout", "restart", "-n", namespace));
        for (String zone : ZONES) {
            cluster.createStatefulSet(members(namespace, "db-" + zone, 2).inZone(zone).parallel());
            zones.put("db-" + zone + "-0", zone);
            zones.put("db-" + zone + "-1", zone);
            restart.add("statefulset/db-" + zone);
        }
        awaitReady(namespace, 6);

        try (Outages outages = new Outages(namespace, zones)) {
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
        cluster.createStatefulSet(members(namespace, "db", 3));
        awaitReady(namespace, 3);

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
        return in(
                namespace,
                "patch",
                object,
                "--type=merge",
                "-p={\"spec\": {%s}}".formatted(fields.replace('\'', '"')));
    }

    private static StatefulSetSpec onDisks(String namespace, String name, int replicas) {
        return members(namespace, name, replicas).claiming("data", "disks", "1Gi").parallel();
    }

    @Test
    void aDatabaseOnClaimsThatStayMayStopButLosesNoOrdinal() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        cluster.createStatefulSet(onDisks(namespace, "db", 3));
        awaitReady(namespace, 3);

        assertThat(patchSpec(namespace, "sts/db", "'ordinals': {'start': 1}").errors())
                .contains("would not survive `lose 1 zone` with 2 members");
        assertThat(
                        patchSpec(
                                        namespace,
                                        "sts/db",
                                        "'replicas': 0, 'persistentVolumeClaimRetentionPolicy': {'whenScaled': 'Delete'}")
                                .errors())
                .contains("HF4005: this is no stop: Kubernetes would delete the claims");

        CommandResult stop = in(namespace, "scale", "sts/db", "--replicas=0");
        assertThat(stop.exitCode()).as(stop.errors()).isZero();
        assertThat(stop.errors()).contains("StatefulSet db stops: its claims keep the data");
        awaitReady(namespace, 0);
        assertThat(in(namespace, "get", "pvc", "-o=name").output().lines()).hasSize(3);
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
        in(namespace, "get", "sts", "-o=name")
                .output()
                .lines()
                .forEach(set -> in(namespace, "patch", set, "--type=merge", "-p", owner).orThrow());
    }

    @Test
    void onlyTheNamedOperatorStopsRackByRackAndOnlyWhileItsResourceSaysSo() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        ZONES.forEach(zone ->
                cluster.createStatefulSet(onDisks(namespace, "rack-" + zone, 1).inZone(zone)));
        awaitReady(namespace, 3);
        ownedBy(namespace, "cassandra.datastax.com", "CassandraDatacenter");

        assertThat(asOperator(namespace, "scale", "sts/rack-a", "--replicas=0").errors())
                .contains("would delete the claims");
        patchSpec(namespace, "cassandradatacenters.cassandra.datastax.com/db", "'stopped': true")
                .orThrow();
        assertThat(in(namespace, "scale", "sts/rack-a", "--replicas=0").errors())
                .contains("this is no stop: rack-b-0 runs on");

        ZONES.forEach(zone ->
                asOperator(namespace, "scale", "sts/rack-" + zone, "--replicas=0").orThrow());
        awaitReady(namespace, 0);
    }

    @Test
    void anOperatorWaitsWithARestartButNotWithTheEndOfItsDatabase() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        nodesOfThreeMembers(namespace);
        ownedBy(namespace, "pxc.percona.com", "PerconaXtraDBCluster");
        cluster.setPodReady(namespace, "db-0", false);
        awaitReady(namespace, 2);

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

        in(namespace, "delete", "perconaxtradbclusters.pxc.percona.com/db", "--wait=false")
                .orThrow();
        asOperator(namespace, "delete", "pod/db-2", "--dry-run=server").orThrow();
        asOperator(namespace, "scale", "sts/db", "--replicas=1").orThrow();
        cluster.setPodReady(namespace, "db-0", true);
        cluster.await(
                () -> in(namespace, "get", "pods", "-o=name").output().strip().equals("pod/db-0"),
                "one pod is left");
    }
}
