package dev.holdfast.controller.autoscaler;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How long the hints of one policy stay on members that may go again. The time doubles whenever
 * marks return soon, so a member that comes and goes does not have all others written each time.
 */
final class HintDamping {
    static final Duration SHORTEST = Duration.ofSeconds(5);
    static final Duration LONGEST = Duration.ofSeconds(80);

    /** Marks that return after this long begin with the shortest time again. */
    private static final Duration FORGOTTEN = Duration.ofMinutes(5);

    /** When the hints of members that may go are to come off, by name. */
    private final Map<String, Instant> ends = new HashMap<>();

    private Duration stay = SHORTEST;
    private Optional<Instant> removed = Optional.empty();

    /** Whether the hints of a member that may go now stay a while longer. */
    boolean keeps(String member, Instant now) {
        Instant end = ends.computeIfAbsent(member, _ -> now.plus(stay));
        // A clock that was set back must not keep them.
        if (now.isBefore(end) && !end.isAfter(now.plus(stay))) {
            return true;
        }
        removed = Optional.of(now);
        return false;
    }

    /** Takes note of a member that has no marks, or needs them. */
    void forget(String member) {
        ends.remove(member);
    }

    /** Forgets all but these members. */
    void retain(Set<String> members) {
        ends.keySet().retainAll(members);
    }

    /** Takes note that a member gets hints. */
    void marked(Instant now) {
        removed.ifPresent(at -> {
            Duration doubled = stay.multipliedBy(2);
            stay =
                    now.isAfter(at.plus(FORGOTTEN))
                            ? SHORTEST
                            : doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
        });
        removed = Optional.empty();
    }

    /** When the next marks are to come off. */
    Optional<Instant> next() {
        return ends.values().stream().min(Comparator.naturalOrder());
    }
}
