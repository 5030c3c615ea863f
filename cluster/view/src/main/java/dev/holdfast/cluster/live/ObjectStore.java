package dev.holdfast.cluster.live;

import static java.util.Objects.requireNonNull;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.cluster.document.TracedTree;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.WorkloadHostPaths;
import dev.holdfast.kube.ObjectTree;
import dev.holdfast.policy.WellKnown;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the watched objects of one kind that presets (descriptions of database software) read, such
 * as an operator's custom resources, as trees of maps and lists. Tenants write these objects, so
 * each namespace has a size limit. Beyond it, the namespace's objects count as unknown. One thread
 * changes the store, and any may read it.
 */
final class ObjectStore {
    /** The limit for one namespace. A tenant's objects must not fill the heap. */
    static final long MOST_BYTES = 16 << 20;

    /** Stands for an object that did not fit within the limit. */
    private static final Map<?, ?> LEFT_OUT = Map.of();

    private final Map<String, SortedMap<String, Map<?, ?>>> objects = new HashMap<>();
    private final Map<String, Long> bytes = new HashMap<>();
    private boolean roomAgain;

    /** Stores an object, and returns whether anything that presets read has changed. */
    synchronized boolean put(Map<?, ?> object) {
        ObjectId id = ObjectId.of(object);
        Map<?, ?> read =
                id.is("apps", "Deployment") || id.is("batch", "CronJob")
                        ? workload(id, object)
                        : reduced(object);
        SortedMap<String, Map<?, ?>> its =
                objects.computeIfAbsent(id.namespace(), _ -> new TreeMap<>());
        @Nullable Map<?, ?> before = its.get(id.name());
        long others =
                bytes.getOrDefault(id.namespace(), 0L)
                        - (before == null ? 0 : ObjectTree.bytes(before));
        Map<?, ?> kept = others + ObjectTree.bytes(read) > MOST_BYTES ? LEFT_OUT : read;
        its.put(id.name(), kept);
        bytes.put(id.namespace(), others + ObjectTree.bytes(kept));
        return !kept.equals(before);
    }

    /**
     * Reduces a Deployment or a CronJob to its replica count, Holdfast's annotations and labels,
     * and what tells of its hostPaths. Nothing else is read, and a large cluster has tens of
     * thousands.
     */
    private static Map<?, ?> workload(ObjectId id, Map<?, ?> object) {
        Field metadata = Field.root(object).at("metadata");
        Map<String, Object> kept =
                new HashMap<>(
                        Map.of(
                                "namespace", SharedValues.of(id.namespace()),
                                "name", id.name(),
                                "annotations", own(metadata.at("annotations")),
                                "labels", own(metadata.at("labels"))));
        if (WorkloadHostPaths.hasAny(object)) {
            metadata.at("creationTimestamp")
                    .nonEmptyText()
                    .ifPresent(time -> kept.put("creationTimestamp", time));
        }
        return Map.of(
                "apiVersion", SharedValues.of(id.group() + "/v1"),
                "kind", SharedValues.of(id.kind()),
                "metadata", Map.copyOf(kept),
                "spec", spec(object));
    }

    private static Map<?, ?> spec(Map<?, ?> workload) {
        Object replicas = Field.root(workload).at("spec").at("replicas").number(1);
        if (!WorkloadHostPaths.hasAny(workload)) {
            return SharedValues.of(Map.of("replicas", replicas));
        }
        TracedTree traced = new TracedTree(workload);
        var _ = WorkloadHostPaths.read(traced.object());
        Map<Object, Object> spec =
                new HashMap<>((Map<?, ?>) requireNonNull(traced.copy().get("spec")));
        spec.put("replicas", replicas);
        return Map.copyOf(spec);
    }

    private static Map<String, String> own(Field entries) {
        Map<String, String> own = new HashMap<>(entries.texts());
        own.keySet().removeIf(key -> !key.contains(WellKnown.OWN));
        return Map.copyOf(own);
    }

    /** Removes an object, and returns whether it was there. */
    synchronized boolean remove(ObjectId id) {
        @Nullable SortedMap<String, Map<?, ?>> its = objects.get(id.namespace());
        @Nullable Map<?, ?> before = its == null ? null : its.remove(id.name());
        if (before != null) {
            bytes.merge(id.namespace(), -ObjectTree.bytes(before), Long::sum);
        }
        roomAgain |=
                its != null
                        && bytes.getOrDefault(id.namespace(), 0L) < MOST_BYTES / 2
                        && its.containsValue(LEFT_OUT);
        if (its != null && its.isEmpty()) {
            objects.remove(id.namespace());
            bytes.remove(id.namespace());
        }
        return before != null;
    }

    /** Whether a new list would bring objects that found no room before. */
    synchronized boolean hasRoomAgain() {
        return roomAgain;
    }

    /**
     * Returns a copy of a namespace's objects, sorted by name; the empty name gives all namespaces.
     * The result is empty if some objects did not fit.
     */
    synchronized Optional<Map<String, Map<?, ?>>> in(String namespace) {
        SortedMap<String, Map<?, ?>> copy =
                new TreeMap<>(objects.getOrDefault(namespace, new TreeMap<>()));
        if (namespace.isEmpty()) {
            objects.forEach(
                    (in, its) -> its.forEach((name, object) -> copy.put(in + "/" + name, object)));
        }
        return copy.containsValue(LEFT_OUT) ? Optional.empty() : Optional.of(copy);
    }

    /** Drops the resourceVersion, which changes all the time, and kubectl's copy of the spec. */
    private static Map<?, ?> reduced(Map<?, ?> object) {
        Map<Object, Object> metadata =
                new HashMap<>((Map<?, ?>) Objects.requireNonNull(object.get("metadata")));
        metadata.remove("resourceVersion");
        if (metadata.get("annotations") instanceof Map<?, ?> all) {
            Map<Object, Object> annotations = new HashMap<>(all);
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
            metadata.put("annotations", annotations);
        }
        Map<Object, Object> tree = new HashMap<>(object);
        tree.put("metadata", metadata);
        return tree;
    }
}
