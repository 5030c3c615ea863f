package dev.holdfast.app.ask;

import dev.holdfast.web.api.NodeQuery;
import java.util.Map;
import picocli.CommandLine.Option;

/** {@code --replace}: the nodes do not come back with their disks. */
final class ReplaceOption {
    @Option(
            names = "--replace",
            description =
                    "the nodes are replaced, not restarted: the volumes on their disks are lost")
    private boolean wanted;

    boolean isWanted() {
        return wanted;
    }

    /** As a running Holdfast is told. */
    Map<String, String> query() {
        return wanted ? Map.of(NodeQuery.REPLACE, "true") : Map.of();
    }
}
