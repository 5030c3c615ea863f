package dev.holdfast.app.config;

import dev.holdfast.cluster.rest.RestEndpoint;
import dev.holdfast.cluster.rest.RestEndpoint.Timing;
import dev.holdfast.cluster.rest.RestEndpoint.TlsFiles;
import dev.holdfast.policy.Schema;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A storage system that is asked over REST. {@link Timing} describes the four durations.
 *
 * @param profile the name of a built-in profile, or of one of {@code source.profiles}
 * @param url where its server is
 * @param token a file with a bearer token
 * @param bodyBytes the longest body of one answer
 */
public record StorageConfig(
        @Schema.Required String profile,
        @Schema.Required URI url,
        Optional<Path> token,
        Optional<Tls> tls,
        Optional<Duration> poll,
        Optional<Duration> timeout,
        Optional<Duration> staleAfter,
        Optional<Duration> lostAfter,
        @Schema.Range(min = 1, max = LimitsConfig.MOST) @Schema.Default("" + RestEndpoint.MAX_BYTES)
                int bodyBytes) {
    public StorageConfig {
        // Timing refuses durations that do not fit each other.
        var _ = timing(poll, timeout, staleAfter, lostAfter);
    }

    /** The keys of {@link TlsFiles}. */
    public record Tls(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
        public Tls {
            // TlsFiles refuses a certificate without its key.
            var _ = new TlsFiles(ca, certificate, key);
        }
    }

    /** The files of {@code tls}. */
    public Optional<TlsFiles> tlsFiles() {
        return tls.map(files -> new TlsFiles(files.ca(), files.certificate(), files.key()));
    }

    /** The durations, with the defaults. */
    public Timing timing() {
        return timing(poll, timeout, staleAfter, lostAfter);
    }

    private static Timing timing(
            Optional<Duration> poll,
            Optional<Duration> timeout,
            Optional<Duration> staleAfter,
            Optional<Duration> lostAfter) {
        return new Timing(
                poll.orElse(Timing.DEFAULT.poll()),
                timeout.orElse(Timing.DEFAULT.timeout()),
                staleAfter.orElse(Timing.DEFAULT.staleAfter()),
                lostAfter.orElse(Timing.DEFAULT.lostAfter()));
    }
}
