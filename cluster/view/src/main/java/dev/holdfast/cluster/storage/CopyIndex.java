package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.ListedCopy;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.storage.VolumeRetention;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the objects of one storage system with PersistentVolumes, to tell which nodes have the
 * copies (replicas) of each volume. The answer depends on several objects, such as Longhorn's
 * Volume, Replicas and Nodes, and these may arrive in any order.
 *
 * <p>So their facts are indexed by <i>key</i>, the storage system's name for a volume. A change
 * returns the keys that it affects, and only those volumes need to be worked out again. Not
 * thread-safe: it belongs to the thread that builds the view of the cluster.
 */
public final class CopyIndex {
    private final StorageProfile profile;
    private final Map<String, TreeMap<ObjectId, List<ListedCopy>>> copies = new HashMap<>();
    private final Map<String, TreeMap<ObjectId, StorageFact.VolumeOf>> wanted = new HashMap<>();
    private final Map<ObjectId, List<StorageFact>> facts = new HashMap<>();
    private final Map<String, Set<String>> volumesByKey = new HashMap<>();
    private final Map<String, Set<String>> keysByNode = new HashMap<>();
    private final Map<String, Map<String, Copy.State>> disksByNode = new HashMap<>();
    private final Map<String, ObjectId> objectsOfDisks = new HashMap<>();
    private final Map<String, String> keysByAlias = new HashMap<>();
    private final Set<ObjectId> objectsWithHealth = new HashSet<>();
    private Trust trust = new Trust.Fresh();

    /** Creates an empty index for the storage system that a profile describes. */
    public CopyIndex(StorageProfile profile) {
        this.profile = profile;
    }

    /** Returns the profile of the storage system. */
    public StorageProfile profile() {
        return profile;
    }

    /** Enters a volume; its copies may be known or come later. */
    public void add(PersistentVolume volume) {
        volumesByKey
                .computeIfAbsent(profile.join().key(volume), _ -> new HashSet<>())
                .add(volume.name());
    }

    public boolean hasVolumes() {
        return !volumesByKey.isEmpty();
    }

    /** Returns why the storage system cannot be read; empty if it can. */
    public Optional<String> whyUnread() {
        return trust instanceof Trust.Lost(String cause) ? Optional.of(cause) : Optional.empty();
    }

    /** Whether an object of the storage system speaks of the volume with a key. */
    public boolean lists(String key) {
        return copies.containsKey(key) || wanted.containsKey(key);
    }

    /** The objects that speak of the copies of the volume with a key, and of their disks. */
    public List<ObjectId> objectsOf(String key) {
        var listed = copies.getOrDefault(key, new TreeMap<>());
        return Stream.concat(
                        listed.keySet().stream(),
                        listed.values().stream()
                                .flatMap(List::stream)
                                .flatMap(
                                        copy -> Stream.ofNullable(objectsOfDisks.get(copy.node()))))
                .toList();
    }

    /** Returns by node and disk the best state that a copy there can have. */
    public Map<String, Map<String, Copy.State>> disks() {
        return trust instanceof Trust.Fresh ? Map.copyOf(disksByNode) : Map.of();
    }

    /** Forgets a volume. */
    public void remove(PersistentVolume volume) {
        drop(volumesByKey, profile.join().key(volume), volume.name());
    }

    /**
     * Replaces the facts of one object. An empty list means that the object is gone.
     *
     * @return the keys of the volumes whose copies may have changed
     */
    public Set<String> put(ObjectId id, List<StorageFact> said) {
        // The object of a node changes all the time, and mostly says nothing new about its copies.
        if (said.equals(facts.getOrDefault(id, List.of()))) {
            return Set.of();
        }
        boolean noDisks = disksByNode.isEmpty();
        boolean noObjects = facts.isEmpty();
        boolean noHealth = objectsWithHealth.isEmpty();
        Set<String> keys = new HashSet<>();
        for (StorageFact before : facts.getOrDefault(id, List.of())) {
            leave(id, before, keys);
        }
        for (StorageFact fact : said) {
            enter(id, fact, keys);
        }
        if (said.isEmpty()) {
            facts.remove(id);
        } else {
            facts.put(id, List.copyOf(said));
        }
        // A missing disk or volume counts as gone only while some disk or object is known. So
        // the first one to come and the last one to go affect every volume. The same holds for
        // records of health.
        if (noDisks != disksByNode.isEmpty()
                || noObjects != facts.isEmpty()
                || noHealth != objectsWithHealth.isEmpty()) {
            keys.addAll(allKeys());
        }
        return keys;
    }

