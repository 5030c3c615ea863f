package dev.holdfast.app.config;

import dev.holdfast.policy.Schema;
import java.time.Duration;

/**
 * How the process ends.
 *
 * @param grace how long it goes on answering after it turned not ready
 * @param limit how long requests that have begun may take after that
 */
public record ShutdownConfig(
        @Schema.Default("\"0s\"") Grace grace, @Schema.Default("\"20s\"") Duration limit) {
    /** The one duration of the configuration that may be 0. */
    public record Grace(Duration duration) {}
}
