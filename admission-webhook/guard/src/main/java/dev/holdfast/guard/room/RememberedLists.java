package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest list of each node's pods, for {@link #LIFETIME}. A list costs the API server and
 * Holdfast more than all else that a binding needs, and a node with plenty of room can do without a
 * new one. Its memory is bounded. Safe for concurrent use.
 */
final class RememberedLists {
    /** How long a list is used. A pod created with a {@code nodeName} stays unseen that long. */
    static final Duration LIFETIME = Duration.ofSeconds(30);

    private static final int MAX_PODS = 4000;

    /** A node's pods, as the API server listed them at a time. */
    record Listed(Instant at, List<Occupant> pods) {
        /** An empty list takes memory too. */
        private int size() {
            return pods.size() + 1;
        }
    }

    /** The oldest first. */
    private final SequencedMap<String, Listed> byNode = new LinkedHashMap<>();

    private int pods;

    synchronized void put(String node, Listed listed) {
        @Nullable Listed before = byNode.putLast(node, listed);
        pods += listed.size() - (before == null ? 0 : before.size());
        while (pods > MAX_PODS) {
            forgetOldest();
        }
    }

    synchronized Optional<Listed> of(String node, Instant now) {
        return Optional.ofNullable(byNode.get(node)).filter(listed -> isRecent(listed, now));
    }

    /** Frees the memory of the lists that are too old to be used. */
    synchronized void expire(Instant now) {
        while (!byNode.isEmpty() && !isRecent(byNode.firstEntry().getValue(), now)) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        pods -= byNode.pollFirstEntry().getValue().size();
    }

    /** The clock may have been set back. */
    private static boolean isRecent(Listed listed, Instant now) {
        return !listed.at.isAfter(now) && listed.at.plus(LIFETIME).isAfter(now);
    }
}
