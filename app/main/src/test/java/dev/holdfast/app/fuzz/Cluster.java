package dev.holdfast.app.fuzz;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.view.ClusterView;
import java.nio.file.Path;
import java.time.Instant;
import tools.jackson.databind.json.JsonMapper;

/** A small cluster with databases, which harnesses ask about. */
final class Cluster {
    static final JsonMapper JSON = new JsonMapper();
    static final Instant NOW = Instant.parse("2026-12-17T12:00:00Z");
    static final ClusterView VIEW = read(Path.of("src/test/resources/two-pending/cluster"));

    private Cluster() {}

    private static ClusterView read(Path folder) {
        try {
            return Dump.read(folder).view();
        } catch (UnreadableDocumentException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Every answer is one that its caller understands. */
    static void check(int status, byte[] body) {
        switch (status) {
            case 200 -> JSON.readTree(body);
            case 400, 503 -> {
                if (body.length == 0 || body[body.length - 1] != '\n') {
                    throw new IllegalStateException("a text that does not end");
                }
            }
            default -> throw new IllegalStateException("status " + status);
        }
    }
}
