package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Some storage systems show that they run on a node by a heartbeat, a value that keeps changing.
 * When the storage there dies, the value only stops changing. This class detects that.
 *
 * <p>It measures on Holdfast's own clock how long a value has stayed the same, so clock skew does
 * not matter. That time does not run while Holdfast's data about the storage system is not fresh,
 * or a broken watch would make every node look down.
 */
final class StorageHeartbeats {
    private final Map<Key, Pulse> pulses = new HashMap<>();
    private final Set<String> unheard = new HashSet<>();
    private long now;
    private boolean running;

    /**
     * Enters the heartbeats that an object has now.
     *
     * @return the storage profiles for which the object's heartbeat is overdue
     */
    Set<String> enter(ObjectId id, List<StorageFact.NodeOf> facts) {
        Set<String> silent = new HashSet<>();
        if (facts.isEmpty()) {
            pulses.keySet().removeIf(key -> key.id.equals(id));
            return silent;
        }
        for (StorageFact.NodeOf fact : facts) {
            if (fact.beat().isEmpty()) {
                continue;
            }
            Key key = new Key(id, fact.profile());
            @Nullable Pulse before = pulses.get(key);
            if (before == null || !before.beat.equals(fact.beat().get())) {
                pulses.put(key, new Pulse(fact.beat().get(), now, false));
            } else if (before.silent) {
                silent.add(fact.profile());
            }
        }
        return silent;
    }

    /** Sets whether the heartbeats of a storage profile reach Holdfast. */
    void hear(String profile, boolean heard) {
        if (heard) {
            unheard.remove(profile);
        } else {
            unheard.add(profile);
        }
    }

    /** Advances the clock, and returns the objects whose heartbeat has just become overdue. */
    List<ObjectId> tick(long nanos) {
        long passed = running ? nanos - now : 0;
        now = nanos;
        boolean first = !running;
        running = true;
        List<ObjectId> fallen = new ArrayList<>();
        pulses.replaceAll((key, pulse) -> {
            // Heartbeats that were entered before the first tick start to age now.
            if (first) {
                return new Pulse(pulse.beat, now, pulse.silent);
            }
            // While Holdfast has no fresh data about the system, its heartbeats do not age.
            if (unheard.contains(key.profile)) {
                return new Pulse(pulse.beat, pulse.since + passed, pulse.silent);
            }
            boolean silent = now - pulse.since > pulse.beat.within().toNanos();
            if (silent && !pulse.silent) {
                fallen.add(key.id);
                return new Pulse(pulse.beat, pulse.since, true);
            }
            return pulse;
        });
        return fallen;
    }

    private record Key(ObjectId id, String profile) {}

    /** A heartbeat's last value, when it was first seen, and whether the next one is overdue. */
    private record Pulse(StorageFact.Beat beat, long since, boolean silent) {}
}
