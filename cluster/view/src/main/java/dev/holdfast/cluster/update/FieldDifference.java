package dev.holdfast.cluster.update;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.Quantity;
import dev.holdfast.policy.document.ValuePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field in which a manifest differs from the stored object, after defaults.
 *
 * @param path the names that lead to it. The items of a list share their list's path
 * @param stored the stored value, if the manifest lacks the field
 */
record FieldDifference(List<String> path, Kind kind, Optional<Object> stored) {
    private static final Set<String> QUANTITIES =
            Set.of("requests", "limits", "overhead", "sizeLimit", "divisor", "size");

    /** What an apply does to the field. */
    enum Kind {
        CHANGED,
        /** It may change it or not. */
        DOUBTFUL,
        /** It leaves it, since somebody else has set it. */
        OF_OTHERS
    }

    /** Returns the differences in the spec, the labels and the annotations of two objects. */
    static List<FieldDifference> between(Map<?, ?> manifest, Map<?, ?> stored) {
        List<FieldDifference> found = new ArrayList<>();
        LastApply last = LastApply.of(stored);
        for (List<String> path :
                List.of(
                        List.of("spec"),
                        List.of("metadata", "labels"),
                        List.of("metadata", "annotations"))) {
            ValuePath place = ValuePath.of(String.join(".", path));
            LastApply its = last;
            for (String name : path) {
                its = its.at(name);
            }
            new Place(path, its, Map.of(), found).compare(place.read(manifest), place.read(stored));
        }
        return found;
    }

    /** The path with dots, such as {@code spec.template.spec.containers.image}. */
    String text() {
        return String.join(".", path);
    }

    /**
     * One place in both objects.
     *
     * @param beside the manifest's fields around it
     */
    private record Place(
            List<String> path, LastApply last, Map<?, ?> beside, List<FieldDifference> found) {
        void compare(@Nullable Object wanted, @Nullable Object stored) {
            if (wanted == null || stored == null) {
                Object only = wanted == null ? stored : wanted;
                if (only != null && !ApiDefaults.isSameAsAbsent(path, only, beside)) {
                    compareWithAbsent(only, wanted != null);
                }
            } else if (wanted instanceof Map<?, ?> fields
                    && stored instanceof Map<?, ?> storedFields) {
                compareFields(fields, storedFields);
            } else if (wanted instanceof List<?> items && stored instanceof List<?> storedItems) {
                compareItems(items, storedItems);
            } else if (!isSameValue(wanted, stored)) {
                add(Kind.CHANGED, Optional.empty());
            }
        }

        private void compareWithAbsent(Object only, boolean inManifest) {
            if (only instanceof Map<?, ?> fields && !fields.isEmpty()) {
                compareFields(inManifest ? fields : Map.of(), inManifest ? Map.of() : fields);
            } else if (!inManifest) {
                add(last.ofMissingField(), Optional.of(only));
            } else {
                // Whether the API server keeps a zero value depends on the field's type in Go.
                boolean zero =
                        Set.of("{}", "false", "0").contains(only.toString())
                                && !(only instanceof String);
                add(zero ? Kind.DOUBTFUL : Kind.CHANGED, Optional.empty());
            }
        }

        private void compareFields(Map<?, ?> wanted, Map<?, ?> stored) {
            Set<Object> names = new LinkedHashSet<>(wanted.keySet());
            names.addAll(stored.keySet());
            for (Object name : names) {
                List<String> inner =
                        Stream.concat(path.stream(), Stream.of(String.valueOf(name))).toList();
                new Place(inner, last.at(String.valueOf(name)), wanted, found)
                        .compare(wanted.get(name), stored.get(name));
            }
        }

        /** An apply merges the items that have names, and replaces other lists. */
        private void compareItems(List<?> wanted, List<?> stored) {
            Map<Object, Object> wantedByName = byName(wanted);
            Map<Object, Object> storedByName = byName(stored);
            if (wantedByName.size() == wanted.size() && storedByName.size() == stored.size()) {
                if (!storedByName.keySet().stream()
                        .filter(wantedByName::containsKey)
                        .toList()
                        .equals(List.copyOf(wantedByName.keySet()))) {
                    add(Kind.CHANGED, Optional.empty());
                }
                storedByName.forEach((name, item) -> {
                    Place place = new Place(path, last.item(name), Map.of(), found);
                    if (wantedByName.containsKey(name)) {
                        place.compare(wantedByName.get(name), item);
                    } else {
                        place.add(place.last.ofMissingField(), Optional.of(item));
                    }
                });
            } else if (wanted.size() != stored.size()) {
                add(Kind.CHANGED, Optional.empty());
            } else {
                for (int i = 0; i < wanted.size(); i++) {
                    new Place(path, last.item(i), Map.of(), found)
                            .compare(wanted.get(i), stored.get(i));
                }
            }
        }

        private static Map<Object, Object> byName(List<?> items) {
            Map<Object, Object> named = new LinkedHashMap<>();
            for (Object item : items) {
                if (item instanceof Map<?, ?> fields && fields.get("name") instanceof String name) {
                    named.put(name, item);
                }
            }
            return named;
        }

        private boolean isSameValue(Object wanted, Object stored) {
            if (wanted instanceof Number one && stored instanceof Number other) {
                return one.doubleValue() == other.doubleValue();
            }
            if (wanted.toString().equals(stored.toString())) {
                return true;
            }
            try {
                return path.stream()
                                .skip(Math.max(0, path.size() - 2))
                                .anyMatch(QUANTITIES::contains)
                        && Quantity.amount(new Field(wanted, null, ""))
                                == Quantity.amount(new Field(stored, null, ""));
            } catch (MalformedObjectException _) {
                return false;
            }
        }

        private void add(Kind kind, Optional<Object> stored) {
            found.add(new FieldDifference(path, kind, stored));
        }
    }
}
