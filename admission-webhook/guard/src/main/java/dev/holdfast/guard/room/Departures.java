package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The pods that have lately stopped waiting for a node. The watch of unbound pods does not tell
 * whether a pod was bound or deleted, or which node it got. Its memory is bounded. Safe for
 * concurrent use.
 */
final class Departures {
    /** The API server's cache may have been behind when it answered a list. */
    private static final Duration CACHE_LAG = Duration.ofSeconds(2);

    private record Departure(Occupant pod, Instant at, int size) {}

    private final Deque<Departure> oldestFirst = new ArrayDeque<>();
    private int totalSize;

    /** A pod that left until then may be missing. */
    private Instant lastGap = Instant.MIN;

    synchronized void add(UnboundPods.Pending pending, Instant now) {
        Occupant pod = pending.pod();
        Occupant bound =
                new Occupant(pod.pod(), false, 0, now.getEpochSecond(), Occupant.Attempt.NONE);
        oldestFirst.addLast(new Departure(bound, now, pending.size()));
        totalSize += pending.size();
        while (totalSize > UnboundPods.MAX_TOTAL_SIZE) {
            forgetOldest();
        }
    }

    /** Takes note that pods may have been bound unseen until now. */
    synchronized void missed(Instant now) {
        lastGap = now;
    }

    /** Returns the pods that a list of that time may lack, or empty if some are not known. */
    synchronized Optional<List<Occupant>> since(Instant listed) {
        Instant start = listed.minus(CACHE_LAG);
        return lastGap.isBefore(start)
                ? Optional.of(
                        oldestFirst.reversed().stream()
                                .takeWhile(departure -> !departure.at.isBefore(start))
                                .map(Departure::pod)
                                .toList())
                : Optional.empty();
    }

    /** Frees the memory of the pods that every remembered list has. */
    synchronized void expire(Instant now) {
        Instant limit = now.minus(RememberedLists.LIFETIME).minus(CACHE_LAG);
        while (!oldestFirst.isEmpty() && oldestFirst.getFirst().at.isBefore(limit)) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        Departure oldest = oldestFirst.removeFirst();
        totalSize -= oldest.size;
        if (oldest.at.isAfter(lastGap)) {
            lastGap = oldest.at;
        }
    }
}
