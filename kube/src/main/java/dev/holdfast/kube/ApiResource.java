package dev.holdfast.kube;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/**
 * A resource of the Kubernetes API, as {@code kubectl api-resources} lists it.
 *
 * @param group empty for the core group
 */
public record ApiResource(
        String group, String version, String plural, String kind, boolean namespaced) {

    /** As fabric8 wants it described. */
    public ResourceDefinitionContext context() {
        var context =
                new ResourceDefinitionContext.Builder()
                        .withVersion(version)
                        .withPlural(plural)
                        .withKind(kind)
                        .withNamespaced(namespaced);
        if (!group.isEmpty()) {
            context.withGroup(group);
        }
        return context.build();
    }

    /**
     * A namespaced kind in whichever version the API server prefers. Built-in kinds need no
     * discovery.
     */
    public static ApiResource ofAnyVersion(String group, String plural, String kind) {
        return new ApiResource(
                group, group.isEmpty() || group.equals("apps") ? "v1" : "", plural, kind, true);
    }
}
