package dev.holdfast.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The objects of a kind that presets read, such as an operator's, or why they are not known. */
public sealed interface ResourceList {
    /** All of them. There are none if the API server does not know the kind. */
    record Found(List<Map<?, ?>> objects) implements ResourceList {}

    /** The caller may not list them. */
    record Forbidden() implements ResourceList {}

    /** They would take more memory than the caller allows. */
    record TooLarge() implements ResourceList {}

    /** Another attempt may work. */
    record Failed(String cause) implements ResourceList {}

    /**
     * Lists them. It throws nothing.
     *
     * @param namespace empty: all
     * @param mostBytes in memory, roughly
     */
    static ResourceList of(
            KubernetesClient client, ApiResource kind, String namespace, long mostBytes) {
        // A ConfigMap may have a megabyte.
        return of(
                client,
                kind,
                namespace,
                mostBytes,
                list -> list.inPagesOf(kind.kind().equals("ConfigMap") ? 10 : 100));
    }

    /** As {@link #of}, and with each object's {@code managedFields}. */
    static ResourceList withManagers(
            KubernetesClient client, ApiResource kind, String namespace, long mostBytes) {
        return of(client, kind, namespace, mostBytes, list -> list.inPagesOf(100).withManagers());
    }

    private static ResourceList of(
            KubernetesClient client,
            ApiResource kind,
            String namespace,
            long mostBytes,
            UnaryOperator<ListRequest> shape) {
        final class Full extends RuntimeException {
            @Serial private static final long serialVersionUID = 1;
        }
        try {
            return ListRequest.againIfExpired(() -> {
                List<Map<?, ?>> found = new ArrayList<>();
                long[] bytes = {0};
                ApiLists.ofAnyVersion(
                        client,
                        kind,
                        namespace,
                        shape,
                        object -> {
                            bytes[0] += ObjectTree.bytes(object);
                            if (bytes[0] > mostBytes) {
                                throw new Full();
                            }
                            found.add(object);
                        });
                return new Found(found);
            });
        } catch (Full _) {
            return new TooLarge();
        } catch (KubernetesClientException e) {
            return ApiErrors.isForbidden(e) ? new Forbidden() : new Failed(ApiErrors.of(e));
        }
    }
}
