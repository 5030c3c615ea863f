package dev.holdfast.app.config;

import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import java.time.Duration;
import java.util.Optional;

/**
 * The page and the dry-run API. Tokens travel there, so other machines reach it over TLS only.
 *
 * @param listen with a certificate of our own authority where it is not on loopback and has no
 *     {@code tls}
 */
public record DryRunConfig(ListenConfig listen, LimitsConfig limits) {
    /** People wait for a while; what they ask may take seconds. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final int AT_A_TIME = 128;
    private static final int THREADS = 2;

    /** Where no key of {@code listen} is set. */
    public static final ListenAt DEFAULT_ADDRESS =
            new ListenAt("127.0.0.1", 9445, Optional.empty());

    /** Where no key of {@code limits} is set. */
    public static final ListenerLimits DEFAULT_LIMITS =
            new ListenerLimits(
                    ListenerLimits.DEFAULT.bodyBytes(),
                    AT_A_TIME,
                    AT_A_TIME,
                    ListenerLimits.DEFAULT.bodyTime(),
                    ListenerLimits.DEFAULT.firstRequest(),
                    ListenerLimits.DEFAULT.idle(),
                    DEADLINE,
                    THREADS,
                    AT_A_TIME);

    /** The address, with the defaults. */
    public ListenAt listenAt() {
        return listen.orElse(DEFAULT_ADDRESS.host(), DEFAULT_ADDRESS.port());
    }

    /** The limits, with the defaults. */
    public ListenerLimits listenerLimits() {
        return limits.orElse(DEFAULT_LIMITS);
    }

    /** Whether it has a certificate of our own authority. */
    public boolean isManaged() {
        return !listenAt().isLoopback() && listen.tls().isEmpty();
    }
}
