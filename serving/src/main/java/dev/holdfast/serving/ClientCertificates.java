package dev.holdfast.serving;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Tells in a gauge when the certificate expires that the last caller of a listener has shown. Only
 * the listener's event loop calls it. The gauge has no value some time after the last caller has
 * gone, since another instance then knows better.
 *
 * <p>In the last eight days of a caller's certificate, its connections are closed after ten
 * minutes, because only a new connection shows a renewed certificate.
 */
final class ClientCertificates {
    /** A day more than the alert's week. */
    private static final Duration ENDING = Duration.ofDays(8);

    private static final Duration SHORTEST_CONNECTION = Duration.ofMinutes(10);

    /** Longer than the time between two probes of kube-scheduler. */
    private static final Duration REMEMBERED = Duration.ofMinutes(15);

    private final Vertx vertx;
    private final String listener;
    private final MeterRegistry registry;
    private volatile long expiry;
    private volatile Instant knownUntil = Instant.MAX;
    private final Map<HttpConnection, Long> timers = new HashMap<>();

    ClientCertificates(Vertx vertx, String listener, MeterRegistry registry) {
        this.vertx = vertx;
        this.listener = listener;
        this.registry = registry;
    }

    void connected(HttpConnection connection) {
        expiryOf(connection)
                .ifPresent(end -> {
                    boolean first = expiry == 0;
                    expiry = end.getEpochSecond();
                    knownUntil = Instant.MAX;
                    if (first) {
                        Gauge.builder(
                                        "holdfast.tls.client.certificate.expiry.seconds",
                                        () ->
                                                Instant.now().isBefore(knownUntil)
                                                        ? (double) expiry
                                                        : Double.NaN)
                                .description(
                                        "When the certificate of the last caller ends, since the epoch")
                                .tag("listener", listener)
                                .register(registry);
                    }
                    // Only a new connection shows whether the caller has a renewed certificate.
                    Duration kept = Duration.between(Instant.now(), end.minus(ENDING));
                    timers.put(
                            connection,
                            vertx.setTimer(
                                    Math.max(kept.toMillis(), SHORTEST_CONNECTION.toMillis()),
                                    _ -> {
                                        var _ = connection.shutdown();
                                    }));
                });
    }

    void closed(HttpConnection connection) {
        Optional.ofNullable(timers.remove(connection)).ifPresent(vertx::cancelTimer);
        if (timers.isEmpty()) {
            knownUntil = Instant.now().plus(REMEMBERED);
        }
    }

    private static Optional<Instant> expiryOf(HttpConnection connection) {
        @Nullable SSLSession session = connection.sslSession();
        try {
            return session != null
                            && session.getPeerCertificates()[0] instanceof X509Certificate leaf
                    ? Optional.of(leaf.getNotAfter().toInstant())
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }
}
