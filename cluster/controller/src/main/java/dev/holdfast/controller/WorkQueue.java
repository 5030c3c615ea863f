package dev.holdfast.controller;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The keys that are to be reconciled. Each is handed out at most once in a gap. Keys that have
 * changed share the time with the others, so that a change never waits for a pass over all keys.
 * For one thread.
 */
final class WorkQueue {
    /** A time from a report may be centuries away. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Duration gap;
    private final LongSupplier nanos;
    private final SequencedSet<String> changed = new LinkedHashSet<>();
    private final SequencedSet<String> routine = new LinkedHashSet<>();

    /** When the keys within their gap were handed out, the earliest first. */
    private final SequencedMap<String, Long> recent = new LinkedHashMap<>();

    /** Those of them that were added again. */
    private final Set<String> held = new HashSet<>();

    private final Map<String, Timer> timers = new HashMap<>();
    private final NavigableSet<Timer> byTime =
            new TreeSet<>(Comparator.comparingLong(Timer::at).thenComparing(Timer::key));
    private boolean lastWasRoutine = true;
    private long handedOut;

    /**
     * The time that changed keys may take before the next other key. Most changes need no work, and
     * a pass causes many.
     */
    private long owed;

    private record Timer(String key, long at) {}

    /**
     * @param nanos a clock that only goes forward
     */
    WorkQueue(Duration gap, LongSupplier nanos) {
        this.gap = gap;
        this.nanos = nanos;
    }

    /** Adds a key whose objects have changed. */
    void addChanged(String key) {
        if (recent.containsKey(key)) {
            held.add(key);
        } else {
            routine.remove(key);
            changed.add(key);
        }
    }

    /** Adds a key that may wait for others. */
    void addRoutine(String key) {
        if (recent.containsKey(key)) {
            held.add(key);
        } else {
            resume(key);
        }
    }

    /** The same, also within its gap. */
    void resume(String key) {
        if (!changed.contains(key)) {
            routine.add(key);
        }
    }

    /**
     * Ends the turn of the key that was handed out. It is added again after a delay, or never. That
     * replaces its earlier delay.
     */
    void done(String key, Optional<Duration> delay) {
        long took = nanos.getAsLong() - handedOut;
        owed = lastWasRoutine ? took : owed - took;
        Optional.ofNullable(timers.remove(key)).ifPresent(byTime::remove);
        delay.ifPresent(time -> {
            Timer timer =
                    new Timer(
                            key,
                            nanos.getAsLong()
                                    + (time.compareTo(LONGEST) > 0 ? LONGEST : time).toNanos());
            timers.put(key, timer);
            byTime.add(timer);
        });
    }

    /** Ends the gaps and delays that are over. */
    void advance() {
        long now = nanos.getAsLong();
        while (!recent.isEmpty() && now - recent.firstEntry().getValue() >= gap.toNanos()) {
            String key = recent.pollFirstEntry().getKey();
            if (held.remove(key)) {
                addChanged(key);
            }
        }
        while (!byTime.isEmpty() && now - byTime.first().at >= 0) {
            String key = byTime.removeFirst().key;
            timers.remove(key);
            addRoutine(key);
        }
    }

    boolean hasNext() {
        return !changed.isEmpty() || !routine.isEmpty();
    }

    String next() {
        lastWasRoutine = changed.isEmpty() || (!lastWasRoutine && owed <= 0 && !routine.isEmpty());
        String key = (lastWasRoutine ? routine : changed).removeFirst();
        handedOut = nanos.getAsLong();
        recent.putLast(key, handedOut);
        return key;
    }

    void clear() {
        changed.clear();
        routine.clear();
        held.clear();
        timers.clear();
        byTime.clear();
    }
}
