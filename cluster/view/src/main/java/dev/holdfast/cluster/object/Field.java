package dev.holdfast.cluster.object;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.policy.document.YamlFlags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A field of an object with the way to it. Absent fields read as Kubernetes' zero values; a value
 * of a wrong type is a {@link MalformedObjectException} that names the path.
 *
 * @param value the plain value, null when absent
 */
public record Field(@Nullable Object value, @Nullable Field parent, String name) {
    /** The whole object. */
    public static Field root(Map<?, ?> object) {
        return new Field(object, null, "");
    }

    /** A field of this object; absent when this is. */
    public Field at(String field) {
        if (value instanceof Map<?, ?> object) {
            return new Field(object.get(field), this, field);
        }
        if (value != null) {
            throw wrong("an object");
        }
        return new Field(null, this, field);
    }

    /** Whether there is a value. */
    public boolean isPresent() {
        return value != null;
    }

    /** The text, empty when absent; one instance where several objects say the same. */
    public String text() {
        if (value instanceof String text) {
            return SharedValues.of(text);
        }
        if (value != null) {
            throw wrong("a string");
        }
        return "";
    }

    /** The text, unless it is absent or empty. */
    public Optional<String> nonEmptyText() {
        String text = text();
        return text.isEmpty() ? Optional.empty() : SharedValues.of(Optional.of(text));
    }

    /** The text, which must be there. */
    public String requiredText() {
        String text = text();
        if (text.isEmpty()) {
            throw new MalformedObjectException(path(), "is needed");
        }
        return text;
    }

    /** True or false, also as Python writes them; false when absent. */
    public boolean flag() {
        return value != null && YamlFlags.of(value).orElseThrow(() -> wrong("true or false"));
    }

    /** A whole number that fits an int. */
    public int number(int whenAbsent) {
        return switch (value) {
            case null -> whenAbsent;
            case Integer number -> number;
            case Long number when number == number.intValue() -> number.intValue();
            // Tools that pass objects through Go's maps write 2e+09.
            case Double number when number == number.intValue() -> number.intValue();
            default -> throw wrong("a whole number below 2147483648");
        };
    }

    /** A map of strings, empty when absent. */
    public Map<String, String> texts() {
        return entries(false);
    }

    /** A map of quantities, which may be written as numbers; empty when absent. */
    public Map<String, String> quantities() {
        return entries(true);
    }

    private Map<String, String> entries(boolean numbers) {
        if (value == null) {
            return Map.of();
        }
        if (!(value instanceof Map<?, ?> object)) {
            throw wrong("an object");
        }
        Map<String, String> entries = HashMap.newHashMap(object.size());
        object.forEach((key, entry) -> {
            if (entry instanceof String text) {
                entries.put(SharedValues.of(String.valueOf(key)), SharedValues.of(text));
            } else if (numbers && entry instanceof Number number) {
                entries.put(
                        SharedValues.of(String.valueOf(key)), SharedValues.of(number.toString()));
            } else {
                throw at(String.valueOf(key)).wrong("a string (put it in quotes)");
            }
        });
        return entries;
    }

    /** The items of a list, none when absent. */
    public List<Field> items() {
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof List<?> list)) {
            throw wrong("a list");
        }
        List<Field> items = new ArrayList<>(list.size());
        for (Object item : list) {
            items.add(new Field(item, this, "[" + items.size() + "]"));
        }
        return items;
    }

    /** The texts of a list, none when absent. */
    public List<String> textItems() {
        return items().stream().map(Field::text).toList();
    }

    /** For example {@code spec.volumes[0].name}. */
    public String path() {
        if (parent == null) {
            return name;
        }
        String before = parent.path();
        return before.isEmpty() || name.startsWith("[") ? before + name : before + "." + name;
    }

    private MalformedObjectException wrong(String expected) {
        String given =
                switch (value) {
                    case null -> "null";
                    case Map<?, ?> _ -> "an object";
                    case List<?> _ -> "a list";
                    case String text -> Printable.quote(text);
                    default -> value.toString();
                };
        return new MalformedObjectException(
                List.of(new Problem(path(), "must be " + expected + ", not " + given)));
    }
}
