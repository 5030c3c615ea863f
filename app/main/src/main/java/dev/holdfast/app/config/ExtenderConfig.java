package dev.holdfast.app.config;

import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.policy.Schema;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The listener for kube-scheduler.
 *
 * @param failurePolicy what is answered where the truth is not known
 * @param schedulers the names of schedulers that call it, beside our own
 */
public record ExtenderConfig(
        ListenConfig listen,
        @Schema.Default("\"Fail\"") FailurePolicy failurePolicy,
        LimitsConfig limits,
        @Schema.Size(max = Configuration.UNBOUNDED) List<String> schedulers) {
    /** From the deadline on: reading and deciding take milliseconds, the network some more. */
    private static final Duration LAST_ANSWER = Duration.ofMillis(400);

    public ExtenderConfig {
        schedulers = List.copyOf(schedulers);
    }

    /** The address, with the defaults. */
    public ListenAt listenAt() {
        return listen.orElse("127.0.0.1", 9446);
    }

    /** The limits, with the defaults. */
    public ListenerLimits listenerLimits() {
        return limits.orElse(ListenerLimits.DEFAULT);
    }

    /**
     * How long kube-scheduler is to wait, its {@code httpTimeout}: past the deadline, so that it is
     * told why there is no answer before it gives up.
     */
    public Duration httpTimeout() {
        return listenerLimits().deadline().plus(LAST_ANSWER);
    }

    /** A warning if a kube-scheduler with the default timeout gives up before the deadline. */
    public Optional<String> deadlineWarning() {
        Duration deadline = listenerLimits().deadline();
        Duration usualTimeout = ListenerLimits.DEFAULT.deadline().plus(LAST_ANSWER);
        if (deadline.compareTo(usualTimeout) < 0) {
            return Optional.empty();
        }
        return Optional.of(
                "extender.limits.deadline is "
                        + deadline.toMillis()
                        + " ms, and kube-scheduler gives up after "
                        + usualTimeout.toMillis()
                        + " ms unless its configuration was printed by scheduler-config"
                        + " --config with this one; lower the deadline or print it again");
    }
}
