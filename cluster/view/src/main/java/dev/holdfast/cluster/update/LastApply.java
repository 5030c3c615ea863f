package dev.holdfast.cluster.update;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the last apply of an object has set, at one place in the object. A stored field that a
 * manifest lacks is removed if the last apply had it, and stays if somebody else has set it.
 *
 * @param fields the part of the record at this place; null if the last apply had nothing here
 */
record LastApply(Source source, @Nullable Object fields) {
    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    /** Where the record comes from. */
    enum Source {
        /** The annotation of {@code kubectl apply}. */
        ANNOTATION,
        /** The {@code managedFields} of a server-side apply. */
        APPLIED_FIELDS,
        /** The {@code managedFields} of Helm 3 and the like, which include defaults. */
        UPDATED_FIELDS,
        /** Nothing: kubectl hides {@code managedFields}. */
        NONE
    }

    /**
     * Reads the record of a stored object. There is none if several managers may be its applier.
     */
    static LastApply of(Map<?, ?> stored) {
        Map<?, ?> metadata = asMap(stored.get("metadata"));
        List<Map<?, ?>> managers =
                (metadata.get("managedFields") instanceof List<?> all ? all : List.of())
                        .stream()
                                .<Map<?, ?>>map(LastApply::asMap)
                                .filter(entry ->
                                        entry.get("subresource") == null
                                                && asMap(entry.get("fieldsV1"))
                                                        .containsKey("f:spec"))
                                .toList();
        List<Map<?, ?>> appliers =
                managers.stream().anyMatch(LastApply::applies)
                        ? managers.stream().filter(LastApply::applies).toList()
                        : managers;
        if (appliers.size() > 1) {
            return new LastApply(Source.NONE, null);
        }
        Optional<LastApply> managed = appliers.stream().findFirst().map(LastApply::ofManager);
        // The annotation may be left over from before Helm took the object over.
        boolean current = managed.map(LastApply::hasAnnotation).orElse(true);
        if (current && asMap(metadata.get("annotations")).get(ANNOTATION) instanceof String json) {
            try {
                return new LastApply(
                        Source.ANNOTATION, JsonMapper.shared().readValue(json, Map.class));
            } catch (JacksonException _) {
                return new LastApply(Source.NONE, null);
            }
        }
        return managed.orElse(new LastApply(Source.NONE, null));
    }

    private static LastApply ofManager(Map<?, ?> entry) {
        return new LastApply(
                "Apply".equals(entry.get("operation"))
                        ? Source.APPLIED_FIELDS
                        : Source.UPDATED_FIELDS,
                entry.get("fieldsV1"));
    }

    /** An operator that writes its resource back, and {@code kubectl edit}, are managers too. */
    private static boolean applies(Map<?, ?> entry) {
        LastApply its = ofManager(entry);
        return its.source == Source.APPLIED_FIELDS
                || its.hasAnnotation()
                || String.valueOf(entry.get("manager")).startsWith("helm");
    }

    private boolean hasAnnotation() {
        return at("metadata").at("annotations").at(ANNOTATION).fields != null;
    }

    private static Map<?, ?> asMap(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    /** Returns the record for a field of the object at this place. */
    LastApply at(String name) {
        if (source == Source.ANNOTATION) {
            return new LastApply(source, asMap(fields).get(name));
        }
        return isWhole() ? asWhole() : new LastApply(source, asMap(fields).get("f:" + name));
    }

    /** Returns the record for the item of this name in the list at this place. */
    LastApply item(Object name) {
        if (fields instanceof List<?> items) {
            return new LastApply(
                    source,
                    items.stream()
                            .filter(item -> name.equals(asMap(item).get("name")))
                            .findFirst()
                            .orElse(null));
        }
        List<String> keys = asMap(fields).keySet().stream().map(String::valueOf).toList();
        // Ports and mounts have names, but other keys.
        return keys.stream().noneMatch(key -> key.startsWith("k:{\"name\":"))
                ? asWhole()
                : new LastApply(source, asMap(fields).get("k:{\"name\":\"" + name + "\"}"));
    }

    /** Returns the record for the item at an index of the list at this place. */
    LastApply item(int index) {
        return fields instanceof List<?> items
                ? new LastApply(source, index < items.size() ? items.get(index) : null)
                : asWhole();
    }

    private boolean isWhole() {
        return fields instanceof Map<?, ?> map && map.isEmpty();
    }

    /** The record does not say what is inside a value that is managed as a whole. */
    private LastApply asWhole() {
        return fields == null ? this : new LastApply(Source.NONE, null);
    }

    /** Returns what an apply does to the stored field at this place if the manifest lacks it. */
    FieldDifference.Kind ofMissingField() {
        if (source == Source.NONE || (source == Source.UPDATED_FIELDS && fields != null)) {
            return FieldDifference.Kind.DOUBTFUL;
        }
        return fields == null ? FieldDifference.Kind.OF_OTHERS : FieldDifference.Kind.CHANGED;
    }
}
