package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A database is no better than those that it needs, and a yes no better than its evidence. */
final class NeededDatabasesTest {
    private static final String MAJORITY = "annotations: {holdfast.dev/data: majority}";
    private static final String KEEPER = "app: keeper, release: r";

    private final PlannedCluster cluster;
    private final Path preset;

    NeededDatabasesTest(@TempDir Path folder) throws IOException {
        preset =
                Files.writeString(
                        folder.resolve("preset.yaml"),
                        """
                        name: queue
                        database: Queue
                        each: [queue]
                        needs: [{what: Keeper, like: keeper, same: [release]}]
                        roles:
                        - read: [{assumed: A majority serves., from: [{label: queue, is: '.*', says: a majority serves}]}]
                          role: {name: all, replication: {factor: <members>}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]}
                        """);
        cluster = new PlannedCluster(folder).nodes("a1", "a2", "a3", "b1", "b2", "c1", "c2");
        cluster.statefulSet("q", "queue: q, release: r", "", "a1", "b1", "c1");
    }

    private String ask(String command, String arguments) {
        return said(cluster.ask(command, (arguments + " --preset " + preset).split(" ", -1)));
    }

    private JsonNode queue() {
        String json = cluster.ask("survive", "-o", "json", "--preset", preset.toString()).out();
        return new JsonMapper()
                .readTree(json)
                .get("roles")
                .valueStream()
                .filter(role -> role.get("policy").asString().equals("db/queue-q"))
                .findFirst()
                .orElseThrow();
    }

    private void keeperPolicy(String spec) {
        cluster.add(
                "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: keeper, namespace: db}, spec: {selector: {matchLabels: {app: keeper}}, %s}}"
                        .formatted(spec));
    }

    @Test
    void theNoOfANeededDatabaseCountsForTheSameFailureOnly() {
        cluster.statefulSet("keeper", KEEPER, MAJORITY, "a2", "a3", "b2");

        JsonNode queue = queue();
        assertThat(queue.at("/goals/0/result").asString()).isEqualTo("fail");
        assertThat(queue.at("/goals/0/because").asString())
                .startsWith("it needs Keeper db/keeper: without zone a,");
        assertThat(queue.at("/goals/1/result").asString()).isEqualTo("hold");
        assertThat(queue.at("/needs/0/policy").asString()).isEqualTo("db/keeper");
        assertThat(ask("advise", "-o table"))
                .contains("it needs Keeper")
                .doesNotContain("tolerates all failures");
    }

    @Test
    void aDatabaseThatOnlyMayBeNeededGivesUnknown() {
        cluster.statefulSet("keeper", "app: keeper", MAJORITY, "a2", "a3", "b2");

        assertThat(queue().at("/goals/0/result").asString()).isEqualTo("unknown");
        assertThat(ask("plan", "db/q --lose zone=a"))
                .startsWith("2 ")
                .contains("it may need Keeper");
    }

    @Test
    void aPolicyWithoutAGoalForTheFailureIsAskedForIt() {
        cluster.statefulSet("keeper", KEEPER, "", "a2", "a3", "b2");
        keeperPolicy("roles: [{replication: {factor: 3}, survive: [{lose: {node: 1}}]}]");

        assertThat(queue().at("/goals/0/result").asString()).isEqualTo("fail");
    }

    @Test
    void aPolicyThatLetsANeededDatabaseStopGivesNoYes() {
        cluster.statefulSet("keeper", KEEPER, "", "a2", "a3", "b2");
        keeperPolicy(
                "roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}, keep: [Data]}]}]");

        assertThat(queue().at("/goals/0/result").asString()).isEqualTo("fail");
        assertThat(ask("plan", "db/q --lose zone=a")).startsWith("1 ");
    }

