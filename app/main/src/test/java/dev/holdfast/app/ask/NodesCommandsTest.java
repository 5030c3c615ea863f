package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Main;
import dev.holdfast.app.Run;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code drain-check} of several nodes or of all, and {@code waves}. */
final class NodesCommandsTest {
    private static final String MAJORITY = "annotations: {holdfast.dev/data: majority}";
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final PlannedCluster cluster;

    NodesCommandsTest(@TempDir Path folder) {
        cluster = new PlannedCluster(folder).nodes("a1", "a2", "b1", "c1");
        cluster.statefulSet("one", "app: one", MAJORITY, "a1", "b1", "c1");
        cluster.statefulSet("two", "app: two", MAJORITY, "a2", "b1", "c1");
    }

    private Run ask(String line) {
        String[] words = line.split(" ", -1);
        return cluster.ask(words[0], Arrays.copyOfRange(words, 1, words.length));
    }

    private JsonNode json(String line) {
        return new JsonMapper().readTree(ask(line + " -o json").out());
    }

    @Test
    void nodesThatMayEachGoAloneNeedNotGoTogether() {
        assertThat(said(ask("drain-check"))).startsWith("0 4 of 4 nodes may be drained, each on");
        assertThat(said(ask("drain-check a1 a2"))).startsWith("0 a1, a2 may be drained together.");
        assertThat(said(ask("drain-check a1 b1")))
                .startsWith("1 a1, b1 must not be drained together:")
                .contains("HF4001");
    }

    @Test
    void aSelectorAndKubectlsNamesAskWhatNamesAsk() {
        Run named = ask("drain-check a1 a2");

        assertThat(ask("drain-check -l " + ZONE + "=a")).isEqualTo(named);
        assertThat(ask("drain-check node/a2 node/a1")).isEqualTo(named);
        assertThat(ask("drain-check a1 a1")).isEqualTo(ask("drain-check a1"));
    }

    @Test
    void theOnlyCopyOnANodeMayRestartAndMustNotBeReplaced() {
        cluster.statefulSet("lone", "app: lone", MAJORITY, "a2");

        assertThat(said(ask("drain-check a2 --replace"))).startsWith("1 a2 must not be replaced:");
        assertThat(said(ask("drain-check a1 --replace"))).startsWith("0 a1 may be replaced.");
        assertThat(said(ask("drain-check --replace")))
                .startsWith(
                        "1 1 of 4 nodes must not be replaced now. NODE ZONE REPLACE? WHY a2 a NO");
        assertThat(json("waves --replace").at("/blocked/0/node").asString()).isEqualTo("a2");
    }

    @Test
    void theTableHasTheWorstFirstAndEndsWithItsAnswer() {
        cluster.nodes("d1", "d2").statefulSet("odd", "app: odd", "", "d2", "d1", "c1");
        assertThat(ask("drain-check").exitCode()).isEqualTo(2);

        cluster.nodes("e1", "f1").statefulSet("tight", "app: tight", MAJORITY, "e1", "e1", "f1");
        JsonNode table = json("drain-check");

        assertThat(ask("drain-check").exitCode()).isEqualTo(1);
        assertThat(table.get("nodes").valueStream().map(row -> row.get("node").asString()))
                .containsExactly("e1", "c1", "d1", "d2", "a1", "a2", "b1", "f1");
        assertThat(table.get("total"))
                .hasToString("{\"nodes\":8,\"allowed\":4,\"refused\":1,\"unknown\":3}");
        assertThat(table.has("allowed")).isFalse();
    }

    @Test
    void theTableFitsEightyColumnsWithTheNamesOfACloud() {
        String name = "ip-10-120-133-245.eu-central-1.compute.internal";
        cluster.node(name, ZONE + ": eu-central-1a", "");
        cluster.statefulSet("tight", "app: tight", MAJORITY, name, name, "c1");

        assertThat(ask("drain-check").out().lines())
                .allMatch(line -> line.length() <= 80)
                .contains("  " + name + "   eu-central-1a   NO")
                .anyMatch(line -> line.startsWith("    db/tight"));
    }

    @Test
    void wavesTakeAZoneTogetherUnlessMaxForbidsIt() {
        assertThat(said(ask("waves"))).startsWith("0 4 nodes may be drained in 3 waves.");
        assertThat(said(ask("waves --max 1"))).startsWith("0 4 nodes may be drained in 4 waves.");
        assertThat(json("waves -l " + ZONE + "=a").at("/waves/0/nodes"))
                .hasToString("[\"a1\",\"a2\"]");
    }

    @Test
    void waitingMayHelpWhileCephSaysThatAnOsdIsDown() {
        String state = "src/test/resources/field/incidents/ceph-says-an-osd-is-down/cluster.yaml";
        StringWriter out = new StringWriter();

        Main.commandLine()
                .setOut(new PrintWriter(out))
                .execute("waves", "--state", state, "-o", "json");

        assertThat(new JsonMapper().readTree(out.toString()).required("blocked"))
                .hasSize(3)
                .allMatch(node -> node.required("temporary").asBoolean());
    }

    @Test
    void withoutTheRequiredEvidenceNoNodeHasAWave() {
        assertThat(ask("waves --require reported").exitCode()).isEqualTo(2);
        assertThat(json("waves --require reported").required("waves")).isEmpty();
        assertThat(ask("drain-check --require reported").exitCode()).isEqualTo(2);
        assertThat(ask("drain-check a1 a2 --require reported").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    drain-check a11                      | 65 | no node a11; did you mean a1?
                    drain-check a1 b11                   | 65 | no node b11; did you mean b1?
                    drain-check -l zone=a                | 65 | did you mean the label topology.
                    drain-check -l a=b=c                 | 64 | the selector 'a=b=c' cannot be read
                    drain-check a1 -l pool               | 64 | not both
                    drain-check a1 state.yaml            | 64 | for a file, write --state state.yaml
                    drain-check db/one-0 state.yaml      | 64 | for a file, write --state state.yaml
                    drain-check a1 -                     | 64 | for a file, write --state -
                    drain-check a1 src                   | 64 | for a file, write --state src
                    drain-check a1 src/main              | 64 | for a file, write --state src/main
                    drain-check ../../manifests             | 64 | for a file, write --state ../../manifests
                    drain-check db/one-0 db/one-1        | 64 | ask about each pod on its own
                    drain-check one-0 one-1 -n db        | 64 | for nodes, leave out -n
                    drain-check -n db                    | 64 | for nodes, leave out -n
                    drain-check db/one-0 --replace       | 64 | --replace is about nodes
                    drain-check --storage-node a1        | 64 | --storage-node is about one pod
                    drain-check --watch                  | 64 | --watch is for a running cluster
                    waves b11                            | 65 | no node b11; did you mean b1?
                    waves -l pool                        | 65 | none has the label pool
                    waves --max 0                        | 64 | --max must be 1 or more
                    waves cluster.yaml                   | 64 | for a file, write --state cluster.yaml
                    waves -n db                          | 64 | leave out -n
                    waves --ask                          | 64 | --ask needs a running cluster
                    """)
    void aMistakeEndsWithOneMessage(String line, int exitCode, String message) {
        Run run = ask(line);

        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).hasLineCount(1).contains(message);
    }
}
