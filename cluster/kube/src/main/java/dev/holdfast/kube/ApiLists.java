package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists of kinds whose version is not known. */
public final class ApiLists {
    private ApiLists() {}

    /**
     * Hands out all objects of a kind, in the first of its group's versions that has it; none if
     * the API server does not know it.
     *
     * @param shape adapts the request
     * @throws KubernetesClientException when the API server refuses or fails
     */
    static void ofAnyVersion(
            KubernetesClient client,
            ApiResource kind,
            String namespace,
            UnaryOperator<ListRequest> shape,
            Consumer<Map<String, Object>> objects) {
        for (ApiResource served : versions(client, kind)) {
            if (shape.apply(ListRequest.of(served, namespace)).all(client, objects)) {
                return;
            }
        }
    }

    /**
     * A kind in the first of its group's versions that has it; empty if the API server does not
     * know it.
     *
     * @throws KubernetesClientException when the API server refuses a list of it, or fails
     */
    public static Optional<ApiResource> served(
            KubernetesClient client, ApiResource kind, String namespace) {
        for (ApiResource resource : versions(client, kind)) {
            if (ListRequest.of(resource, namespace).isServed(client)) {
                return Optional.of(resource);
            }
        }
        return Optional.empty();
    }

    /** A resource in every version of its group, the preferred one first. */
    private static List<ApiResource> versions(KubernetesClient client, ApiResource kind) {
        if (!kind.version().isEmpty()) {
            return List.of(kind);
        }
        @Nullable APIGroup group = client.getApiGroup(kind.group());
        return group == null
                ? List.of()
                : Stream.concat(
                                Stream.of(group.getPreferredVersion()),
                                group.getVersions().stream())
                        .map(GroupVersionForDiscovery::getVersion)
                        .distinct()
                        .map(version ->
                                new ApiResource(
                                        kind.group(),
                                        version,
                                        kind.plural(),
                                        kind.kind(),
                                        kind.namespaced()))
                        .toList();
    }
}