    private void enter(ObjectId id, StorageFact fact, Set<String> keys) {
        switch (fact) {
            case StorageFact.CopiesOf(_, String key, List<ListedCopy> listed) -> {
                copies.computeIfAbsent(key, _ -> new TreeMap<>()).put(id, listed);
                if (listed.stream().anyMatch(copy -> copy.health() == ListedCopy.Health.RECORDED)) {
                    objectsWithHealth.add(id);
                }
                listed.forEach(copy ->
                        keysByNode.computeIfAbsent(copy.node(), _ -> new HashSet<>()).add(key));
                keys.add(key);
            }
            case StorageFact.DisksOf(_, String node, var states) -> {
                disksByNode.put(node, states);
                objectsOfDisks.put(node, id);
                keys.addAll(keysByNode.getOrDefault(node, Set.of()));
            }
            case StorageFact.VolumeOf volume -> {
                wanted.computeIfAbsent(volume.key(), _ -> new TreeMap<>()).put(id, volume);
                if (!volume.alias().isEmpty()) {
                    keysByAlias.put(volume.alias(), volume.key());
                }
                keys.add(volume.key());
            }
            case StorageFact.NodeOf _,
                    StorageFact.VoteOf _,
                    StorageFact.DeletesPodsOf _,
                    StorageFact.Does _,
                    StorageFact.LeastFree _,
                    StorageFact.PlacementSetting _,
                    StorageFact.ChangedDisks _,
                    StorageFact.RoomOf _,
                    StorageFact.Closed _ -> {}
        }
    }

    private void leave(ObjectId id, StorageFact fact, Set<String> keys) {
        switch (fact) {
            case StorageFact.CopiesOf(_, String key, List<ListedCopy> listed) -> {
                TreeMap<ObjectId, List<ListedCopy>> rest =
                        copies.getOrDefault(key, new TreeMap<>());
                rest.remove(id);
                if (rest.isEmpty()) {
                    copies.remove(key);
                }
                objectsWithHealth.remove(id);
                listed.forEach(copy -> leaveNode(copy.node(), key, rest));
                keys.add(key);
            }
            case StorageFact.DisksOf(_, String node, _) -> {
                disksByNode.remove(node);
                objectsOfDisks.remove(node);
                keys.addAll(keysByNode.getOrDefault(node, Set.of()));
            }
            case StorageFact.VolumeOf volume -> {
                TreeMap<ObjectId, StorageFact.VolumeOf> rest =
                        wanted.getOrDefault(volume.key(), new TreeMap<>());
                rest.remove(id);
                if (rest.isEmpty()) {
                    wanted.remove(volume.key());
                }
                if (keysByAlias.remove(volume.alias(), volume.key())) {
                    keys.add(volume.alias());
                }
                keys.add(volume.key());
            }
            case StorageFact.NodeOf _,
                    StorageFact.VoteOf _,
                    StorageFact.DeletesPodsOf _,
                    StorageFact.Does _,
                    StorageFact.LeastFree _,
                    StorageFact.PlacementSetting _,
                    StorageFact.ChangedDisks _,
                    StorageFact.RoomOf _,
                    StorageFact.Closed _ -> {}
        }
    }

    private void leaveNode(String node, String key, Map<ObjectId, List<ListedCopy>> rest) {
        boolean still =
                rest.values().stream()
                        .anyMatch(list -> list.stream().anyMatch(c -> c.node().equals(node)));
        if (!still) {
            drop(keysByNode, node, key);
        }
    }

