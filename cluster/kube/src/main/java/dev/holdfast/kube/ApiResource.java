package dev.holdfast.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.URLEncoder;

/**
 * A resource of the Kubernetes API, as {@code kubectl api-resources} lists it.
 *
 * @param group empty for the core group
 */
public record ApiResource(
        String group, String version, String plural, String kind, boolean namespaced) {

    /** Pods. */
    public static final ApiResource POD = new ApiResource("", "v1", "pods", "Pod", true);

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

    /** The {@code apiVersion} of its objects. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /**
     * The path of its list.
     *
     * @param namespace empty: all
     */
    public String path(String namespace) {
        return (group.isEmpty() ? "/api/" : "/apis/")
                + apiVersion()
                + (namespaced && !namespace.isEmpty()
                        ? "/namespaces/" + URLEncoder.encode(namespace, UTF_8)
                        : "")
                + "/"
                + plural;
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
