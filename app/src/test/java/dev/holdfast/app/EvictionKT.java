package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Drains and parked members, with Holdfast as it is installed. */
@ControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EvictionKT extends GuardedCluster {
    EvictionKT(Cluster cluster, @TempDir Path folder) {
        super(cluster, folder);
    }

    private CompletableFuture<CommandResult> drain(String... nodes) {
        List<String> command =
                new ArrayList<>(
                        List.of("drain", "--force", "--delete-emptydir-data", "--timeout=240s"));
        command.addAll(List.of(nodes));
        return CompletableFuture.supplyAsync(() -> cluster.kubectl(command.toArray(String[]::new)));
    }

    private static void assertEnds(CompletableFuture<CommandResult> drain) {
        CommandResult result = drain.join();
        assertThat(result.exitCode()).as(result.errors()).isZero();
    }

    @Test
    void drainsOfNodesInThreeZonesAtOnceTakeOneMemberAfterTheOther() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        var set = cluster.createStatefulSet(members(namespace, "db", 3));
        var placement = cluster.awaitPlacement(set);
        awaitReady(namespace, 3);

        try (Outages outages = new Outages(namespace, zones(placement))) {
            var drains = placement.values().stream().map(this::drain).toList();

            drains.forEach(EvictionKT::assertEnds);
            assertThat(outages.seen).isEmpty();
        }
    }

    @Test
    void aZoneIsDrainedAndTheNextOneWaitsForIt() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        List<String> nodes = nodesOfThreeMembers(namespace);
        String zone = "topology.kubernetes.io/zone=" + nodes.getFirst().charAt(0);

        assertEnds(drain("-l", zone));
        CommandResult early = drain(nodes.get(1), "--timeout=2s").join();

        assertThat(early.exitCode()).isNotZero();
        assertThat(early.errors())
                .contains("HF4001: " + namespace + "/db (db) would lose Reads and Writes")
                .contains("Already down: db-0");
        for (String object : List.of("pod/db-1", "dpp/db")) {
            cluster.await(
                    () ->
                            cluster.kubectl("describe", "-n", namespace, object)
                                    .output()
                                    .contains("evict pod db-1. HF4001"),
                    "an event of " + object + " tells of the refusal");
        }
        var next = drain(nodes.get(1));
        cluster.kubectl("uncordon", "-l", zone).orThrow();
        assertEnds(next);
        awaitReady(namespace, 3);
    }

    @Test
    void aDrainThatADisruptionBudgetStopsHoldsUpNoOtherMember() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        List<String> nodes = nodesOfThreeMembers(namespace);
        cluster.kubectl(
                        "create",
                        "pdb",
                        "tight",
                        "-n",
                        namespace,
                        "--selector=statefulset.kubernetes.io/pod-name=db-0",
                        "--max-unavailable=0")
                .orThrow();

        CommandResult stopped = drain(nodes.getFirst(), "--timeout=2s").join();

        assertThat(stopped.errors()).contains("HF4007: PodDisruptionBudget tight allows no");
        assertEnds(drain(nodes.get(1)));
    }

    private CommandResult annotate(String namespace, String... annotation) {
        List<String> command =
                new ArrayList<>(List.of("annotate", "statefulset", "db", "-n", namespace));
        command.addAll(List.of(annotation));
        return cluster.kubectl(command.toArray(String[]::new));
    }

    @Test
    void aParkedMemberStaysAwayUntilItIsWantedAgain() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        cluster.createStatefulSet(members(namespace, "db", 3).parallel());
        awaitReady(namespace, 3);

        annotate(namespace, "holdfast.dev/parked=1").orThrow();
        cluster.await(
                () ->
                        cluster.kubectl("get", "pod", "db-1", "-n", namespace)
                                .output()
                                .contains("SchedulingGated"),
                "db-1 is held");
        CommandResult another = annotate(namespace, "--overwrite", "holdfast.dev/parked=0-1");

        assertThat(another.errors()).contains("HF4001").contains("Already down: db-1");
        annotate(namespace, "holdfast.dev/parked-").orThrow();
        awaitReady(namespace, 3);
    }

    @Test
    void drainsOfTwoNodesAtOnceLeaveOneOfThemThatHasTheCopies() throws IOException {
        String namespace = namespaceWithPolicy(ONE_EACH);
        List<String> nodes = firstOfZones.subList(0, 2);
        List<String> claims = List.of("data-db-0", "data-db-1", "data-db-2");
        Path file = folder.resolve("copies.yaml");
        Files.writeString(file, Longhorn.serving(nodes, namespace, claims));
        cluster.await(
                () -> cluster.kubectl("apply", "-f", file.toString()).exitCode() == 0,
                "the pods have a service account");
        cluster.createStatefulSet(members(namespace, "db", 3).claiming("data", "longhorn", "1Gi"));
        awaitReady(namespace, 3);

        var drains = nodes.stream().map(node -> drain(node, "--timeout=20s")).toList();

        assertThat(drains).extracting(drain -> drain.join().exitCode()).containsOnlyOnce(0, 1);
        assertThat(drains.stream().map(drain -> drain.join().errors()).toList().toString())
                .contains("HF4001: " + namespace + "/db (db) would lose Reads and Writes");
        // None of these pods is made anew, so the other one was there all the time.
        assertThat(cluster.client().pods().inNamespace("longhorn-system").list().getItems())
                .hasSize(1);
    }

    @Test
    void whileAllOfHoldfastIsDeadADrainStopsAndOneThatDeletesGoesOn() {
        String namespace = namespaceWithPolicy(ONE_EACH);
        List<String> nodes = nodesOfThreeMembers(namespace);
        holdfast.forEach(LocalPod::kill);
        try {
            CommandResult drain = drain(nodes.getFirst()).join();

            assertThat(drain.exitCode()).isNotZero();
            assertThat(drain.errors())
                    .contains("failed calling webhook \"evictions.holdfast.dev\"");
            asOperator(namespace, "delete", "pod/db-1", "--dry-run=server").orThrow();
            assertEnds(drain(nodes.getFirst(), "--disable-eviction"));
        } finally {
            holdfast.forEach(LocalPod::start);
        }
    }
}
