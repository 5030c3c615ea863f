package dev.holdfast.kube;

import java.util.HashMap;
import java.util.Map;

/**
 * The fields of a value that nobody reads, as a tree of names. The items of a list share one.
 * Immutable.
 */
public final class UnreadFields {
    /** Every field is read. */
    public static final UnreadFields NOTHING = new UnreadFields();

    private final Map<String, UnreadFields> fields = new HashMap<>();
    private boolean all;

    private UnreadFields() {}

    /**
     * The fields of objects of the API version {@code v1}.
     *
     * @param table lines of a path that begins with the kind, and names: {@code Node.status images
     *     nodeInfo}
     */
    public static UnreadFields of(String table) {
        UnreadFields kinds = new UnreadFields();
        for (String line : table.split("\n", 0)) {
            String[] words = line.strip().split(" ", 0);
            UnreadFields parent = kinds;
            for (String name : words[0].split("\\.", 0)) {
                parent = parent.add(name);
            }
            for (int i = 1; i < words.length; i++) {
                parent.add(words[i]).all = true;
            }
        }
        return kinds;
    }

    private UnreadFields add(String name) {
        return fields.computeIfAbsent(name, _ -> new UnreadFields());
    }

    /** The same for one kind, or for one field of the value. */
    public UnreadFields at(String name) {
        return fields.getOrDefault(name, NOTHING);
    }

    /** The same for the objects of a resource. */
    public UnreadFields of(ApiResource resource) {
        return resource.group().isEmpty() ? at(resource.kind()) : NOTHING;
    }

    /** Whether the whole value is not read. */
    public boolean isAll() {
        return all;
    }
}
