package dev.holdfast.app.ask;

import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.web.api.StricterOptions;
import java.util.Map;
import picocli.CommandLine.Option;

/**
 * The option {@code --require}, which sets the evidence that a yes needs. What a database needs may
 * be assumed by a preset, declared in a policy, or reported by the database itself, which is the
 * strongest.
 */
final class RequireOption {
    @Option(
            names = "--require",
            paramLabel = "EVIDENCE",
            description =
                    "the weakest evidence that may give a yes: assumed, declared or reported. A yes with weaker evidence becomes unknown")
    private Evidence evidence = Evidence.NONE;

    Evidence evidence() {
        return evidence;
    }

    /**
     * Returns the option as a query parameter for {@code --server}; empty if any evidence will do.
     */
    Map<String, String> query() {
        return evidence == Evidence.NONE
                ? Map.of()
                : Map.of(StricterOptions.REQUIRE, evidence.toString());
    }
}
