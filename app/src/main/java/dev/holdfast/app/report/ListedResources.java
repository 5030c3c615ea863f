package dev.holdfast.app.report;

import dev.holdfast.cluster.live.Listing;
import dev.holdfast.cluster.object.ApiResource;
import dev.holdfast.presets.format.Resources;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists what presets read when they first ask for it. It lives for one look at one namespace, since
 * ConfigMaps are too large to keep. For one thread.
 */
final class ListedResources implements Resources {
    private final KubernetesClient client;
    private final Map<List<Object>, Optional<Map<String, Map<?, ?>>>> listed = new HashMap<>();

    ListedResources(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return listed.computeIfAbsent(List.of(kind, namespace), _ -> list(kind, namespace));
    }

    private Optional<Map<String, Map<?, ?>>> list(Kind kind, String namespace) {
        String version = kind.group().isEmpty() ? "v1" : "";
        ApiResource resource =
                new ApiResource(kind.group(), version, kind.plural(), kind.kind(), true);
        Listing.Others others = Listing.others(client, List.of(namespace), List.of(resource));
        return others.failed().isEmpty()
                ? Resources.of(others.found().values()).in(kind, namespace)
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
