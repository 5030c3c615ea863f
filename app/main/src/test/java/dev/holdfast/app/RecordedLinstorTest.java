package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.MockLinstor;
import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answers of a real LINSTOR controller in {@code field/linstor}, served over HTTP, and with
 * connections taken down. The right answers are model-labelled, from DRBD's calc_quorum.
 */
final class RecordedLinstorTest {
    private static final Path STATES = Path.of("src/test/resources/field/linstor");

    @TempDir private Path folder;

    static List<Path> states() throws IOException {
        try (Stream<Path> all = Files.list(STATES)) {
            return Effort.cases(all.filter(Files::isDirectory).sorted().toList());
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void aServerGivesTheAnswerOfItsRecording(Path state) throws IOException {
        try (MockLinstor linstor = new MockLinstor(List.of())) {
            linstor.replay(state);

            Run asked =
                    Run.of(
                            "drain-check",
                            "--state=" + state.resolve("cluster.yaml"),
                            "--storage=linstor=" + linstor.url());

            assertThat(asked.out())
                    .as(asked.err())
                    .isNotEmpty()
                    .isEqualTo(Run.of("drain-check", "--state=" + state).out());
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the tie-breaker does not reach the standby | two-and-tie-breaker | n2-n3 | | | no
                    the standbys reach only the writer | three | n2-n3 | | | no
                    one of three copies syncs | three | | n3 | | restart
                    the copy that syncs does not reach the standby | three | n2-n3 | n3 | | no
                    two of three copies sync | three | | n2 n3 | | no
                    only the votes would be left | two-and-tie-breaker | | n2 | | no
                    the user has switched the quorum on | two-alone | | | majority | no
                    the user has switched the quorum off | client-no-tie-breaker | | | off | restart
                    the quorum is all copies | three | | | all | no
                    the quorum is a number | three | | | 2 | restart
                    """)
    void theLossOfANodeIsSurvivedOnlyWithAQuorumAndTheData(
            String name, String state, String cut, String syncing, String quorum, String survived)
            throws IOException {
        Path recorded = STATES.resolve(state);
        ObjectNode answer =
                (ObjectNode) JsonMapper.shared().readTree(recorded.resolve("resources.json"));
        for (JsonNode resource : answer.path("answer")) {
            String node = resource.path("node_name").asString();
            if (cut != null && cut.startsWith(node)) {
                resource.withObject("/layer_object/drbd/connections/" + cut.substring(3))
                        .put("connected", false)
                        .put("message", "Connecting");
            }
            if (syncing != null && syncing.contains(node)) {
                resource.withObject("/volumes/0/state").put("disk_state", "SyncTarget(20.00%)");
            }
        }
        Files.writeString(folder.resolve("resources.json"), answer.toString());
        String volume = answer.at("/answer/0/name").asString();
        answer.put("request", "definitions")
                .putArray("answer")
                .addObject()
                .put("name", volume)
                .putObject("props")
                .put("DrbdOptions/Resource/quorum", quorum);
        Files.writeString(folder.resolve("definitions.json"), answer.toString());
        copyTheRestOf(recorded);

        assertThat(FieldCase.survived(Run.of("survive", "-o=json", "--state=" + folder), "node"))
                .isEqualTo(survived);
    }

    @ParameterizedTest
    @CsvSource({
        "three-one-dead, n2, true",
        "copy-node-dead, n2, true",
        "outdated, n2, true",
        "tie-breaker-node-dead, n3, true",
        "three, n1, true",
        "resync, n1, false",
        "initial-sync, n1, false",
        "split-in-use, n2, false",
        "storage-only-twice, n2, false"
    })
    void aNodeMayBeReplacedIfAnotherCopyHasAllItsWrites(
            String state, String node, boolean allowed) {
        Run run =
                Run.of(
                        "drain-check",
                        node,
                        "--replace",
                        "--state=" + STATES.resolve(state),
                        "--state=src/test/resources/linstor-without-snapshots.yaml");

        assertThat(run.exitCode()).as(run.out()).isIn(allowed ? List.of(0) : List.of(1, 2));
    }

    @Test
    void aCopyOfUnknownStateIsNotCalledCurrent() {
        assertThat(
                        Run.of("why", "db/shop-0", "--state=" + STATES.resolve("split-idle"))
                                .out()
                                .replaceAll("\\s+", " "))
                .contains("a copy is there that may be current")
                .doesNotContain("a current copy");
    }

    @ParameterizedTest
    @CsvSource({"UpToDate, Unknown", "Outdated, Stale"})
    void aStandbyThatHasSplitOffMayBeDrainedButNotDestroyed(String disk, String state)
            throws IOException {
        Path recorded = STATES.resolve("three");
        JsonNode answer = JsonMapper.shared().readTree(recorded.resolve("resources.json"));
        JsonNode standby = answer.at("/answer/2");
        standby.withObject("/volumes/0/state").put("disk_state", disk);
        for (JsonNode link :
                standby.withObject("/layer_object/drbd")
                        .put("promotion_score", 0)
                        .path("connections")) {
            ((ObjectNode) link).put("connected", false).put("message", "StandAlone");
        }
        Files.writeString(folder.resolve("resources.json"), answer.toString());
        copyTheRestOf(recorded);

        assertThat(Run.of("why", "db/shop-0", "--state=" + folder).out())
                .contains("n1 Current, n2 Current, n3 " + state);
        assertThat(Run.of("drain-check", "n3", "--state=" + folder).exitCode()).isZero();
        assertThat(Run.of("drain-check", "n3", "--replace", "--state=" + folder).exitCode())
                .isEqualTo(1);
    }

    private void copyTheRestOf(Path recorded) throws IOException {
        for (String file : List.of("cluster.yaml", "nodes.json")) {
            Files.copy(recorded.resolve(file), folder.resolve(file));
        }
    }
}
