package dev.holdfast.cluster;

import dev.holdfast.cluster.storage.StorageProfile;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Some storage systems tell where the copies of volumes are only over REST. A command that reads a
 * cluster once asks their servers through this interface, if the user has named them.
 */
public interface StorageServers {

    /** Asks no server, and offers no option to name one. */
    StorageServers NONE =
            new StorageServers() {
                @Override
                public Optional<Map<String, Object>> ask(StorageProfile profile) {
                    return Optional.empty();
                }

                @Override
                public Optional<String> option(StorageProfile profile) {
                    return Optional.empty();
                }
            };

    /**
     * Sends a storage profile's requests, and returns the answers by request name; empty if the
     * user named no server.
     *
     * @throws IOException when a server that was named does not answer all requests
     */
    Optional<Map<String, Object>> ask(StorageProfile profile) throws IOException;

    /**
     * Returns the command-line option that names the server of a profile, as the user would type
     * it.
     */
    Optional<String> option(StorageProfile profile);
}
