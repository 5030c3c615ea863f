package dev.holdfast.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The life of a synchronous database under the real operator, in order. Pods are simulated. Zone a
 * has three empty nodes, and the nodes of b and c are nearly full.
 */
@ControlPlane(nodeMonitorGracePeriodSeconds = 50)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CloudNativePgKT {
    private static final String NAMESPACE = "shop";
    private static final String SPEC =
            """
            inheritedMetadata: {annotations: {holdfast.dev/ready-after: 1s, holdfast.dev/gone-after: 1s}}
            resources: {requests: {cpu: 1, memory: 4Gi}}
            storage: {size: 1Gi, storageClass: disk}
            """;
    private static final String SYNCHRONOUS = "postgresql: {synchronous: {method: any, number: 1}}";
    private static final String FILLER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: filler-%1$s, namespace: default}
            spec:
              nodeName: %1$s
              containers: [{name: main, image: filler, resources: {requests: {cpu: 13, memory: 51Gi}}}]
            """;

    private final Cluster cluster;

    private final Installed holdfast;
    private final Database database;
    private final SimulatedLonghorn longhorn;

    CloudNativePgKT(Cluster cluster) {
        this.cluster = cluster;
        cluster.addNodes("a", 3);
        Stream.of("b", "c")
                .flatMap(zone -> cluster.addNodes(zone, 2).stream())
                .forEach(node -> cluster.apply(FILLER.formatted(node)));
        cluster.addZonalDisks("disk", Duration.ZERO);
        this.longhorn = cluster.addLonghorn("replicated", 3);
        CloudNativePg.forCluster(cluster).startBesideSimulatedPods();
        this.holdfast = Installed.singleInstance(cluster, "-Dholdfast.test.haste=300");
        this.database = Database.create(cluster, NAMESPACE, SPEC + SYNCHRONOUS);
    }

    @Test
    @Order(1)
    void theFirstDisksAreInThreeZonesAlthoughTwoAreNearlyFull() {
        // Two zones would be enough for its goals.
        Database asynchronous = Database.create(cluster, "blog", SPEC);

        for (Database each : List.of(database, asynchronous)) {
            each.awaitHealthy(3);
            assertThat(each.zones()).as(each.namespace()).containsExactlyInAnyOrder("a", "b", "c");
        }
        awaitPolicy(3);
        assertThat(survive().exitCode()).isZero();
        cluster.kubectl("delete", "-n=blog", "clusters.postgresql.cnpg.io/pay").orThrow();
        cluster.in("blog").awaitPods(List::isEmpty, "the pods are gone");
    }

    @Test
    @Order(1)
    void thePolicyOfTheReadmePutsTheDisksIntoThreeZones() throws IOException {
        String readme = Files.readString(Terminal.ROOT.resolve("README.md"));
        int start = readme.indexOf("apiVersion: holdfast.dev/");
        cluster.kubectl("create", "namespace", "db").orThrow();
        holdfast.apply("db", readme.substring(start, readme.indexOf("```", start)));

        Database withOwnPolicy = Database.createIn(cluster, "db", SPEC);

        withOwnPolicy.awaitHealthy(3);
        assertThat(withOwnPolicy.zones()).containsExactlyInAnyOrder("a", "b", "c");
        cluster.kubectl("delete", "-n=db", "clusters.postgresql.cnpg.io/pay", "dpp/postgres")
                .orThrow();
        cluster.in("db").awaitPods(List::isEmpty, "the pods are gone");
    }

    @Test
    @Order(2)
    void aDrainOfThePrimaryLetsTheOperatorSwitchOver() {
        Pod primary = database.primary();

        Run drain = drain(primary, "2m");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isZero();
        assertThat(database.primary().getMetadata().getName())
                .isNotEqualTo(primary.getMetadata().getName());
        cluster.in(NAMESPACE).awaitMessage("pay", "switching over");
        assertThat(cluster.events(NAMESPACE, "pay"))
                .noneMatch(event -> event.getReason().equals("FailingOver"));
        database.awaitHealthy(3);
        assertThat(database.zones()).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    @Order(3)
    void whileAStandbyIsFencedTheOtherTwoStay() {
        Pod primary = database.primary();
        List<String> standbys =
                database.standbys().stream().map(pod -> pod.getMetadata().getName()).toList();
        database.annotate("cnpg.io/fencedInstances=[\"%s\"]".formatted(standbys.getFirst()));
        cluster.in(NAMESPACE).awaitServing(2);

        Run drain = drain(primary, "1s");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isEqualTo(1);
        assertThat(drain.out() + drain.err())
                .contains("HF4001", "Already down: " + standbys.getFirst());
        assertThat(cluster.client().nodes().list().getItems())
                .noneMatch(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()));
        holdfast.awaitStatus(NAMESPACE, "Not running: " + standbys.getFirst());
        assertThat(holdfast.tryEviction(NAMESPACE, standbys.getLast()).errors()).contains("HF4001");
        assertThat(database.primary().getMetadata().getUid())
                .isEqualTo(primary.getMetadata().getUid());
        database.annotate("cnpg.io/fencedInstances-");
        database.awaitHealthy(3);
    }

    @Test
    @Order(4)
    @Thorough
    void thePolicyFollowsTheSizeAndWarnsOfOneThatFailsAGoal() {
        for (int size : List.of(4, 2)) {
            database.patch("{'spec': {'instances': %d}}".formatted(size));
            database.awaitHealthy(size);
            awaitPolicy(size);
            assertThat(survive().exitCode())
                    .as("with %d instances", size)
                    .isEqualTo(size == 4 ? 0 : 1);
        }

        cluster.await(
                cluster.client()
                        .v1()
                        .events()
                        .inNamespace(NAMESPACE)
                        .withField("reason", "ScaleDownFailsGoal"),
                events -> !events.isEmpty(),
                _ -> "a warning about the size");
    }

    @Test
    @Order(5)
    @Thorough
    void itHibernatesAndWakesOnItsDisks() {
        List<String> zones = database.zones();

        database.annotate("cnpg.io/hibernation=on");
        cluster.in(NAMESPACE).awaitPods(List::isEmpty, "the pods are gone");
        assertThat(survive().out()).containsIgnoringWhitespaces("it is stopped", "pay-1, pay-2");

        database.annotate("cnpg.io/hibernation=off");
        database.awaitHealthy(2);
        assertThat(database.zones()).isEqualTo(zones);
    }

    @Test
    @Order(6)
    void thePolicyGoesWithTheDatabase() {
        cluster.in(NAMESPACE).kubectl("delete", "clusters.postgresql.cnpg.io/pay").orThrow();

        holdfast.awaitAll(NAMESPACE, List::isEmpty, "the policy is gone");
        assertThat(cluster.in(NAMESPACE).awaitPods(List::isEmpty, "the pods are gone")).isEmpty();
    }

    @Test
    @Order(7)
    void aRemoteStandbyReturnsToACopyAfterANoticeAndThePrimaryStays() {
        Database wiki;
        String standby;
        String primary;
        try (var webhook = new DenyingWebhook(cluster, "wiki")) {
            wiki =
                    Database.create(
                            cluster,
                            "wiki",
                            SPEC.replace("storageClass: disk", "storageClass: replicated"));
            wiki.awaitHealthy(3);
            primary = wiki.primary().getMetadata().getUid();
            standby = wiki.standbys().getFirst().getMetadata().getName();
            List<String> copies = longhorn.withLastWrite("wiki", standby);
            copies.forEach(node -> cluster.kubectl("cordon", node).orThrow());
            cluster.in("wiki").deletePod(standby);
            cluster.in("wiki")
                    .awaitPod(
                            standby,
                            pod ->
                                    Namespaced.serves(pod)
                                            && !copies.contains(pod.getSpec().getNodeName()),
                            "is remote");
            copies.forEach(node -> cluster.kubectl("uncordon", node).orThrow());
            cluster.kubectl("label", "namespace", "wiki", "holdfast.dev/locality=Preferred")
                    .orThrow();

            assertThat(holdfast.awaitStatus("wiki", "the operator rolls the pod").toString())
                    .contains("EvictionRefused");
            assertThat(webhook.dryRuns()).containsOnly(true);
        }

        cluster.in("wiki").awaitMessage(standby, "Holdfast will evict " + standby);
        cluster.in("wiki")
                .awaitPod(
                        standby,
                        pod ->
                                longhorn.withLastWrite("wiki", standby)
                                        .contains(pod.getSpec().getNodeName()),
                        "is local");
        wiki.awaitHealthy(3);
        assertThat(wiki.primary().getMetadata().getUid()).isEqualTo(primary);
        assertThat(wiki.zones()).containsExactlyInAnyOrder("a", "b", "c");
    }

    private void awaitPolicy(int factor) {
        holdfast.awaitAll(
                NAMESPACE,
                policies ->
                        policies.size() == 1
                                && policies.getFirst()
                                        .at("/spec/enforcement")
                                        .asString()
                                        .equals("Enforce")
                                && policies.getFirst()
                                                .at("/spec/roles/0/replication/factor")
                                                .asInt()
                                        == factor,
                "an enforced policy for " + factor);
    }

    private Run survive() {
        return holdfast.run("survive", "-n", NAMESPACE, "--fail-on=unknown");
    }

    private Run drain(Pod pod, String timeout) {
        return Run.of(
                "drain",
                pod.getSpec().getNodeName(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--timeout=" + timeout,
                "--force",
                "--delete-emptydir-data",
                "--restart-wait=0s",
                "--",
                "true");
    }
}
