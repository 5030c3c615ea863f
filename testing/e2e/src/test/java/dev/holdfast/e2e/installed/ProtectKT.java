package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.installed.ProtectedDatabases.ETCD;
import static dev.holdfast.e2e.installed.ProtectedDatabases.IN_ZONE_A;
import static dev.holdfast.e2e.installed.ProtectedDatabases.NAMESPACE;
import static dev.holdfast.e2e.installed.ProtectedDatabases.STATEFUL_SET;
import static dev.holdfast.e2e.installed.ProtectedDatabases.statefulSet;
import static dev.holdfast.e2e.installed.ProtectedDatabases.zones;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.Thorough;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ReasonCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * A label on a namespace protects its databases from their first pod on. Holdfast runs as its
 * manifests install it: two instances, with the permissions of their account. Zone a has most
 * nodes, and the pods of enforced policies prefer it.
 */
@SharedInstallation
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProtectKT {

    /** They share the labels of a database, and keep no data. */
    private static final String BYSTANDERS =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: exporter}
            spec:
              selector: {matchLabels: {%1$s}}
              template:
                metadata: {labels: {%1$s}}
                spec: {containers: [{name: main, image: registry.example/exporter}]}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: backup}
            spec:
              template:
                metadata: {labels: {%1$s}}
                spec: {restartPolicy: Never, containers: [{name: main, image: registry.example/backup}]}
            ---
            """
                    .formatted(ETCD);

    /** As CloudNativePG makes the volume of an instance, and then the instance. */
    private static final String CLAIM_AND_POD =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: pay-%1$d, labels: {cnpg.io/cluster: pay, cnpg.io/instanceName: pay-%1$d}}
            spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: %2$s
              labels: {cnpg.io/cluster: pay, cnpg.io/instanceName: pay-%1$d, %3$s}
              ownerReferences: [{%4$s, uid: %5$s, controller: true}]
            spec:
              containers: [{name: postgres, image: registry.example/postgres}]
              volumes: [{name: pgdata, persistentVolumeClaim: {claimName: pay-%1$d}}]
              %6$s
            ---
            """;

    private static final String CLUSTERS =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: clusters.postgresql.cnpg.io}
            spec:
              group: postgresql.cnpg.io
              scope: Namespaced
              names: {plural: clusters, singular: cluster, kind: Cluster}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    /** The API server takes no policy in the namespace {@code refused}. */
    private static final String NO_POLICIES =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: no-policies}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [holdfast.dev], apiVersions: ["*"], resources: [dataplacementpolicies], operations: [CREATE]}
              validations: [{expression: "false"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: no-policies}
            spec:
              policyName: no-policies
              validationActions: [Deny]
              matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: refused}}}
            """;

    private final Cluster cluster;
    private final Installed holdfast;
    private final double timeouts;

    ProtectKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.timeouts = released("timeout");
        cluster.addNodes("a", 12);
        cluster.addNodes("b", 2);
        cluster.addNodes("c", 1);
        cluster.addZonalDisks("disk", Duration.ofSeconds(1));
        cluster.applyCrd(CLUSTERS);

        apply("default", NO_POLICIES);

        // The API server has noticed the entry once it marks a pod.
        apply("early", NAMESPACE.formatted("early", "Warn"));
        cluster.await(
                () ->
                        cluster.kubectl(
                                        "run",
                                        "db",
                                        "-n=early",
                                        "--image=db",
                                        "--dry-run=server",
                                        "-o=yaml",
                                        "--annotations=holdfast.dev/data=majority")
                                .output()
                                .contains(WellKnown.AWAITS_POLICY),
                "the first mark");
    }

    /** One kubectl apply makes the namespace and all that is in it. */
    private void create(String namespace, String enforcement, String objects) {
        apply(namespace, NAMESPACE.formatted(namespace, enforcement) + objects);
    }

    private void apply(String namespace, String objects) {
        cluster.in(namespace).apply(objects);
    }

    private String kubectl(String... arguments) {
        return cluster.kubectl(arguments).orThrow().output();
    }

    /** The zones of the pods, once so many have a node. */
    private List<String> awaitZones(String namespace, int count) {
        return zones(
                cluster.in(namespace)
                        .awaitPods(
                                pods -> zones(pods).size() == count, count + " pods are placed"));
    }

    /** Of each policy: the label of a generated one, the enforcement and the factor. */
    private void awaitPolicies(String namespace, String expected) {
        holdfast.awaitAll(
                namespace,
                policies ->
                        policies.stream()
                                .map(ProtectKT::summary)
                                .collect(Collectors.joining())
                                .equals(expected),
                "the policies [" + expected + "]");
    }

    private static String summary(JsonNode policy) {
        return "%s %s %s;"
                .formatted(
                        policy.at("/metadata/labels/holdfast.dev~1generated").asString(""),
                        policy.at("/spec/enforcement").asString(),
                        policy.at("/spec/roles/0/replication/factor"))
                .strip();
    }

    private double released(String reason) {
        return holdfast.metric("holdfast_first_pods_released_total{", "reason=\"" + reason + "\"");
    }

    private void assertOrdinary(String namespace) {
        assertThat(cluster.in(namespace).pods())
                .allSatisfy(pod -> {
                    assertThat(pod.getSpec().getSchedulerName()).isEqualTo("default-scheduler");
                    assertThat(pod.getMetadata().getAnnotations())
                            .doesNotContainKey(WellKnown.AWAITS_POLICY);
                });
    }

    @Test
    @Order(1)
    void aDatabaseThatComesWithItsNamespaceGetsThreeZonesBehindTheGuard() {
        create("shop", "Enforce", statefulSet("db", ETCD, ""));

        assertThat(awaitZones("shop", 3)).containsExactly("a", "b", "c");
        awaitPolicies("shop", "true Enforce 3;");
        assertThat(holdfast.calls("claims")).isGreaterThanOrEqualTo(3);
        assertThat(released("policy")).isPositive();
        assertThat(released("timeout")).isEqualTo(timeouts);
        cluster.in("shop")
                .awaitPods(
                        pods ->
                                pods.stream()
                                        .allMatch(pod ->
                                                pod.getMetadata()
                                                        .getLabels()
                                                        .containsKey(WellKnown.POLICY)),
                        "the label of the policy on its members");
    }

    @Test
    @Order(2)
    void anEvictionThatWouldBreakTheQuorumIsRefused() {
        cluster.in("shop").awaitServing(3);
        cluster.setPodReady("shop", "db-0", false);

        assertThat(holdfast.tryEviction("shop", "db-1").errors()).contains("HF4001");
        cluster.setPodReady("shop", "db-0", true);
    }

    @Test
    @Order(3)
    @Thorough
    void thePolicyFollowsTheSizeAndLaterMembersDoNotWait() {
        kubectl("scale", "statefulset/db", "-n=shop", "--replicas=5");

        awaitPolicies("shop", "true Enforce 5;");
        assertThat(awaitZones("shop", 5).stream().filter("a"::equals)).hasSize(2);
        assertThat(cluster.in("shop").pods().getLast().getMetadata().getAnnotations())
                .doesNotContainKey(WellKnown.AWAITS_POLICY);
    }

    @Test
    @Order(4)
    @Thorough
    void aPersonsPolicyReplacesTheGeneratedOneWhichGoesWithItsDatabase() {
        apply(
                "shop",
                """
                apiVersion: holdfast.dev/v1alpha1
                kind: DataPlacementPolicy
                metadata: {name: mine}
                spec:
                  enforcement: Warn
                  selector: {matchLabels: {app.kubernetes.io/name: etcd}}
                  roles: [{replication: {factor: 5}, survive: [{lose: {zone: 1}}]}]
                """);
        awaitPolicies("shop", "Warn 5;");

        kubectl("delete", "dpp/mine", "-n=shop");
        awaitPolicies("shop", "true Enforce 5;");

        kubectl("delete", "statefulset/db", "-n=shop");
        awaitPolicies("shop", "");
    }

    @Test
    @Order(5)
    void anAnnotationOnTheStatefulSetIsEnough() {
        create("own", "Enforce", statefulSet("db", "app: own", "holdfast.dev/data: majority"));

        assertThat(awaitZones("own", 3)).containsExactly("a", "b", "c");
    }

    @Test
    @Order(6)
    void underWarnTheScoresAloneGiveTheFirstPodsThreeZones() {
        create("warned", "Warn", STATEFUL_SET.formatted("db", ETCD, "", ""));

        assertThat(awaitZones("warned", 3)).containsExactly("a", "b", "c");
        awaitPolicies("warned", "true Warn 3;");
        assertThat(cluster.in("warned").pods())
                .anyMatch(
                        pod -> pod.getMetadata().getAnnotations().containsKey(WellKnown.PLACED_BY));
    }

    @Test
    @Order(7)
    @Thorough
    void theJobsOfAnOperatorMakeTheirDisksUnderThePolicy() {
        create(
                "pay",
                "Enforce",
                """
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: pay}
                spec: {instances: 3}
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: jobs}
                spec:
                  suspend: true
                  template: {spec: {restartPolicy: Never, containers: [{name: main, image: registry.example/job}]}}
                """);
        String job = kubectl("get", "job/jobs", "-n=pay", "-o=jsonpath={.metadata.uid}");
        String database = kubectl("get", "cluster/pay", "-n=pay", "-o=jsonpath={.metadata.uid}");

        for (int i = 1; i <= 3; i++) {
            apply(
                    "pay",
                    CLAIM_AND_POD.formatted(
                            i,
                            "join-" + i,
                            "cnpg.io/jobRole: join",
                            "apiVersion: batch/v1, kind: Job, name: jobs",
                            job,
                            IN_ZONE_A));
            awaitZones("pay", i);
            if (i == 1) {
                assertThat(cluster.in("pay").pods().getFirst().getMetadata().getAnnotations())
                        .containsEntry(WellKnown.PLACED_BY, "postgres-pay");
            }
            cluster.in("pay").deletePod("join-" + i);
            apply(
                    "pay",
                    CLAIM_AND_POD.formatted(
                            i,
                            "pay-" + i,
                            "cnpg.io/podRole: instance",
                            "apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pay",
                            database,
                            IN_ZONE_A));
            awaitZones("pay", i);
        }

        // One copy is enough for PostgreSQL, so two zones are.
        assertThat(zones(cluster.in("pay").pods()).stream().distinct()).hasSizeGreaterThan(1);
        awaitPolicies("pay", "true Enforce 3;");
        assertThat(released("timeout")).isEqualTo(timeouts);
    }

    @Test
    @Order(8)
    void otherPodsAreLeftAloneAndMostCauseNoCall() {
        double calls = holdfast.calls("first-pods");
        create("others", "Enforce", BYSTANDERS);
        create("unprotected", "'Off'", statefulSet("db", ETCD, ""));
        awaitZones("others", 2);
        awaitZones("unprotected", 3);
        assertThat(holdfast.calls("first-pods")).isEqualTo(calls);

        apply("others", statefulSet("web", "app: web", ""));

        awaitZones("others", 5);
        assertOrdinary("others");
        assertOrdinary("unprotected");
    }

    @Test
    @Order(9)
    @Thorough
    void aDatabaseWhosePolicyIsRefusedIsLetGoEarly() {
        double before = released("no_policy");

        create("refused", "Enforce", statefulSet("db", ETCD, ""));

        awaitZones("refused", 3);
        cluster.await(() -> released("no_policy") == before + 3, "three pods counted");
        assertThat(released("timeout")).isEqualTo(timeouts);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("full")
    void aNewLeaderLetsAHeldPodGoWhenItsTimeIsOver() {
        // The leader can then put the guard before no further namespace.
        var roles = cluster.client().rbac().clusterRoles().withName("holdfast");
        roles.edit(changed -> {
            changed.getRules().stream()
                    .filter(rule -> rule.getResources().contains("mutatingwebhookconfigurations"))
                    .forEach(rule -> rule.getVerbs().remove("patch"));
            return changed;
        });
        Instant begun = Instant.now();

        create("late", "Enforce", statefulSet("db", ETCD, ""));
        cluster.in("late").awaitMessage("db-0", "HF2006");
        awaitPolicies("late", "true Enforce 3;");
        assertThat(holdfast.run("why", "late/db-0").out())
                .startsWith("late/db-0 waits for its policy.");
        assertThat(zones(cluster.in("late").pods())).isEmpty();
        LocalPod leader =
                holdfast.pods().stream()
                        .filter(pod -> pod.metrics().contains("holdfast_leader 1"))
                        .findFirst()
                        .orElseThrow();
        leader.kill("holdfast");
        cluster.restartEnded();

        cluster.in("late").awaitPods(pods -> !zones(pods).isEmpty(), "a pod is let go");
        assertThat(Duration.between(begun, Instant.now())).isGreaterThan(Duration.ofSeconds(58));
        awaitZones("late", 3);
        holdfast.awaitReady();
        cluster.await(() -> released("timeout") >= 3, "three pods counted");
    }

    @AfterAll
    void givePermissionsBack() {
        holdfast.installAgain();
    }

    @Test
    @Order(20)
    @Thorough
    void aFirstPodPreemptsOnceItsPolicyIsThereAndARefusedPreemptionIsNamed() {
        String node = cluster.addNodes("a", 1).getFirst();
        kubectl(
                "patch",
                "node",
                node,
                "--subresource=status",
                "--type=merge",
                "-p={\"status\": {\"capacity\": {\"example.com/slot\": 1}, \"allocatable\": {\"example.com/slot\": 1}}}");
        kubectl("create", "priorityclass", "high", "--value=1000");
        kubectl("create", "priorityclass", "higher", "--value=2000");
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {%s containers: [{name: c, image: c, resources: {limits: {example.com/slot: 1}}}]}}";
        create("full", "Enforce", pod.formatted("filler", ""));
        awaitZones("full", 1);

        apply(
                "full",
                STATEFUL_SET
                        .formatted(
                                "db",
                                ETCD,
                                "",
                                "priorityClassName: high\n      nodeSelector: {kubernetes.io/hostname: %s}"
                                        .formatted(node))
                        .replace("replicas: 3", "replicas: 1")
                        .replace(
                                "volumeMounts",
                                "resources: {limits: {example.com/slot: 1}}, volumeMounts"));
        cluster.await(
                () -> kubectl("get", "statefulset", "db", "-n=full").contains("1/1"),
                Duration.ofMinutes(2),
                "the database in the filler's place");

        apply(
                "full",
                pod.formatted(
                        "greedy", "priorityClassName: higher, schedulerName: holdfast-scheduler,"));
        cluster.await(
                () ->
                        kubectl(
                                        "get",
                                        "events",
                                        "-n=full",
                                        "--field-selector=reason=PreemptionRefused")
                                .contains(ReasonCode.VICTIMS.code()),
                "an event that names Holdfast's reason");
        kubectl("delete", "pod", "greedy", "-n=full");
        kubectl("delete", "priorityclass", "high", "higher");
    }
}
