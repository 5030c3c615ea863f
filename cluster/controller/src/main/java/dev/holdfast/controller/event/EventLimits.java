package dev.holdfast.controller.event;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits Events. A topic is one reason about one object, and it pauses after each Event. All
 * topics also share one burst limit. Times are in milliseconds. Not thread-safe.
 */
final class EventLimits {
    /** So many events at once, then one per {@link #PACE}. */
    static final int BURST = 10;

    /** What one event costs of the burst. */
    static final Duration PACE = Duration.ofSeconds(5);

    /** The least pause after a write that failed. */
    static final Duration RETRY = Duration.ofMinutes(1);

    /** Topics whose pauses are remembered. */
    private static final int MEMORY = 10_000;

    private final long pace;
    private final Map<String, Pause> pauses = new LinkedHashMap<>();

    /** When the burst would be whole again; time that has passed since gives events back. */
    private long wholeAt;

    /** It has a start, because the clock may be set back. */
    private record Pause(long from, long until) {
        boolean covers(long time) {
            return time >= from && time < until;
        }
    }

    EventLimits() {
        this(PACE);
    }

    /** Creates limits under which an event costs another time than {@link #PACE}. */
    EventLimits(Duration pace) {
        this.pace = pace.toMillis();
    }

    /** Counts an event and begins the pause of its topic; false if the event has to wait. */
    boolean take(String topic, long now, Duration pause) {
        wholeAt = Math.clamp(wholeAt, now, now + BURST * pace);
        boolean burstIsSpent = wholeAt - now > (BURST - 1) * pace;
        @Nullable Pause last = pauses.get(topic);
        if (burstIsSpent || (last != null && last.covers(now))) {
            return false;
        }
        wholeAt += pace;
        pauses.put(topic, new Pause(now, now + pause.toMillis()));
        if (pauses.size() > MEMORY) {
            pauses.remove(pauses.keySet().iterator().next());
        }
        return true;
    }

    /** The event that was just taken could not be written. */
    void failed(String topic, long now, Duration pause) {
        pauses.replace(topic, new Pause(now, now + Math.max(pause.toMillis(), RETRY.toMillis())));
    }
}
