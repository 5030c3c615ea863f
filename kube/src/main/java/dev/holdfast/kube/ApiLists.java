package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists objects page by page, as plain trees. */
public final class ApiLists {
    private static final long PAGE = 500;

    private ApiLists() {}

    /**
     * Hands out all objects of a resource, page by page.
     *
     * @param namespace empty: all
     * @return false when the API server does not know the resource
     * @throws KubernetesClientException when it refuses or fails
     */
    public static boolean pages(
            KubernetesClient client,
            ApiResource resource,
            String namespace,
            Consumer<Map<String, Object>> objects) {
        return pages(client, resource, namespace, PAGE, objects);
    }

    private static boolean pages(
            KubernetesClient client,
            ApiResource resource,
            String namespace,
            long limit,
            Consumer<Map<String, Object>> objects) {
        var some = in(client, resource, namespace);
        @Nullable String next = null;
        try {
            do {
                GenericKubernetesResourceList page =
                        some.list(
                                new ListOptionsBuilder()
                                        .withLimit(limit)
                                        .withContinue(next)
                                        .build());
                page.getItems().forEach(item -> objects.accept(ObjectTree.of(resource, item)));
                next = page.getMetadata().getContinue();
            } while (next != null && !next.isEmpty());
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Hands out all objects of a kind, in the first of its group's versions that has it; none if
     * the API server does not know it.
     *
     * @param page how many objects one request asks for
     * @throws KubernetesClientException when the API server refuses or fails
     */
    static void ofAnyVersion(
            KubernetesClient client,
            ApiResource kind,
            String namespace,
            long page,
            Consumer<Map<String, Object>> objects) {
        for (ApiResource served : versions(client, kind)) {
            if (pages(client, served, namespace, page, objects)) {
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
            try {
                in(client, resource, namespace)
                        .list(new ListOptionsBuilder().withLimit(1L).build());
                return Optional.of(resource);
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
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

    private static FilterWatchListDeletable<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    Resource<GenericKubernetesResource>>
            in(KubernetesClient client, ApiResource resource, String namespace) {
        var all = client.genericKubernetesResources(resource.context());
        return namespace.isEmpty() ? all.inAnyNamespace() : all.inNamespace(namespace);
    }
}