    /**
     * Sets how far the storage system's objects can be trusted.
     *
     * @return the keys of the volumes whose copies may have changed
     */
    public Set<String> trust(Trust changed) {
        if (changed.equals(trust)) {
            return Set.of();
        }
        trust = changed;
        return allKeys();
    }

    private Set<String> allKeys() {
        Set<String> keys = new HashSet<>(volumesByKey.keySet());
        keys.addAll(copies.keySet());
        keys.addAll(wanted.keySet());
        return keys;
    }

    /**
     * The keys of the volumes with a copy on a node, by the storage system's name for that node.
     */
    public Set<String> keysOn(String storageNode) {
        return Set.copyOf(keysByNode.getOrDefault(storageNode, Set.of()));
    }

    /** The names of the PersistentVolumes that name a key, or its alias. */
    public Set<String> persistentVolumes(String key) {
        Set<String> names = new HashSet<>(volumesByKey.getOrDefault(key, Set.of()));
        for (StorageFact.VolumeOf volume : wanted.getOrDefault(key, new TreeMap<>()).values()) {
            // An alias does not count if it is another volume's key.
            if (!volume.alias().isEmpty() && !wanted.containsKey(volume.alias())) {
                names.addAll(volumesByKey.getOrDefault(volume.alias(), Set.of()));
            }
        }
        return names;
    }

    /**
     * Returns what the storage system calls a PersistentVolume. The key of one volume comes before
     * an equal alias of another.
     */
    public String keyOf(PersistentVolume volume) {
        String key = profile.join().key(volume);
        return wanted.containsKey(key) ? key : keysByAlias.getOrDefault(key, key);
    }

    /**
     * Returns where the copies of a volume are, as far as that is known.
     *
     * @param nodeName translates the storage system's name for a node into the name of the Node
     */
    public Copies copies(PersistentVolume volume, String key, UnaryOperator<String> nodeName) {
        return profile.copies().isEmpty()
                ? AffinityCopies.of(volume)
                : reading(volume, key).copies(nodeName);
    }

    /**
     * Returns whether a volume's data is still wanted, by its PersistentVolume and by what the
     * storage system says.
     */
    public VolumeRetention retention(PersistentVolume volume, String key) {
        if (profile.copies().isEmpty()
                || volume.retention() == VolumeRetention.RELEASED_FOR_DELETION) {
            return volume.retention();
        }
        // Available says nothing here: a restored backup has data before its first claim.
        VolumeRetention kept =
                volume.retention() == VolumeRetention.AVAILABLE
                        ? VolumeRetention.KEPT
                        : volume.retention();
        if (!(trust instanceof Trust.Fresh)) {
            return kept;
        }
        if (!lists(key)) {
            // If the storage system has no objects at all, a missing volume proves nothing.
            return facts.isEmpty() ? kept : VolumeRetention.NOT_IN_STORAGE;
        }
        return reading(volume, key).isBeingDeleted() ? VolumeRetention.BEING_DELETED : kept;
    }

    private VolumeReading reading(PersistentVolume volume, String key) {
        return new VolumeReading(
                profile,
                trust,
                volume,
                key,
                Optional.ofNullable(copies.get(key))
                        .map(found -> found.values().stream().flatMap(List::stream).toList()),
                wanted.getOrDefault(key, new TreeMap<>()).values(),
                disksByNode,
                !objectsWithHealth.isEmpty());
    }

    private static void drop(Map<String, Set<String>> map, String key, String value) {
        @Nullable Set<String> values = map.get(key);
        if (values != null) {
            values.remove(value);
            if (values.isEmpty()) {
                map.remove(key);
            }
        }
    }

    /** How far what a storage system last said can be trusted. */
    public sealed interface Trust {
        /** The storage system's objects are up to date. */
        record Fresh() implements Trust {}

        /**
         * Nothing was heard of the storage system for a while. Its copies still count, and are
         * marked as stale.
         */
        record Stale() implements Trust {}

        /**
         * The last answer is too old, or there never was one. Only a volume's node affinity can
         * tell where its data is.
         */
        record Lost(String cause) implements Trust {}
    }
}
