package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user meets who gives the commands a dump and a file of their own. */
final class OwnFilesTest {
    private static final String DEMO = "src/test/resources/two-pending/cluster";

    @TempDir private Path folder;

    @Test
    void theManifestsOwnMistakeComesBeforeTheTroublesOfOtherDatabases() throws IOException {
        Path policy =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        """
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {name: typo, namespace: db}
                        spec:
                          selector: {matchLabels: {app: pya}}
                          roles: [{replication: {factor: 3}}]
                        """);

        String answer =
                Run.of("plan", "-f", policy.toString(), "--state", DEMO)
                        .fromVerdict()
                        .replaceAll("\\s+", " ");

        assertThat(answer.substring(0, answer.indexOf("To do:")))
                .containsPattern("^[^.]*db/typo selects no pod");
        assertThat(answer).contains("To do: correct its selector");
    }

    @ParameterizedTest
    @ValueSource(strings = {"advise", "init", "lint"})
    void aNamespaceChoosesFromADump(String command) {
        Run all = Run.of(command, "-A", "--state", DEMO);
        Run one = Run.of(command, "-n", "db", "--state", DEMO);

        assertThat(all.exitCode()).as(all.err()).isLessThan(3);
        assertThat(one.exitCode()).as(one.err()).isLessThan(3);
        assertThat(one.out()).doesNotContain("cassandra/");
        assertThat(Run.of(command, "-n", "nope", "--state", DEMO).exitCode()).isEqualTo(65);
    }

    @Test
    void aFileThatOnlyStandsForManifestsIsToldHowToRenderThem() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("ks.yaml"),
                        "---\n{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps}}");

        Run run = Run.of("plan", "-f", file.toString(), "--state", DEMO);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out().replaceAll("\\s+", " "))
                .contains("flux build kustomization NAME", "kubectl kustomize FOLDER");
    }

    @Test
    void podsThatShareOnlyTheKeyOfALabelAreAllPods() throws IOException {
        assertThat(drainCheck("a", "b").exitCode()).isZero();
        assertThat(drainCheck("a", "a").exitCode()).isEqualTo(2);
    }

    private Run drainCheck(String one, String other) throws IOException {
        Path dump =
                Files.writeString(
                        folder.resolve("dump.yaml"),
                        """
                        apiVersion: v1
                        kind: List
                        items:
                        - {apiVersion: v1, kind: Node, metadata: {name: n1}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
                        - {apiVersion: v1, kind: Node, metadata: {name: n2}, status: *ready}
                        - {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: one, labels: {app: %s}}, spec: &spec {nodeName: n2, containers: [{name: c}]}}
                        - {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: two, labels: {app: %s}}, spec: *spec}
                        """
                                .formatted(one, other));
        return Run.of("drain-check", "n1", "--state", dump.toString());
    }
}
