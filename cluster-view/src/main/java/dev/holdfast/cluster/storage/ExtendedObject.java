package dev.holdfast.cluster.storage;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An object with further fields. A copy would read all of it, and a dump keeps what is read. */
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
}
