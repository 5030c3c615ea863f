package dev.holdfast.controller.facts;

import dev.holdfast.cluster.live.OperatorObjects;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.PresetResources.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What presets read, as the service's watches have it when each kind is first asked for. For one
 * question.
 */
public final class WatchedResources implements PresetResources {
    private final OperatorObjects objects;
    private final Map<List<Object>, Optional<Map<String, Map<?, ?>>>> seen =
            new ConcurrentHashMap<>();

    public WatchedResources(OperatorObjects objects) {
        this.objects = objects;
    }

    /** An operator's kind may have any version. */
    public static ApiResource resource(Kind kind) {
        return ApiResource.ofAnyVersion(kind.group(), kind.plural(), kind.kind());
    }

    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return seen.computeIfAbsent(
                List.of(kind, namespace), _ -> objects.in(resource(kind), namespace));
    }

    @Override
    public String whyUnlisted(Kind kind, String namespace) {
        return objects.whyUnknown(resource(kind), namespace);
    }
}
