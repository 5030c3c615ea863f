package dev.holdfast.cluster.rest;

import dev.holdfast.cluster.storage.StorageProfile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The administrator's settings for the REST server of one storage system: its address, credentials
 * and time limits. The storage profile says what to ask, and is the same in every cluster. These
 * settings say where and how often. A <i>round</i> is one poll, with all requests of the profile.
 *
 * @param profile what is asked and how answers are read; its {@code rest} is present
 * @param url http or https, without a query. The paths of requests are appended to it
 * @param token a file with a bearer token, read before each request
 * @param tls the files for https. Without them the JVM's certificate authorities are trusted, and
 *     no client certificate is sent
 * @param timing how often the server is asked, and how long its answers are believed
 * @param maxBytes the longest body of one answer
 */
public record RestEndpoint(
        StorageProfile profile,
        URI url,
        Optional<Path> token,
        Optional<TlsFiles> tls,
        Timing timing,
        int maxBytes) {
    /** The longest body of one answer, where nothing else is said: 64 MiB. */
    public static final int MAX_BYTES = 64 << 20;

    public RestEndpoint {
        if (profile.rest().isEmpty()) {
            throw new IllegalArgumentException(
                    "the profile "
                            + profile.name()
                            + " is read from custom resources, not over REST");
        }
        String scheme = String.valueOf(url.getScheme());
        if ((!scheme.equals("http") && !scheme.equals("https")) || url.getHost() == null) {
            throw new IllegalArgumentException(url + " is no http or https address");
        }
        if (url.getRawQuery() != null
                || url.getRawFragment() != null
                || url.getUserInfo() != null) {
            throw new IllegalArgumentException(
                    "the address may have no query, fragment or credentials; use a token file");
        }
        if (tls.isPresent() && scheme.equals("http")) {
            throw new IllegalArgumentException(url + " is plain http and cannot use TLS files");
        }
    }

    /**
     * Returns the profile with a name.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static StorageProfile profile(String name, List<StorageProfile> profiles) {
        return profiles.stream()
                .filter(profile -> profile.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "there is no such profile; those over REST are "
                                        + String.join(
                                                ", ",
                                                profiles.stream()
                                                        .filter(p -> p.rest().isPresent())
                                                        .map(StorageProfile::name)
                                                        .toList())));
    }

    /** The namespace of the server, if its address is that of a Service. */
    public Optional<String> namespace() {
        // A Service's host is NAME.NAMESPACE, or begins with NAME.NAMESPACE.svc.
        String[] parts = url.getHost().split("\\.", -1);
        return parts.length == 2 || (parts.length > 2 && parts[2].equals("svc"))
                ? Optional.of(parts[1])
                        .filter(name -> name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"))
                : Optional.empty();
    }

    /**
     * PEM files for TLS, read again when they change.
     *
     * @param authority the certificates that the server's certificate is verified with; by default
     *     the JVM's
     * @param certificate the client certificate, which needs {@code key}
     * @param key its private key
     */
    public record TlsFiles(
            Optional<Path> authority, Optional<Path> certificate, Optional<Path> key) {
        public TlsFiles {
            if (certificate.isPresent() != key.isPresent()) {
                throw new IllegalArgumentException("certificate and key are both needed");
            }
        }
    }

    /**
     * How often a server is asked, and how long its answers are believed.
     *
     * @param poll from the end of one round to the next
     * @param timeout for each answer, from its request to its last byte
     * @param staleAfter copies are marked stale when no round succeeded for so long
     * @param lostAfter copies are no longer believed when no round succeeded for so long
     */
    public record Timing(Duration poll, Duration timeout, Duration staleAfter, Duration lostAfter) {
        /** Every 15 s, 10 s for an answer, stale after 1 min, lost after 5 min. */
        public static final Timing DEFAULT =
                new Timing(
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(10),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(5));

        public Timing {
            if (!poll.isPositive() || !timeout.isPositive()) {
                throw new IllegalArgumentException("poll and timeout must be above 0");
            }
            if (staleAfter.compareTo(poll) <= 0 || lostAfter.compareTo(staleAfter) < 0) {
                throw new IllegalArgumentException(
                        "staleAfter must be above poll (%s), and lostAfter (%s) not below staleAfter (%s)"
                                .formatted(poll, lostAfter, staleAfter));
            }
        }
    }
}
