package dev.holdfast.presets.discovery;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the value of a preset's {@code retention}: a number of days, or a duration as Prometheus
 * writes it.
 */
final class Retention {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}[ywdhms]){1,6}");
    private static final Pattern PART = Pattern.compile("(\\d+)(\\D)");
    private static final long DAY = Duration.ofDays(1).toSeconds();
    private static final Map<String, Long> SECONDS =
            Map.of("y", 365 * DAY, "w", 7 * DAY, "d", DAY, "h", 3600L, "m", 60L, "s", 1L);

    private Retention() {}

    /** Returns empty for a value that is no duration, and for 0, which switches a limit off. */
    static Optional<Long> seconds(Object value) {
        String text = value instanceof Long days ? days + "d" : value.toString();
        return Optional.of(text)
                .filter(DURATION.asMatchPredicate())
                .map(_ ->
                        PART.matcher(text)
                                .results()
                                .mapToLong(part ->
                                        Long.parseLong(part.group(1))
                                                * SECONDS.getOrDefault(part.group(2), 0L))
                                .sum())
                .filter(seconds -> seconds > 0);
    }
}
