package dev.holdfast.cluster.storage;

import dev.holdfast.kube.ApiResource;
import java.util.Map;

/**
 * The answers to a REST request, named as a resource of a group that no API server has. So the
 * rules of a profile read them as they read custom resources.
 */
final class RestResources {
    private static final String GROUP = "rest:";
    private static final String VERSION = "v0";

    private RestResources() {}

    /** The answers to a profile's request. */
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

    static boolean isOne(ApiResource resource) {
        return resource.group().startsWith(GROUP);
    }
}
