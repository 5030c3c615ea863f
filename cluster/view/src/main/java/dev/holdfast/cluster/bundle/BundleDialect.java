package dev.holdfast.cluster.bundle;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tools that collect support bundles alter the objects that they save. Troubleshoot redacts values
 * and may omit the kind, and Rancher's kit writes {@code "null"} for empty values. This class
 * undoes that as far as possible, so that the usual readers accept the objects.
 */
final class BundleDialect {
    /** What Troubleshoot writes instead of a value that it redacts. */
    private static final String HIDDEN = "***HIDDEN***";

    private static final Pattern UNQUOTED =
            Pattern.compile("(\\s*+(?:- )*+(?:[\\w./-]++: )?)(\\*\\*\\*HIDDEN\\*\\*\\*.*)(\\R?)");

    /** What Rancher's kit writes for null and for the empty string alike. */
    private static final String NULL = "null";

    /** Maps in which a key with an empty value means something. */
    private static final Set<String> OF_TEXTS =
            Set.of("labels", "annotations", "matchLabels", "nodeSelector");

    /** The apiVersion and kind of resources that Troubleshoot may write without them. */
    private static final Map<String, List<String>> TYPES =
            Map.of(
                    "nodes", List.of("v1", "Node"),
                    "namespaces", List.of("v1", "Namespace"),
                    "pods", List.of("v1", "Pod"),
                    "configmaps", List.of("v1", "ConfigMap"),
                    "persistentvolumes", List.of("v1", "PersistentVolume"),
                    "persistentvolumeclaims", List.of("v1", "PersistentVolumeClaim"),
                    "statefulsets.apps", List.of("apps/v1", "StatefulSet"),
                    "poddisruptionbudgets.policy", List.of("policy/v1", "PodDisruptionBudget"),
                    "storageclasses.storage.k8s.io", List.of("storage.k8s.io/v1", "StorageClass"));

    private BundleDialect() {}

    /**
     * Quotes the redacted values in Troubleshoot's YAML. They begin with a star, so a parser would
     * take them for aliases.
     */
    static InputStream text(BundlePath place, String path, InputStream in) {
        if (place.maker() != BundleTool.TROUBLESHOOT || path.endsWith(".json")) {
            return in;
        }
        return new EditedLines(in) {
            @Override
            String edited(String text) {
                Matcher line = UNQUOTED.matcher(text);
                return text.contains(HIDDEN) && line.matches()
                        ? "%s'%s'%s"
                                .formatted(
                                        line.group(1),
                                        line.group(2).replace("'", "''"),
                                        line.group(3))
                        : text;
            }
        };
    }

    /** Whether a file's path tells the kind of its objects, so that they need not state it. */
    static boolean tellsKind(BundlePath place) {
        return TYPES.containsKey(place.resource());
    }

    /** Returns an object as the API server had it; without a kind if nothing tells it. */
    static Map<String, Object> object(BundlePath place, Map<String, Object> written) {
        Map<String, Object> object =
                place.maker() == BundleTool.RANCHER ? withoutNulls(written, false) : written;
        @Nullable List<String> type = TYPES.get(place.resource());
        if (type != null && !object.containsKey("kind") && object.containsKey("metadata")) {
            object.put("apiVersion", type.getFirst());
            object.put("kind", type.getLast());
        }
        return object;
    }

    /**
     * Whether an object's name or namespace, a pod's node, or a node's zone, region or rack is
     * redacted.
     */
    static boolean hidesItsPlace(Map<String, Object> object) {
        Map<?, ?> metadata = at(object, "metadata");
        Stream<?> places =
                "Node".equals(object.get("kind"))
                        ? at(metadata, "labels").entrySet().stream()
                                .filter(label ->
                                        label.getKey().toString().matches(".*(zone|region|rack)"))
                                .map(Map.Entry::getValue)
                        : Stream.ofNullable(at(object, "spec").get("nodeName"));
        return Stream.concat(places, Stream.of(metadata.get("name"), metadata.get("namespace")))
                .anyMatch(value -> value instanceof String text && text.contains(HIDDEN));
    }

    private static Map<?, ?> at(Map<?, ?> object, String field) {
        return object.get(field) instanceof Map<?, ?> inner ? inner : Map.of();
    }

    private static Map<String, Object> withoutNulls(Map<?, ?> object, boolean ofTexts) {
        Map<String, Object> fixed = new LinkedHashMap<>();
        object.forEach((key, value) -> {
            if (value != null && (ofTexts || !NULL.equals(value))) {
                fixed.put(key.toString(), fixed(value, OF_TEXTS.contains(key.toString())));
            }
        });
        return fixed;
    }

    private static Object fixed(Object value, boolean ofTexts) {
        return switch (value) {
            case Map<?, ?> object -> withoutNulls(object, ofTexts);
            case List<?> list -> {
                List<@Nullable Object> items = new ArrayList<>();
                list.forEach(item -> items.add(item == null ? null : fixed(item, false)));
                yield items;
            }
            default -> NULL.equals(value) ? "" : value;
        };
    }
}
