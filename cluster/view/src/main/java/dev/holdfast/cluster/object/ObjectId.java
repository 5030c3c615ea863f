package dev.holdfast.cluster.object;

import dev.holdfast.kube.ApiResource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a Kubernetes object. The API version is left out, because all versions of a group
 * serve the same objects.
 *
 * @param group the API group, empty for the core group
 * @param namespace empty for cluster-wide kinds
 */
public record ObjectId(String group, String kind, String namespace, String name)
        implements Comparable<ObjectId> {

    /**
     * Returns the identity that an object states, without validating the object. A part that is
     * missing or of a wrong type is empty.
     */
    public static ObjectId of(Map<?, ?> object) {
        Map<?, ?> metadata = object.get("metadata") instanceof Map<?, ?> map ? map : Map.of();
        String version = word(object.get("apiVersion"));
        return new ObjectId(
                group(version),
                word(object.get("kind")),
                word(metadata.get("namespace")),
                word(metadata.get("name")));
    }

    public static ObjectId of(ApiResource resource, String namespace, String name) {
        return new ObjectId(resource.group(), resource.kind(), namespace, name);
    }

    /**
     * Returns the group of an {@code apiVersion}: {@code apps} for {@code apps/v1}, and empty for
     * {@code v1}.
     */
    public static String group(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    private static String word(@Nullable Object value) {
        return value instanceof String text ? text : "";
    }

    /** Whether the object is of this group and kind. */
    public boolean is(String otherGroup, String otherKind) {
        return kind.equals(otherKind) && group.equals(otherGroup);
    }

    /** {@code Kind.group}, as in {@code kubectl get}. */
    public String type() {
        return group.isEmpty() ? kind : kind + "." + group;
    }

    @Override
    public int compareTo(ObjectId other) {
        int order = group.compareTo(other.group);
        order = order == 0 ? kind.compareTo(other.kind) : order;
        order = order == 0 ? namespace.compareTo(other.namespace) : order;
        return order == 0 ? name.compareTo(other.name) : order;
    }

    @Override
    public String toString() {
        return type() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }

    /** Whether the object belongs to a resource, in any version. */
    public boolean is(ApiResource resource) {
        return is(resource.group(), resource.kind());
    }
}
