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

/** Files that tools and interrupted commands leave. */
final class OddFilesTest {
    private static final String NODE =
            "{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"%s\"}}\n";

    @Test
    void jsonDocumentsMayHaveSeparatorsAndYamlAfterThem(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("all"),
                        NODE.formatted("first")
                                + "---\n"
                                + NODE.formatted("second")
                                + "---\napiVersion: v1\nkind: Node\nmetadata: {name: third}\n");

        assertThat(Run.of("dump", file.toString()).out()).contains("first", "second", "third");
    }

    @Test
    void aLongDumpThatEndsInALogIsCalledTruncated(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("dump.txt"),
                        "{\n    \"kind\": \"NodeList\",\n    \"apiVersion\": \"v1\",\n    \"items\": []\n}\n==== START logs for container a of pod db/a ====\n"
                                + "a line\n".repeat(60_000));

        Run run = Run.of("survive", file.toString());

        assertThat(run.exitCode()).isEqualTo(65);
        assertThat(run.err()).contains("truncated");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serviceaccounts.json",
                "db/rolebindings.rbac.authorization.k8s.io.yaml",
                "secrets/db.yaml"
            })
    void anEmptyFileOfAnUnreadKindChangesNoAnswer(String name, @TempDir Path folder)
            throws IOException {
        String before =
                new PlannedCluster(folder)
                        .nodes("a1", "b1")
                        .statefulSet("notes", "app: notes", "", "a1")
                        .ask("survive")
                        .out();
        Files.createDirectories(folder.resolve(name).getParent());
        Files.createFile(folder.resolve(name));

        assertThat(Run.of("survive", "--state", folder.toString()).out()).isEqualTo(before);
    }
}
