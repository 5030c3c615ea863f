package dev.holdfast.cluster;

import dev.holdfast.cluster.storage.StorageProfile;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The REST servers of storage systems, for whoever reads a cluster once. */
public interface StorageServers {

    /** None is asked, and none can be. */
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
     * The answer to each request of a profile, by its name; empty if the user named no server.
     *
     * @throws IOException when a server that was named does not give all of them
     */
    Optional<Map<String, Object>> ask(StorageProfile profile) throws IOException;

    /** The option that names the server of a profile, to be typed. */
    Optional<String> option(StorageProfile profile);
}
