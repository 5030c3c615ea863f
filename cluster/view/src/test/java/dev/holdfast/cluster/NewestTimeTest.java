package dev.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewestTimeTest {
    @TempDir private Path folder;

    private Dump read(String text) throws IOException, UnreadableDocumentException {
        return Dump.read(Files.writeString(folder.resolve("dump.yaml"), text));
    }

    @Test
    void theLastReportOfANodeTellsWhenADumpWasTaken()
            throws IOException, UnreadableDocumentException {
        Dump dump =
                read(
                        """
                        apiVersion: v1
                        kind: Node
                        metadata: {name: n1, creationTimestamp: "2025-11-01T08:00:00Z"}
                        status:
                          conditions:
                          - type: Ready
                            status: "True"
                            lastHeartbeatTime: "2026-01-31T12:00:00Z"
                            lastTransitionTime: "2026-01-02T10:00:00Z"
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: p, creationTimestamp: "2026-01-31T11:00:00Z"}
                        """);

        assertThat(dump.newest()).contains(Instant.parse("2026-01-31T12:00:00Z"));
    }

    @Test
    void aDumpWithoutTimesTellsNothing() throws IOException, UnreadableDocumentException {
        assertThat(read("apiVersion: v1\nkind: Node\nmetadata: {name: n1}").newest()).isEmpty();
    }
}
