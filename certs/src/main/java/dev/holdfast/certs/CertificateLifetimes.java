package dev.holdfast.certs;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * How long certificates live, and when they are renewed.
 *
 * @param signing how long a root signs; it is made so long before it signs
 * @param reserve how long a root is valid after it has signed
 * @param settling how old a root must be before it signs, so that all who trust us have it
 * @param early how long before it is made a certificate is valid, for callers whose clock is behind
 * @param server certificates of listeners
 * @param client certificates of callers
 */
public record CertificateLifetimes(
        Duration signing,
        Duration reserve,
        Duration settling,
        Duration early,
        Leaf server,
        Leaf client) {
    /**
     * One kind of certificate that a root signs.
     *
     * @param valid how long, from when it is made
     * @param renewed after so long
     */
    public record Leaf(Duration valid, Duration renewed) {}

    /**
     * A root signs for a year and is valid for 760 days. The one day of {@code early} covers clocks
     * that run in local time.
     */
    public static final CertificateLifetimes DEFAULT =
            new CertificateLifetimes(
                    Duration.ofDays(365),
                    Duration.ofDays(30),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    new Leaf(Duration.ofDays(7), Duration.ofHours(112)),
                    new Leaf(Duration.ofDays(30), Duration.ofDays(15)));

    Leaf of(CertificateUsage use) {
        return switch (use) {
            case SERVER -> server;
            case CLIENT -> client;
        };
    }

    /** When a certificate was made. */
    Instant made(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(early);
    }

    /** From when a root is made. */
    Duration rootValid() {
        return signing.multipliedBy(2).plus(reserve);
    }
}
