package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports in files: the examples for their authors, lint, dumps, and the time of a dump. */
final class DataReportsTest {
    private static final Path EXAMPLES = Path.of("../../manifests/examples/reports");
    private static final String UID = "0b7c6f1e-0000-4000-8000-00000000000";

    @TempDir private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static String example(String name) throws IOException {
        return Files.readString(EXAMPLES.resolve(name));
    }

    /** The members of the example for PostgreSQL. By its policy alone the answer is unknown. */
    private String cluster(String heartbeat) throws IOException {
        StringBuilder objects =
                new StringBuilder(
                        """
                        ---
                        {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: pay, namespace: db},
                         spec: {selector: {matchLabels: {app: pay}}, roles: [{replication: {factor: 3}, reports: Required}]}}
                        """);
        for (int i = 0; i < 3; i++) {
            objects.append(
                    """
                    ---
                    {apiVersion: v1, kind: Node, metadata: {name: n%1$d, labels: {topology.kubernetes.io/zone: z%1$d}},
                     status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '%3$s'}]}}
                    ---
                    {apiVersion: v1, kind: Pod, metadata: {name: pay-%1$d, namespace: db, uid: %2$s%1$d, labels: {app: pay}},
                     spec: {nodeName: n%1$d}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
                    """
                            .formatted(i, UID, heartbeat));
        }
        return file("cluster.yaml", objects.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres.yaml", "kafka.yaml", "cassandra.yaml"})
    void theExamplesHaveNoFinding(String name) {
        Run run = Run.of("lint", "--fail-on", "warning", EXAMPLES.resolve(name).toString());

        assertThat(run.out())
                .as(run.err())
                .isEqualTo("0 policies, 1 report, 0 errors, 0 warnings\n");
    }

    @Test
    void thePageForAuthorsShowsTheFilesAsTheyAre() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/write-a-report.md"));
        for (String name : List.of("postgres.yaml", "kafka.yaml", "cassandra.yaml", "galera.sh")) {
            assertThat(page).contains(example(name));
        }
    }

    @Test
    void theScriptWritesAValidReportOfWhatItSees() throws Exception {
        Path kubectl = folder.resolve("kubectl");
        Files.writeString(
                kubectl,
                """
                #!/bin/sh
                case "$*" in
                get*statefulset*) echo 4 ;;
                get*g-3*) ;;
                get*) echo "uid-$5" ;;
                exec*g-0*) printf 'wsrep_local_state_comment\\tSynced\\n' ;;
                exec*g-1*) printf 'wsrep_local_state_comment\\tDonor/Desynced\\n' ;;
                exec*) exit 1 ;;
                apply*) cat ;;
                esac
                """);
        Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwx------"));
        Path report = folder.resolve("report.yaml");
        ProcessBuilder script =
                new ProcessBuilder(EXAMPLES.resolve("galera.sh").toString(), "db", "g")
                        .redirectOutput(report.toFile());
        script.environment().merge("PATH", folder.toString(), (old, own) -> own + ":" + old);

        assertThat(script.start().waitFor()).isZero();
        assertThat(report)
                .content()
                .contains(
                        "{pod: g-0, uid: 'uid-g-0', current: true}",
                        "{pod: g-1, uid: 'uid-g-1', current: false}",
                        "{pod: g-2, uid: 'uid-g-2', current: false}",
                        "withoutPod: [g-3,]",
                        "quorum: 3");
        assertThat(Run.of("lint", "--fail-on", "warning", report.toString()).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "leader: true | laeder: true | HF6000 spec.members[0].laeder | 1",
                "T12:00:00Z | T25:00:00Z | HF6040 spec.observedAt | 1",
                "pay-1, pay-2] | pay-1, pay-9] | HF6040 spec.groups[0].members | 1",
                "write: 1 | write: 1, perRack: 1 | HF6040 spec.groups[0].perRack | 1",
                "write: 1 | write: 4 | HF7040 spec.groups[0] | 0",
                "write: 1 | write: 1, quorum: 1 | HF7040 spec.groups[0] | 0"
            })
    void lintNamesTheFieldOfAMistake(String right, String wrong, String finding, int exitCode)
            throws IOException {
        Run run = Run.of("lint", file("r.yaml", example("postgres.yaml").replace(right, wrong)));

        assertThat(run.out().replaceAll("\\s+", " ")).as(run.err()).contains("db/pay " + finding);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void lintWithAClusterFindsAStaleReportAndAnotherPod() throws IOException {
        String report = file("r.yaml", example("postgres.yaml").replace(UID + "2", "earlier"));
        Run run = Run.of("lint", report, cluster("2026-01-31T12:05:00Z"));

        assertThat(run.out().replaceAll("\\s+", " "))
                .contains("HF7041 spec.observedAt: report pay is stale", "HF7041 spec.members[2]")
                .contains(UID + "2, and the report another, so it is not current");
    }

    @Test
    void aWorkloadThatOnlyItsReportKnowsIsJudgedAsTheReportedDatabase() throws IOException {
        String withoutPolicy =
                Files.readString(Path.of(cluster("2026-01-31T12:00:30Z")))
                        .replaceFirst("(?s)^---.*?---", "---")
                        .replace(
                                "labels: {app: pay}}",
                                "ownerReferences: [{kind: StatefulSet, name: pay, controller: true}]}")
                        .replace(
                                "spec: {nodeName",
                                "spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: d}}], nodeName");
        Run run =
                Run.of(
                        "drain-check",
                        "n1",
                        "--state=" + file("pods.yaml", withoutPolicy),
                        "--state=" + EXAMPLES.resolve("postgres.yaml"));

        assertThat(run.out().replaceAll("\\s+", " "))
                .as(run.err())
                .contains("No policy covers db/pay-1, so it is treated as PostgreSQL.");
    }

    @ParameterizedTest
    @CsvSource({"12:01:00,0", "12:02:00,2", "11:55:00,0", "11:45:00,2"})
    void aReportDatesADumpOnlyWithinReachOfItsHeartbeats(String heartbeat, int exitCode)
            throws IOException {
        String cluster = cluster("2026-01-31T" + heartbeat + "Z");
        Run run =
                Run.of(
                        "survive",
                        "--fail-on",
                        "unknown",
                        cluster,
                        EXAMPLES.resolve("postgres.yaml").toString());

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    }

    @Test
    void aDumpKeepsItsReports() throws IOException {
        String report = EXAMPLES.resolve("postgres.yaml").toString();
        Run dump = Run.of("dump", cluster("2026-01-31T12:00:30Z"), report);

        assertThat(dump.out()).as(dump.err()).contains("is 53 MB behind");
        assertThat(
                        Run.of("survive", "--fail-on", "unknown", file("dump.yaml", dump.out()))
                                .exitCode())
                .isEqualTo(ExitCode.OK);
    }
}
