package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The plain tree of an object of the API server, as the readers want it. */
public final class ObjectTree {
    private static final int BYTES_OF_A_VALUE = 64;

    /** What {@link #metadata} leaves out. */
    private static final UnreadFields METADATA =
            UnreadFields.of(
"""
metadata deletionGracePeriodSeconds finalizers generateName managedFields selfLink
metadata.ownerReferences apiVersion blockOwnerDeletion uid
""")
                    .at("metadata");

    static final String MANAGED_FIELDS = "managedFields";

    private ObjectTree() {}

    /** Only they show that a server-side apply has taken a generated policy over. */
    static boolean hasManagedFields(@Nullable String kind) {
        return "DataPlacementPolicy".equals(kind);
    }

    /**
     * The same tree as {@link #of} makes, from the start of an object. A null is an absent field.
     */
    static Map<String, Object> read(
            ApiResource resource, JsonParser parser, UnreadFields unread, boolean managers) {
        Map<String, Object> tree = new HashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            put(
                    tree,
                    name,
                    value(
                            parser,
                            parser.nextToken(),
                            name.equals("metadata")
                                            && !managers
                                            && !hasManagedFields(resource.kind())
                                    ? METADATA
                                    : unread.at(name)));
        }
        tree.put("apiVersion", resource.apiVersion());
        tree.put("kind", resource.kind());
        return tree;
    }

    private static @Nullable Object value(JsonParser parser, JsonToken token, UnreadFields unread) {
        if (unread.isAll()) {
            parser.skipChildren();
            return null;
        }
        return switch (token) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    put(object, name, value(parser, parser.nextToken(), unread.at(name)));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(parser, parser.currentToken(), unread));
                }
                yield items;
            }
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            default -> null;
        };
    }

    /** The tree of an object of a resource, with the metadata that somebody reads. */
    public static Map<String, Object> of(ApiResource resource, GenericKubernetesResource object) {
        Map<String, Object> tree = new HashMap<>(object.getAdditionalProperties());
        // Items of lists do not say what they are; the resource that was asked for does.
        tree.put("apiVersion", resource.apiVersion());
        tree.put("kind", resource.kind());
        tree.put("metadata", metadata(object.getMetadata()));
        return tree;
    }

    private static Map<String, Object> metadata(ObjectMeta meta) {
        Map<String, Object> tree = new HashMap<>();
        put(tree, "name", meta.getName());
        put(tree, "namespace", meta.getNamespace());
        put(tree, "uid", meta.getUid());
        put(tree, "resourceVersion", meta.getResourceVersion());
        put(tree, "generation", meta.getGeneration());
        put(tree, "creationTimestamp", meta.getCreationTimestamp());
        put(tree, "deletionTimestamp", meta.getDeletionTimestamp());
        put(tree, "labels", meta.getLabels());
        put(tree, "annotations", meta.getAnnotations());
        put(tree, MANAGED_FIELDS, meta.getAdditionalProperties().get(MANAGED_FIELDS));
        List<OwnerReference> owners = meta.getOwnerReferences();
        if (owners != null && !owners.isEmpty()) {
            tree.put("ownerReferences", owners.stream().map(ObjectTree::owner).toList());
        }
        return tree;
    }

    private static Map<String, Object> owner(OwnerReference reference) {
        Map<String, Object> tree = new HashMap<>();
        put(tree, "kind", reference.getKind());
        put(tree, "name", reference.getName());
        put(tree, "controller", reference.getController());
        return tree;
    }

    private static void put(Map<String, Object> tree, String key, @Nullable Object value) {
        if (value != null) {
            tree.put(key, value);
        }
    }

    /** What a tree takes in memory, roughly. */
    public static long bytes(@Nullable Object value) {
        return BYTES_OF_A_VALUE
                + switch (value) {
                    case String text -> text.length();
                    case Map<?, ?> map -> bytes(map.keySet()) + bytes(map.values());
                    case Collection<?> items -> items.stream().mapToLong(ObjectTree::bytes).sum();
                    case null, default -> 0;
                };
    }
}
