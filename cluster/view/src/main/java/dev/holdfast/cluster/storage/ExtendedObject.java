package dev.holdfast.cluster.storage;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds fields such as {@code @key} to a parsed object, for the paths of a storage profile to read,
 * without changing or copying the object. Holdfast's dumps keep only the fields that were read.
 * Copying would read every field, and so put the whole object into the dump.
 */
final class ExtendedObject extends AbstractMap<Object, Object> {
    private final Map<?, ?> object;
    private final Map<Object, Object> further = new HashMap<>();

    ExtendedObject(Map<?, ?> object) {
        this.object = object;
    }

    @Override
    public @Nullable Object put(Object name, Object value) {
        return further.put(name, value);
    }

    @Override
    public @Nullable Object get(Object name) {
        return further.containsKey(name) ? further.get(name) : object.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return further.containsKey(name) || object.containsKey(name);
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        Map<Object, Object> all = new HashMap<>(object);
        all.putAll(further);
        return all.entrySet();
    }

    /** Returns the objects in a list or a map. An object from a map has its key as {@code @key}. */
    static List<Map<Object, Object>> itemsOf(@Nullable Object listed) {
        List<Map<Object, Object>> items = new ArrayList<>();
        if (listed instanceof List<?> list) {
            for (Object each : list) {
                if (each instanceof Map<?, ?> fields) {
                    items.add(new ExtendedObject(fields));
                }
            }
        } else if (listed instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                if (value instanceof Map<?, ?> fields) {
                    Map<Object, Object> item = new ExtendedObject(fields);
                    item.put("@key", key);
                    items.add(item);
                }
            });
        }
        return items;
    }
}
