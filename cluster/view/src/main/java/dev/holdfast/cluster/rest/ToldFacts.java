package dev.holdfast.cluster.rest;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.RestRequests;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Remembers which facts of one REST server were passed on to Holdfast's view of the cluster, so
 * that only changes are passed on next.
 *
 * <p>Answers come from rounds, which poll everything, and from reads of single volumes. The two
 * overlap, so a slow round could undo what a newer read has found. Of two answers about a volume,
 * the one that was requested later therefore wins. Not thread-safe.
 */
final class ToldFacts {
    private final NavigableMap<ObjectId, List<StorageFact>> told = new TreeMap<>();

    /** When each volume was last requested alone, by the id that {@link #volumeOf} gives it. */
    private final Map<ObjectId, Long> readAlone = new HashMap<>();

    private long roundAsked = System.nanoTime();

    /**
     * Enters a round, and returns what it changes. An object that is gone has no facts.
     *
     * @param asked {@link System#nanoTime} of its start
     * @param doubtful gets the names of the volumes for which a later read disagrees with the
     *     round, so that they can be read again
     */
    Map<ObjectId, List<StorageFact>> round(
            Map<ObjectId, List<StorageFact>> facts, long asked, Consumer<String> doubtful) {
        roundAsked = asked;
        // Only the reads that were requested after the start of this round win over it.
        readAlone.values().removeIf(at -> at - asked < 0);
        Map<ObjectId, List<StorageFact>> changed = differences(told.keySet(), facts);
        for (ObjectId id : List.copyOf(changed.keySet())) {
            if (readAlone.containsKey(volumeOf(id))) {
                changed.remove(id);
                doubtful.accept(volumeOf(id).name());
            }
        }
        return enter(changed);
    }

    /**
     * Enters a read of all objects of some volumes, and returns what it changes. The read is
     * dropped if the last round began after it. Only a round tells that a whole volume is gone.
     */
    Map<ObjectId, List<StorageFact>> volumes(Map<ObjectId, List<StorageFact>> facts, long asked) {
        if (asked - roundAsked < 0) {
            return Map.of();
        }
        Set<ObjectId> before = new HashSet<>();
        for (ObjectId id : facts.keySet()) {
            ObjectId volume = volumeOf(id);
            readAlone.put(volume, asked);
            // The known objects of this volume: all ids that begin with its name and a slash.
            before.addAll(
                    told.subMap(
                                    named(id, volume.name() + '/'),
                                    named(id, volume.name() + (char) ('/' + 1)))
                            .keySet());
        }
        return enter(differences(before, facts));
    }

    private static ObjectId volumeOf(ObjectId id) {
        return named(id, RestRequests.OneVolume.nameIn(id.name()));
    }

    private static ObjectId named(ObjectId id, String name) {
        return new ObjectId(id.group(), id.kind(), "", name);
    }

    private Map<ObjectId, List<StorageFact>> differences(
            Set<ObjectId> before, Map<ObjectId, List<StorageFact>> facts) {
        Map<ObjectId, List<StorageFact>> changed = new HashMap<>();
        facts.forEach((id, said) -> {
            if (!said.equals(told.get(id))) {
                changed.put(id, said);
            }
        });
        before.stream()
                .filter(id -> !facts.containsKey(id))
                .forEach(id -> changed.put(id, List.of()));
        return changed;
    }

    private Map<ObjectId, List<StorageFact>> enter(Map<ObjectId, List<StorageFact>> changed) {
        changed.forEach((id, said) -> told.compute(id, (_, _) -> said.isEmpty() ? null : said));
        return changed;
    }

    /**
     * Adds an object's facts to those of a round. Unchanged facts reuse the remembered instances,
     * so that they are not in memory twice.
     */
    void share(ObjectId id, List<StorageFact> said, Map<ObjectId, List<StorageFact>> facts) {
        // Unlike get, floorEntry also returns the remembered instance of the key.
        var known = told.floorEntry(id);
        if (known != null && known.getKey().equals(id) && known.getValue().equals(said)) {
            facts.put(known.getKey(), known.getValue());
        } else {
            facts.put(id, said);
        }
    }
}
