package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MainTest {
    @TempDir private Path folder;

    @Test
    void helpListsTheCommandsInGroups() {
        Run run = Run.of("--help");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .containsSubsequence(
                        "Check",
                        "  survive ",
                        "  drain-check ",
                        "Act",
                        "  drain ",
                        "Install",
                        "  serve ",
                        "Other");
        assertThat(run.out().lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void helpListsACommandsOwnOptionsFirst() {
        assertThat(Run.of("survive", "--help").out())
                .containsSubsequence(
                        "Options:",
                        "--advice",
                        "Which cluster:",
                        "--namespace",
                        "Output:",
                        "--verbose");
    }

    @Test
    void aWrongCommandLineIs64WithItsReason() {
        for (String[] arguments :
                new String[][] {{}, {"sevre"}, {"serve", "--prt", "1"}, {"serve", "--host"}}) {
            Run run = Run.of(arguments);
            assertThat(run.exitCode()).as(String.join(" ", arguments)).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).isNotBlank();
            assertThat(run.out()).isEmpty();
        }
    }

    @Test
    void aWrongConfigurationIs65WithTheKey() throws IOException {
        Path file = Files.writeString(folder.resolve("c.yaml"), "prbes: {}\n");
        Run run = Run.of("serve", "--config", file.toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("prbes: unknown field; did you mean probes?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "serve --probes-port %s",
                "serve --config %s",
                "explain %s",
                "survive --state %s",
                "survive --kubeconfig %s",
                "scheduler-config --ca-file c --url %s"
            })
    void anErrorEscapesTheArgumentThatItQuotes(String command) {
        Run run = Run.of(command.formatted("a\033[2J\nb").split(" "));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("a\\u001B[2J\\nb").doesNotContain("\033");
    }

    @Test
    void eachMistakeOfAConfigurationHasALine() throws IOException {
        Path file = Files.writeString(folder.resolve("c.yaml"), "{prbes: 1, drian: 1}");

        assertThat(Run.of("serve", "--config", file.toString()).err().lines())
                .containsExactly(
                        "holdfast: " + file + ":",
                        "  prbes: unknown field; did you mean probes?",
                        "  drian: unknown field; did you mean drain?");
    }

    @Test
    void aStateThatCannotBeReadIs65WithTheFile() throws IOException {
        Path broken = Files.writeString(folder.resolve("broken.yaml"), "kind: [");
        for (Path state : new Path[] {broken, folder.resolve("absent.yaml")}) {
            Run run =
                    Run.of(
                            "serve",
                            "--state",
                            state.toString(),
                            "--probes-port",
                            "0",
                            "--extender-port",
                            "0");
            assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
            assertThat(run.err()).contains(state.getFileName().toString());
        }
    }

    @Test
    void crdPrintsTheDefinitionOfReportsOnRequest() throws IOException {
        Run run = Run.of("crd", "--reports");

        assertThat(run.out()).contains("kind: DataReport\n");
        assertThat(Files.readString(Path.of("../../manifests/crd/datareports.holdfast.dev.yaml")))
                .endsWith(run.out());
    }

    @Test
    void crdPrintsTheCommittedDefinition() throws IOException {
        Run run = Run.of("crd");

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        String committed =
                Files.readString(
                        Path.of("../../manifests/crd/dataplacementpolicies.holdfast.dev.yaml"));
        assertThat(committed)
                .isEqualTo(committed.lines().findFirst().orElseThrow() + "\n" + run.out());
    }
}
