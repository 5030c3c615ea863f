package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Clusters that operators and storage systems made, and what is true of them. */
final class RecordedClustersTest {
    private static final String CLUSTERS = "src/test/resources/clusters/";

    @TempDir private Path folder;

    /** Runs a command whose files stand in a cluster's folder; their names tell what they are. */
    private static Run run(String cluster, String command) {
        List<String> words = new ArrayList<>();
        for (String word : command.split(" ", -1)) {
            if (!word.startsWith("/") && (word.endsWith(".json") || word.endsWith(".yaml"))) {
                words.add(
                        word.startsWith("policy") || word.contains("-policy")
                                ? "--policy"
                                : "--state");
                words.add(CLUSTERS + cluster + "/" + word);
            } else {
                words.add(word);
            }
        }
        return Run.of(words.toArray(String[]::new));
    }

    private static JsonNode json(String cluster, String command) {
        return new JsonMapper().readTree(run(cluster, command + " -o json").out());
    }

    @ParameterizedTest
    @CsvSource({
        "any-three-brokers, why minimal/minimal-pool-a-1 state.json policy.yaml, b1 b2 b3 c1 c2 c3",
        "any-three-brokers, why minimal/minimal-pool-a-1 state.json policy-by-all.yaml, b1 b2 b3 c1"
                + " c2 c3",
        "any-three-brokers, why minimal/minimal-pool-a-2 state-two-placed.json policy.yaml, c1 c2"
                + " c3",
        "any-three-brokers, why cass/demo-dc1-r3-sts-0 cassandra-state.json cassandra-policy.yaml,"
                + " c1 c2 c3",
        "enforce-own-node, why ch/chi-logs-main-1-0-0 clickhouse-restart.json policy.yaml, c1",
    })
    void aMemberMayRunThere(String cluster, String command, String nodes) {
        assertThat(json(cluster, command).get("nodes").valueStream())
                .filteredOn(node -> node.get("allowed").booleanValue())
                .extracting(node -> node.get("name").stringValue())
                .containsExactly(nodes.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "enforce-own-node, ch/chi-logs-main-1-0-0 clickhouse.json policy.yaml, 0",
        "no-nodes-in-dump, zps/minio-0 minio-pod.json minio-policy.yaml, 2",
        "no-nodes-in-dump, zps/minio-0 minio-pod.json nodes.json minio-policy.yaml, 1",
        "no-nodes-in-dump, default/indexer-es-master-node-0 pods.json policy.yaml, 2",
    })
    void drainCheckEndsWith(String cluster, String arguments, int exitCode) {
        assertThat(run(cluster, "drain-check " + arguments).exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({
        "portworx-in-tree, in-tree.json portworx-volumes.json portworx-nodes.json policy.yaml, hold"
                + " fail",
        "portworx-in-tree, csi.json portworx-volumes.json portworx-nodes.json policy.yaml, hold"
                + " fail",
        "unknown-copies, core.yaml pv.yaml pvc.yaml longhorn.yaml policy.yaml, hold hold",
        "unknown-copies, core.yaml pv.yaml pvc.yaml policy.yaml, unknown unknown",
        "missing-claims, core.yaml pv.yaml pvc.yaml longhorn.yaml policy.yaml, fail",
        "missing-claims, core.yaml policy.yaml, unknown",
        "missing-claims, core.yaml pv.yaml pvc.yaml longhorn.yaml policy-typo.yaml, unknown",
    })
    void theGoalsComeTo(String cluster, String files, String results) {
        assertThat(json(cluster, "survive " + files).get("roles").get(0).get("goals").valueStream())
                .extracting(goal -> goal.get("result").stringValue())
                .containsExactly(results.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "any-three-brokers, cassandra-state.json, Cassandra (cass-operator), fail fail",
        "any-three-brokers, state.json, Redpanda, fail fail",
        "enforce-own-node, clickhouse.json, ClickHouse (Altinity), fail hold",
        "no-nodes-in-dump, pods.json nodes.json, Elasticsearch (ECK), fail fail",
    })
    void withoutAPolicyAPresetJudges(String cluster, String files, String database, String results)
            throws IOException {
        JsonNode role = json(cluster, "survive " + files).get("roles").get(0);
        Path printed =
                Files.writeString(
                        folder.resolve("policies.yaml"), run(cluster, "init " + files).out());

        assertThat(role.get("preset").stringValue()).isEqualTo(database);
        assertThat(role.get("goals").valueStream())
                .extracting(goal -> goal.get("result").stringValue())
                .containsExactly(results.split(" ", -1));
        Run lint = run(cluster, "lint " + files + " --policy " + printed);
        assertThat(lint.exitCode()).as(lint.out() + lint.err()).isZero();
    }

    @Test
    void aChartOfElasticsearchNeedsNoPolicy() {
        Run run = run("useless-node", "survive es2.json");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("Elasticsearch (Bitnami)", "NO");
    }

    @Test
    void nobodyIsToldToAddANodeThatNoMemberUses() {
        JsonNode advice =
                json("useless-node", "survive es2.json policy.yaml")
                        .get("roles")
                        .get(0)
                        .get("advice");

        assertThat(advice).hasSize(1);
        assertThat(advice.get(0).get("suggestions")).isNotEmpty();
        assertThat(advice.toString()).doesNotContain("AddNode");
    }

    @Test
    void aMisspeltClaimIsAWarning() {
        assertThat(run("missing-claims", "lint core.yaml pv.yaml pvc.yaml policy-typo.yaml").out())
                .contains("HF7010");
    }
}
