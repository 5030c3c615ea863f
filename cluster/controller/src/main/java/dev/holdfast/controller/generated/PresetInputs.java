package dev.holdfast.controller.generated;

import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.PresetResources;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What presets read for one generation of one namespace. A kind is listed only while its watch does
 * not stand. For one thread.
 */
final class PresetInputs implements PresetResources {
    /** Of one list in memory, roughly. A tenant's objects must not fill the heap. */
    private static final long MOST_BYTES = 32 << 20;

    private final KubernetesClient client;
    private final PresetResources watched;
    private final String own;
    private final Map<Kind, Optional<Map<String, Map<?, ?>>>> seen = new HashMap<>();
    private final Map<Kind, Optional<Map<String, Map<?, ?>>>> listed = new HashMap<>();
    private final Set<Kind> forbidden = new HashSet<>();
    private boolean unwatched;
    private Optional<String> failure = Optional.empty();

    PresetInputs(KubernetesClient client, PresetResources watched, String namespace) {
        this.client = client;
        this.watched = watched;
        this.own = namespace;
    }

    /** What is in another namespace could not be read. */
    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return namespace.equals(own)
                ? seen.computeIfAbsent(kind, _ -> watched.in(kind, own))
                        .or(() -> listed.computeIfAbsent(kind, this::list))
                : Optional.empty();
    }

    private Optional<Map<String, Map<?, ?>>> list(Kind kind) {
        switch (ResourceList.of(client, WatchedResources.resource(kind), own, MOST_BYTES)) {
            case ResourceList.Found(var objects) -> {
                unwatched |= !objects.isEmpty();
                return PresetResources.of(objects).in(kind, own);
            }
            case ResourceList.Failed(String cause) ->
                    failure = Optional.of(kind.resource() + " cannot be listed: " + cause);
            case ResourceList.Forbidden _ -> forbidden.add(kind);
            case ResourceList.TooLarge _ -> {}
        }
        return Optional.empty();
    }

    @Override
    public String whyUnlisted(Kind kind, String namespace) {
        return kind.equals(Kind.CONFIG_MAP) && forbidden.contains(kind)
                ? "Holdfast needs the chart's value readConfigMaps to list configmaps"
                : "Holdfast could not list " + kind.resource();
    }

    /** Ends the generation, and forgets the lists. */
    void finish() throws IOException {
        listed.clear();
        if (failure.isPresent()) {
            throw new IOException(failure.get() + "; the generated policies stay as they are");
        }
    }

    /** Whether the watches have other objects by now. */
    boolean haveChanged() {
        return seen.entrySet().stream()
                .anyMatch(each -> !each.getValue().equals(watched.in(each.getKey(), own)));
    }

    /** Whether it has read objects of whose changes no watch may tell. */
    boolean hasUnwatched() {
        return unwatched;
    }
}