    @Test
    void aNeededDatabaseThatMustRestartMakesTheGoalOneAfterFailover() {
        cluster.add(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: k, namespace: db}, spec: {volumeName: k}, status: {phase: Bound}}");
        cluster.add(
                """
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: k}, spec: {csi: {driver: pd.csi.storage.gke.io, volumeHandle: k},
                 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
                """);
        cluster.add(
                """
                {apiVersion: v1, kind: Pod,
                 metadata: {name: keeper-0, namespace: db, labels: {app: keeper, release: r}, ownerReferences: [{kind: StatefulSet, name: keeper, controller: true}]},
                 spec: {nodeName: a2, volumes: [{name: data, persistentVolumeClaim: {claimName: k}}]},
                 status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
                """);

        JsonNode node = queue().at("/goals/1");
        assertThat(node.get("result").asString()).isEqualTo("hold");
        assertThat(node.get("after").asString()).isEqualTo("Failover");
        assertThat(ask("plan", "db/q")).contains("any 1 node, after failover");
        assertThat(ask("survive", "--require declared -o junit"))
                .contains("unknown: a yes would rest");
        assertThat(ask("drain-check", "db/q-0 --verbose"))
                .startsWith("0 ")
                .contains("Evidence: none.");
        assertThat(ask("drain-check", "db/q-0 --require declared")).startsWith("2 ");
    }

    @Test
    void noEvictionIsAllowedWhileANeededDatabaseIsDown() {
        cluster.statefulSet("keeper", KEEPER, MAJORITY, "a2", "d1", "d2");
        for (String node : List.of("d1", "d2")) {
            cluster.add(
                    "{apiVersion: v1, kind: Node, metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: d}}, status: {conditions: [{type: Ready, status: Unknown}]}}"
                            .formatted(node));
        }

        assertThat(ask("drain-check", "db/q-0")).startsWith("2 ").contains("it needs Keeper");
        assertThat(ask("drain-check", "a1")).startsWith("2 ").contains("it needs Keeper");
        assertThat(ask("plan", "--drain a1 -o json")).doesNotContain("\"evictions\" : \"yes\"");
    }

    @Test
    void aNeededDatabaseThatWasNotFoundIsAnAssumption() {
        assertThat(queue().get("evidence").asString()).isEqualTo("assumed");
        assertThat(queue().at("/notes/0").asString()).contains("Keeper, which was not found");
        assertThat(ask("drain-check", "a1")).startsWith("0 ").contains("which was not found");
        assertThat(ask("drain-check", "a1 --require declared")).startsWith("2 ");
        assertThat(ask("plan", "db/q --lose zone=a")).startsWith("0 ");
        assertThat(ask("plan", "db/q --lose zone=a --require declared")).startsWith("2 ");
    }

    @Test
    void aNeededDatabaseThatThePolicyFileLeavesOutIsUnknown(@TempDir Path folder)
            throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        """
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {name: q, namespace: db}
                        spec:
                          selector: {matchLabels: {queue: q}}
                          roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
                        """);
        String policy = " --policy " + file;
        assertThat(ask("drain-check", "a1" + policy)).startsWith("0 ");

        cluster.statefulSet("keeper", KEEPER, "", "a2", "a3", "b2");

        assertThat(ask("survive", "-o junit" + policy))
                .contains("unknown: it needs Keeper db/keeper: no policy says")
                .doesNotContain("was not found");
        assertThat(ask("drain-check", "a1" + policy))
                .startsWith("2 ")
                .contains("it needs Keeper db/keeper: no policy covers it");
        assertThat(ask("drain-check", "db/q-0" + policy)).startsWith("2 ");
        assertThat(ask("plan", "db/q --lose zone=a" + policy)).startsWith("2 ");
    }

    @Test
    void declaredEvidenceAllTheWayIsEnough() {
        cluster.statefulSet("keeper", KEEPER, MAJORITY, "a2", "b2", "c2");

        assertThat(ask("survive", "--require declared --fail-on unknown")).startsWith("0 ");
        assertThat(ask("drain-check", "a1 --require declared"))
                .startsWith("0 ")
                .contains("Evidence: declared.");
    }
}
