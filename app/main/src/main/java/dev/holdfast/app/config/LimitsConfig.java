package dev.holdfast.app.config;

import dev.holdfast.policy.Schema;
import dev.holdfast.serving.ListenerLimits;
import java.time.Duration;
import java.util.Optional;

/** The keys of a listener's {@link ListenerLimits}. Each listener has its own defaults. */
public record LimitsConfig(
        @Schema.Range(min = 1, max = MOST) Optional<Integer> bodyBytes,
        @Schema.Range(min = 1, max = MOST) Optional<Integer> inFlight,
        @Schema.Range(min = 1, max = MOST) Optional<Integer> connections,
        Optional<Duration> bodyTime,
        Optional<Duration> firstRequest,
        Optional<Duration> idle,
        Optional<Duration> deadline) {
    static final int MOST = 1 << 30;

    ListenerLimits orElse(ListenerLimits defaults) {
        return new ListenerLimits(
                bodyBytes.orElse(defaults.bodyBytes()),
                inFlight.orElse(defaults.inFlight()),
                connections.orElse(defaults.connections()),
                bodyTime.orElse(defaults.bodyTime()),
                firstRequest.orElse(defaults.firstRequest()),
                idle.orElse(defaults.idle()),
                deadline.orElse(defaults.deadline()),
                defaults.threads(),
                defaults.waiting());
    }
}
