package dev.holdfast.app.ask;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.cluster.Dump;
import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people and tools save them. */
final class SavedFilesTest {
    private static final String NODE =
            """
            {"metadata": {"name": "%s"}, "status": {"allocatable": {"pods": "9"}, "conditions": [{"type": "Ready", "status": "True"}]}}\
            """;
    private static final String POD =
            """
            {"metadata": {"name": "web", "namespace": "%s"}, "spec": {"nodeName": "n2", "priority": 2e+09, "containers": []}}\
            """;

    @TempDir Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Path nodes() throws IOException {
        return write(
                "nodes.json",
                "{\"items\": [%s, %s]}".formatted(NODE.formatted("n1"), NODE.formatted("n2")));
    }

    private Path pods(String name, String... namespaces) throws IOException {
        return write(
                name,
                "{\"items\": %s}".formatted(Stream.of(namespaces).map(POD::formatted).toList()));
    }

    private static Run drainCheck(Path... files) {
        return Run.of(
                Stream.concat(
                                Stream.of("drain-check", "n1"),
                                Stream.of(files).map(file -> "--state=" + file))
                        .toArray(String[]::new));
    }

    @Test
    void itemsWithoutAKindAreToldByTheirFieldsInAFileAndInAFolder() throws IOException {
        assertThat(drainCheck(nodes(), pods("pods.json", "kube-system")).exitCode()).isZero();
        assertThat(drainCheck(folder).exitCode()).isZero();
    }

    @Test
    void anItemOfUnknownKindInAFolderIsNamedAndAllowsNothing() throws IOException {
        nodes();
        pods("pods.json", "kube-system");
        write("more.json", "{\"items\": [{\"metadata\": {\"name\": \"x\"}}]}");

        assertThat(drainCheck(folder).out().replaceAll("\\s+", " "))
                .contains("is unknown", "more.json has an object without a kind");
    }

    @Test
    void onlyOneListWithSeveralNamespacesStandsForAll() throws IOException {
        assertThat(drainCheck(nodes(), pods("all.json", "shop", "blog")).exitCode()).isZero();
        assertThat(
                        drainCheck(nodes(), pods("shop.json", "shop"), pods("blog.json", "blog"))
                                .exitCode())
                .isEqualTo(2);
        Path selected =
                write(
                        "selected.json",
                        Files.readString(folder.resolve("all.json"))
                                .replace("\"name\"", "\"labels\": {\"app\": \"web\"}, \"name\""));
        assertThat(drainCheck(nodes(), selected).exitCode()).isEqualTo(2);
    }

    @Test
    void truthValuesAreReadAsPythonWritesThem() throws IOException {
        Path cordoned =
                write(
                        "node.yaml",
                        """
                        apiVersion: v1
                        kind: Node
                        metadata: {name: n1}
                        spec: {unschedulable: True}
                        status:
                          conditions: [{type: Ready, status: True}]
                        """);

        NodeState node = requireNonNull(Dump.read(cordoned).view().node("n1"));

        assertThat(List.of(node.ready(), node.schedulable())).containsExactly(true, false);
    }

    @Test
    void anArchiveMayBePackedWithXz() throws IOException {
        Path archive = folder.resolve("bundle.tar.xz");
        try (var tar =
                new TarArchiveOutputStream(
                        new XZCompressorOutputStream(Files.newOutputStream(archive)))) {
            for (Path file : List.of(nodes(), pods("pods.json", "kube-system"))) {
                tar.putArchiveEntry(tar.createArchiveEntry(file, file.getFileName().toString()));
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
        }

        assertThat(drainCheck(archive).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | report.yaml is empty
                    '---' | report.yaml is empty
                    '{"apiVersion": "v1", "kind": "Pods", "metadata": {}}' | may be meant as Pod
                    '{"apiVersion": "v1", "kind": "StatefulSet", "metadata": {}}' | may be meant as StatefulSet.apps
                    """)
    void whatWasMeantToBeReadAndIsNotGivesNoYes(String text, String cause) throws IOException {
        Path[] files = {nodes(), pods("pods.json", "kube-system"), write("report.yaml", text)};

        for (Run run : List.of(drainCheck(files), drainCheck(folder))) {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.out().replaceAll("\\s+", " ")).contains(cause);
            assertThat(run.err()).contains("report.yaml");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v1 Service",
                "v1 PodTemplate",
                "v1 Secret",
                "v1 Event",
                "apps/v1 DaemonSet",
                "apps/v1 ReplicaSet",
                "batch/v1 Job",
                "storage.k8s.io/v1 CSINode",
                "example.org/v1 Node",
                "holdfast.dev/v1alpha1 PlacementLedger"
            })
    void aRealKindIsNoMistake(String type) throws IOException {
        Path other =
                write(
                        "other.yaml",
                        "apiVersion: %s\nkind: %s\nmetadata: {name: x}"
                                .formatted((Object[]) type.split(" ", 2)));

        assertThat(drainCheck(nodes(), pods("pods.json", "kube-system"), other).exitCode())
                .isZero();
    }
}
