package dev.holdfast.cluster.storage;

import dev.holdfast.kube.ApiResource;
import java.util.Map;

/**
 * Names the answers to a REST request as if they were a Kubernetes resource, in a group such as
 * {@code rest:linstor} that no API server has. The rules of a {@link StorageProfile} select objects
 * by resource, so the same rules then work for REST servers and for custom resources.
 */
final class RestResources {
    private static final String GROUP = "rest:";
    private static final String VERSION = "v0";

    private RestResources() {}

    /** Returns the resource that stands for the answers to one request of a profile. */
    static ApiResource of(String profile, String request) {
        return new ApiResource(GROUP + profile, VERSION, request, request, false);
    }

    /** The fields that {@code request: NAME} in a profile stands for. */
    static Map<String, Object> fieldsOf(String request) {
        return Map.ofEntries(
                Map.entry("group", GROUP),
                Map.entry("version", VERSION),
                Map.entry("plural", request),
                Map.entry("kind", request),
                Map.entry("namespaced", false));
    }

    /** Whether a resource stands for the answers to a REST request. */
    static boolean isOne(ApiResource resource) {
        return resource.group().startsWith(GROUP);
    }
}
