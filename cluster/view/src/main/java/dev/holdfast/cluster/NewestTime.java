package dev.holdfast.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dump (a cluster saved in files) must be judged as of the time when it was taken, or everything
 * in it would look old. Most dumps do not state that time. This class estimates it as the newest
 * time in the objects: nodes report every few minutes, and objects say when they were created and
 * changed.
 */
final class NewestTime {
    private static final List<String> OF_CONDITIONS =
            List.of("lastHeartbeatTime", "lastTransitionTime");

    /** Twice the longest interval between two status updates of a kubelet. */
    private static final Duration HEARTBEATS = Duration.ofMinutes(10);

    private final List<Instant> observed = new ArrayList<>();
    private @Nullable Instant newest;
    private String written = "";

    void see(Map<?, ?> object) {
        if (object.get("metadata") instanceof Map<?, ?> metadata) {
            see(metadata.get("creationTimestamp"));
        }
        if (object.get("status") instanceof Map<?, ?> status
                && status.get("conditions") instanceof List<?> conditions) {
            for (Object condition : conditions) {
                if (condition instanceof Map<?, ?> fields) {
                    OF_CONDITIONS.forEach(name -> see(fields.get(name)));
                }
            }
        }
    }

    /** Notes a timestamp. Any other value is ignored; the reader of that field reports it. */
    private void see(@Nullable Object value) {
        if (value instanceof String text && !isOlder(text)) {
            try {
                Instant time = Instant.parse(text);
                if (newest == null || time.isAfter(newest)) {
                    newest = time;
                    written = text;
                }
            } catch (DateTimeParseException _) {
                return;
            }
        }
    }

    /**
     * Compares as text, which is faster than parsing: UTC times of equal length sort
     * alphabetically.
     */
    private boolean isOlder(String text) {
        return text.length() == written.length()
                && text.endsWith("Z")
                && written.endsWith("Z")
                && text.compareTo(written) <= 0;
    }

    /**
     * Notes the time of a DataReport. It is kept apart, because its writer's clock may be wrong.
     */
    void seeReport(Instant time) {
        observed.add(time);
    }

    /**
     * Returns the newest time. A report's time counts only up to {@link #HEARTBEATS} after the
     * newest other time, or not beyond it at all if that time is exact.
     *
     * @param exact whether the dump states when it was made
     */
    Optional<Instant> get(boolean exact) {
        Optional<Instant> others = Optional.ofNullable(newest);
        Instant latest =
                others.map(time -> exact ? time : time.plus(HEARTBEATS)).orElse(Instant.MAX);
        return Stream.concat(
                        others.stream(), observed.stream().filter(time -> !time.isAfter(latest)))
                .max(Comparator.naturalOrder());
    }
}
