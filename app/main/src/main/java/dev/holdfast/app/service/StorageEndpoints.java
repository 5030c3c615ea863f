package dev.holdfast.app.service;

import dev.holdfast.app.config.StorageConfig;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.rest.RestRound;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configured REST servers with their profiles. */
final class StorageEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger(StorageEndpoints.class);

    private StorageEndpoints() {}

    /**
     * One endpoint for each.
     *
     * @throws CommandFailed when one names no profile that is read over REST, or its address cannot
     *     be one
     */
    static List<RestEndpoint> of(List<StorageConfig> storage, List<StorageProfile> profiles)
            throws CommandFailed {
        List<RestEndpoint> endpoints = new ArrayList<>();
        for (StorageConfig each : storage) {
            try {
                endpoints.add(
                        new RestEndpoint(
                                RestEndpoint.profile(each.profile(), profiles),
                                each.url(),
                                each.token(),
                                each.tlsFiles(),
                                each.timing(),
                                each.bodyBytes()));
            } catch (IllegalArgumentException e) {
                throw new CommandFailed(
                        ExitCode.DATA, "source.storage, " + each.profile() + ": " + e.getMessage());
            }
        }
        return endpoints;
    }

    /**
     * Returns the servers for a dump that is served. Each is asked once, and its answers replace
     * those in the dump.
     */
    static StorageServers askOnce(List<RestEndpoint> endpoints) {
        return new StorageServers() {
            @Override
            public Optional<Map<String, Object>> ask(StorageProfile profile) throws IOException {
                for (RestEndpoint endpoint : endpoints) {
                    if (endpoint.profile().name().equals(profile.name())) {
                        return Optional.of(answers(endpoint));
                    }
                }
                return Optional.empty();
            }

            @Override
            public Optional<String> option(StorageProfile profile) {
                return Optional.empty();
            }
        };
    }

    private static Map<String, Object> answers(RestEndpoint endpoint) throws IOException {
        try {
            return RestRound.once(endpoint, Optional.empty());
        } catch (IOException e) {
            LOG.atWarn()
                    .log(
                            "source.storage, {}: {}; its copies are unknown until a restart",
                            endpoint.profile().name(),
                            e.getMessage());
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
