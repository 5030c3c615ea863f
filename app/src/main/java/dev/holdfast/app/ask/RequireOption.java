package dev.holdfast.app.ask;

import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.web.api.StricterOptions;
import java.util.Map;
import picocli.CommandLine.Option;

/** {@code --require}: how good the evidence for a yes must be. */
final class RequireOption {
    @Option(
            names = "--require",
            paramLabel = "EVIDENCE",
            description = "reported, declared or assumed: a yes with weaker evidence is unknown")
    private Evidence evidence = Evidence.NONE;

    Evidence evidence() {
        return evidence;
    }

    /** As a running Holdfast is told; empty where any evidence will do. */
    Map<String, String> query() {
        return evidence == Evidence.NONE
                ? Map.of()
                : Map.of(StricterOptions.REQUIRE, evidence.toString());
    }
}
