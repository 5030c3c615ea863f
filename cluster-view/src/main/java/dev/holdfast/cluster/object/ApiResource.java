package dev.holdfast.cluster.object;

/**
 * A resource of the Kubernetes API, as {@code kubectl api-resources} lists it.
 *
 * @param group empty for the core group
 */
public record ApiResource(
        String group, String version, String plural, String kind, boolean namespaced) {
    /** Whether an object is one of these; of any version of the group. */
    public boolean holds(ObjectId object) {
        return object.is(group, kind);
    }
}
