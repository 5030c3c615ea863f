package dev.holdfast.app.config;

import dev.holdfast.policy.Schema;
import dev.holdfast.serving.ListenAt;
import java.util.Optional;

/**
 * The keys of an address. Each listener has its own default host and port.
 *
 * @param port 0 for any free one
 */
public record ListenConfig(
        Optional<String> host,
        @Schema.Range(min = 0, max = 65535) Optional<Integer> port,
        Optional<ListenAt.Tls> tls) {
    ListenAt orElse(String defaultHost, int defaultPort) {
        return new ListenAt(host.orElse(defaultHost), port.orElse(defaultPort), tls);
    }
}
