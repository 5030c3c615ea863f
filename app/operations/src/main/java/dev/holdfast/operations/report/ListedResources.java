package dev.holdfast.operations.report;

import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.PresetResources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives presets the operators' resources and ConfigMaps that they ask for, while {@code holdfast
 * report} looks for the databases of one namespace. Each is fetched on first use, and an instance
 * serves only that one search. Each list has a size limit, and so have all ConfigMaps together. Not
 * thread-safe.
 */
final class ListedResources implements PresetResources {
    /** Counted for each ConfigMap, so that their number has a limit, too. */
    private static final int LEAST_SIZE = 16 << 10;

    /** Limits one list, so that a tenant's objects cannot fill the heap. */
    private static final long MOST_BYTES = 32 << 20;

    private final KubernetesClient client;
    private final Map<List<Object>, Optional<Map<String, Map<?, ?>>>> listed = new HashMap<>();

    /** The characters of ConfigMaps that may still be read. */
    private long room = 8 << 20;

    ListedResources(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return listed.computeIfAbsent(List.of(kind, namespace), _ -> list(kind, namespace));
    }

    @Override
    public Optional<Map<String, Map<?, ?>>> including(Kind kind, String namespace, String name) {
        return kind.equals(Kind.CONFIG_MAP)
                ? listed.computeIfAbsent(
                        List.of(kind, namespace, name), _ -> configMap(namespace, name))
                : in(kind, namespace);
    }

    /** Gets one ConfigMap by name, because a namespace may have more than fit into memory. */
    private Optional<Map<String, Map<?, ?>>> configMap(String namespace, String name) {
        if (room <= 0 || !ClusterSecrets.isName(name)) {
            return Optional.empty();
        }
        room -= LEAST_SIZE;
        try {
            @Nullable ConfigMap found =
                    client.configMaps().inNamespace(namespace).withName(name).get();
            if (found == null) {
                return Optional.of(Map.of());
            }
            found.getData().values().forEach(text -> room -= text.length());
            return Optional.of(Map.of(name, Map.of("data", found.getData())));
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    private Optional<Map<String, Map<?, ?>>> list(Kind kind, String namespace) {
        ApiResource resource = ApiResource.ofAnyVersion(kind.group(), kind.plural(), kind.kind());
        return ResourceList.of(client, resource, namespace, MOST_BYTES)
                        instanceof ResourceList.Found(var objects)
                ? PresetResources.of(List.copyOf(objects)).in(kind, namespace)
                : Optional.empty();
    }

    /** Whether a preset has asked for anything. */
    boolean wasAsked() {
        return !listed.isEmpty();
    }

    /** Whether all of that could be listed. */
    boolean isComplete() {
        return listed.values().stream().allMatch(Optional::isPresent);
    }
}
