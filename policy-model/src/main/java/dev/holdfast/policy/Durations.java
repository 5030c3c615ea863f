package dev.holdfast.policy;

import java.time.Duration;

/** Durations as Kubernetes writes them, for example {@code 1h30m}. */
final class Durations {
    /** What is a duration. */
    static final String PATTERN = "([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?";

    private Durations() {}

    /** A text of this {@link #PATTERN} in seconds. */
    static long seconds(String text) {
        return text.isEmpty() ? 0 : Duration.parse("PT" + text).toSeconds();
    }
}
