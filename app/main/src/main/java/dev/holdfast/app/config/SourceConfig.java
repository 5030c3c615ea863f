package dev.holdfast.app.config;

import dev.holdfast.policy.Schema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where the cluster is read from: dumps when there are any, else an API server.
 *
 * @param state files and directories with what {@code kubectl get ... -o yaml} printed
 * @param kubeconfig the API server's; in-cluster or the user's own when absent
 * @param profiles files that say how further storage systems tell of copies
 * @param storage storage systems that are asked over REST
 * @param podSelector a label selector that all members' pods match, by which the API server sends
 *     fewer pods; empty: all pods of namespaces that have a policy. Protected namespaces ignore it
 * @param staleAfter when the API server or a watch has been silent for so long, copies are marked
 *     stale and the leader writes nothing more
 * @param lostAfter after so long, copies and the view as a whole are not believed any more
 */
public record SourceConfig(
        @Schema.Size(max = Configuration.UNBOUNDED) List<Path> state,
        Optional<Path> kubeconfig,
        @Schema.Size(max = Configuration.UNBOUNDED) List<Path> profiles,
        @Schema.Size(max = Configuration.UNBOUNDED) @Schema.MapKey("profile")
                List<StorageConfig> storage,
        @Schema.Size(max = Configuration.UNBOUNDED) Optional<String> podSelector,
        @Schema.Default("\"30s\"") Duration staleAfter,
        @Schema.Default("\"5m\"") Duration lostAfter) {
    /** A watch that ends in the normal course of things is back within this time. */
    private static final Duration LEAST = Duration.ofSeconds(5);

    public SourceConfig {
        state = List.copyOf(state);
        profiles = List.copyOf(profiles);
        storage = List.copyOf(storage);
        if (staleAfter.compareTo(LEAST) < 0 || lostAfter.compareTo(staleAfter) < 0) {
            throw new IllegalArgumentException(
                    "staleAfter (%s) must be at least %s, and lostAfter (%s) not below staleAfter"
                            .formatted(staleAfter, LEAST, lostAfter));
        }
    }
}
