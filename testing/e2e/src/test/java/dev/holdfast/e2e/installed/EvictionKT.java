package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the guard answers to {@code kubectl drain} and other evictions. */
@SharedInstallation
final class EvictionKT {
    private final Cluster cluster;
    private final Installed holdfast;

    EvictionKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        cluster.addZones(2);
    }

    private CompletableFuture<CommandResult> drain(String... nodes) {
        List<String> command =
                new ArrayList<>(
                        List.of("drain", "--force", "--delete-emptydir-data", "--timeout=240s"));
        command.addAll(List.of(nodes));
        return CompletableFuture.supplyAsync(
                () -> cluster.kubectl(command.toArray(String[]::new)), Thread::startVirtualThread);
    }

    private static void assertEnds(CompletableFuture<CommandResult> drain) {
        CommandResult result = drain.join();
        assertThat(result.exitCode()).as(result.errors()).isZero();
    }

    @Test
    void drainsOfNodesInThreeZonesAtOnceTakeOneMemberAfterTheOther() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        List<String> nodes = holdfast.startThreeMembers(namespace);

        try (Outages outages = new Outages(cluster, namespace)) {
            nodes.stream().map(this::drain).toList().forEach(EvictionKT::assertEnds);

            assertThat(outages.seen).isEmpty();
        }
    }

    @Test
    void aZoneIsDrainedAndTheNextOneWaitsForIt() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        List<String> nodes = holdfast.startThreeMembers(namespace);
        String zone = NodeSpec.ZONE + "=" + Holdfast.zone(nodes.getFirst());
        assertThat(holdfast.run("drain-check", nodes.get(1)).exitCode()).isEqualTo(ExitCode.OK);
        assertEnds(drain("-l", zone));

        CommandResult early = drain(nodes.get(1), "--timeout=2s").join();

        assertThat(early.exitCode()).isNotZero();
        assertThat(early.errors())
                .contains("HF4001: " + namespace + "/db (db) would lose Reads and Writes")
                .contains("Already down: db-0");
        assertThat(holdfast.run("drain-check", nodes.get(1)).exitCode()).isEqualTo(ExitCode.NO);
        for (String podOrPolicy : List.of("db-1", "db")) {
            cluster.in(namespace).awaitMessage(podOrPolicy, "evict pod db-1. HF4001");
        }

        cluster.kubectl("uncordon", "-l", zone).orThrow();
        assertEnds(drain(nodes.get(1)));
        cluster.in(namespace).awaitServing(3);
    }

    @Test
    void aDrainThatADisruptionBudgetStopsHoldsUpNoOtherMember() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        List<String> nodes = holdfast.startThreeMembers(namespace);
        cluster.in(namespace)
                .kubectl(
                        "create",
                        "pdb",
                        "tight",
                        "--selector=statefulset.kubernetes.io/pod-name=db-0",
                        "--max-unavailable=0")
                .orThrow();

        CommandResult stopped = drain(nodes.getFirst(), "--timeout=2s").join();

        assertThat(stopped.errors()).contains("HF4007: PodDisruptionBudget tight allows no");
        assertEnds(drain(nodes.get(1), "--timeout=4s"));
    }

    /** A namespace whose member db-0 is down, so that the other two are needed. */
    private String withOneMemberDown() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        holdfast.startThreeMembers(namespace);
        cluster.setPodReady(namespace, "db-0", false);
        assertThat(holdfast.tryEviction(namespace, "db-1").errors()).contains("HF4001");
        return namespace;
    }

    @Test
    void aMemberThatIsDownMayGoAndSoMayAPodWithoutPolicy() {
        String namespace = withOneMemberDown();
        cluster.awaitPlacement(cluster.createStatefulSet(StatefulSetSpec.of(namespace, "web", 1)));

        assertThat(List.of("db-0", "web-0"))
                .allSatisfy(pod -> holdfast.tryEviction(namespace, pod).orThrow());
    }

    @Test
    void aPolicyThatWarnsRefusesNothingAndTheDrainPrintsWhy() {
        String namespace = withOneMemberDown();
        holdfast.patchSpec(namespace, "'enforcement': 'Warn'");
        // The webhooks for evictions are only in namespaces with an enforced policy.
        holdfast.enforce(namespace, List.of("other"));

        CommandResult drain =
                drain(cluster.in(namespace).pod("db-1").getSpec().getNodeName(), "--timeout=20s")
                        .join();

        assertThat(drain.exitCode()).as(drain.errors()).isZero();
        assertThat(drain.errors()).contains("Warning", "HF4001");
    }

    @Test
    void anAnnotationLetsAPodGoUntilItsTime() {
        String namespace = withOneMemberDown();
        String exempted = "outcome=\"exempted\"";
        double before = holdfast.metric("holdfast_admission_requests_total", exempted);

        letGo(namespace, Instant.now().minusSeconds(60));
        assertThat(holdfast.tryEviction(namespace, "db-1").errors()).contains("HF4001");

        letGo(namespace, Instant.now().plusSeconds(3600));
        holdfast.tryEviction(namespace, "db-1").orThrow();
        assertThat(holdfast.metric("holdfast_admission_requests_total", exempted))
                .isEqualTo(before + 1);
    }

    private void letGo(String namespace, Instant until) {
        cluster.in(namespace)
                .kubectl(
                        "annotate",
                        "--overwrite",
                        "pod",
                        "db-1",
                        "holdfast.dev/may-go-until=" + until.truncatedTo(ChronoUnit.SECONDS),
                        "holdfast.dev/may-go-because=the disk fails")
                .orThrow();
    }

    @Test
    void aMemberCountsAsDownUntilItHasSettled() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH + ", disruption: {settle: 1h}");
        holdfast.startThreeMembers(namespace);
        for (String member : List.of("db-1", "db-2")) {
            readySinceYesterday(namespace, member);
        }

        assertThat(holdfast.tryEviction(namespace, "db-1").errors()).contains("HF4001", "db-0");

        readySinceYesterday(namespace, "db-0");
        holdfast.tryEviction(namespace, "db-1").orThrow();
    }

    private void readySinceYesterday(String namespace, String pod) {
        String since =
                Instant.now().minus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS).toString();
        cluster.client()
                .pods()
                .inNamespace(namespace)
                .withName(pod)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"lastTransitionTime\": \"%s\"}]}}"
                                .formatted(since));
    }

    @Test
    void theLastCopyOfDataThatGoesWithItsPodStays() {
        String namespace =
                holdfast.namespaceWithRole(
                        "replication: {factor: 3}, survive: [{lose: {zone: 1}}]");
        Namespaced in = cluster.in(namespace);
        for (String member : List.of("db-0", "db-1", "db-2")) {
            in.apply(
                    """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: %s, labels: {app: db}}
                    spec:
                      containers: [{name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}]
                      volumes: [{name: data, emptyDir: {}}]
                    """
                            .formatted(member));
        }
        in.awaitServing(3);
        holdfast.tryEviction(namespace, "db-0").orThrow();

        in.deletePod("db-1");
        in.deletePod("db-2");

        assertThat(holdfast.tryEviction(namespace, "db-0").errors()).contains("HF4009");
    }

    @Test
    void aDrainWaitsForANodeThatIsDeadButStillReady() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String dead = holdfast.startThreeMembers(namespace).getLast();
        silence(dead);

        assertThat(holdfast.tryEviction(namespace, "db-0").errors())
                .contains("HF4003: the data needs node " + dead + ", which may be down");
        assertThat(cluster.kubectl("get", "node", dead).output()).contains(" Ready ");

        cluster.healNode(dead);
        holdfast.tryEviction(namespace, "db-0").orThrow();
    }

    @Test
    void drainCheckDoesNotCountOnANodeThatIsDeadButStillReady() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        String dead = holdfast.startThreeMembers(namespace).getLast();
        silence(dead);

        assertThat(holdfast.run("drain-check", namespace + "/db-0").out())
                .contains("is unknown", "the data needs node " + dead);

        cluster.healNode(dead);
    }

    @Test
    void aParkedMemberStaysAwayUntilItIsWantedAgain() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        Namespaced in = cluster.in(namespace);
        holdfast.startThreeMembers(namespace);

        in.kubectl("annotate", "sts/db", "holdfast.dev/parked=1").orThrow();
        in.awaitPod("db-1", pod -> !pod.getSpec().getSchedulingGates().isEmpty(), "is held");
        CommandResult another =
                in.kubectl("annotate", "sts/db", "--overwrite", "holdfast.dev/parked=0-1");

        assertThat(another.errors()).contains("HF4001").contains("Already down: db-1");
        in.kubectl("annotate", "sts/db", "holdfast.dev/parked-").orThrow();
        in.awaitServing(3);
    }

    @Test
    void aSinglePodOnALocalDiskGoesOnceItsPauseIsAcceptedAndItsRefusalsAreCounted() {
        String namespace =
                holdfast.namespaceWithRole(
                        "replication: {factor: 1}, survive: [{lose: {node: 1}}]");
        cluster.addStorageClass(namespace);
        cluster.addVolume(
                LocalVolume.on(cluster.addNodes("a", 1).getFirst(), namespace, namespace, "1Gi"));
        cluster.createStatefulSet(
                holdfast.members(namespace, 1).claiming("data", namespace, "1Gi"));
        cluster.in(namespace).awaitServing(1);
        String policy = "database_namespace=\"" + namespace + "\"";

        String node = cluster.in(namespace).pod("db-0").getSpec().getNodeName();
        String refusal =
                cluster.kubectl("drain", node, "--pod-selector=app=db", "--timeout=2s").errors();
        assertThat(refusal)
                .contains(
                        "kubectl annotate --overwrite statefulset/db -n %s holdfast.dev/may-pause=true"
                                .formatted(namespace));
        holdfast.await(
                () -> holdfast.metric("holdfast_database_eviction_refused", policy) > 0,
                "the refusal is counted");

        cluster.in(namespace)
                .kubectl("annotate", "statefulset/db", "holdfast.dev/may-pause=true")
                .orThrow();

        holdfast.await(
                () -> holdfast.tryEviction(namespace, "db-0").exitCode() == 0,
                "the eviction is allowed");
        holdfast.await(
                () -> holdfast.metric("holdfast_database_risk_accepted", policy) > 0,
                "the risk is accepted");
    }

    private void silence(String dead) {
        cluster.labelNode(dead, "holdfast.dev/machine", "dead");
        // As if it had died 25 seconds ago.
        cluster.client()
                .leases()
                .inNamespace("kube-node-lease")
                .withName(dead)
                .edit(lease -> {
                    lease.getSpec()
                            .setRenewTime(ZonedDateTime.now(ZoneOffset.UTC).minusSeconds(25));
                    return lease;
                });
    }
}
