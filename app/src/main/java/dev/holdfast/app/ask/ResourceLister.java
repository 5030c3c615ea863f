package dev.holdfast.app.ask;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.PresetResources;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the objects that presets ask for, and nothing else. Each list is made once. */
final class ResourceLister implements PresetResources {
    private final KubernetesClient client;
    private final boolean everywhere;
    private final Map<Place, PresetResources> listed = new HashMap<>();
    private final Map<ObjectId, Map<?, ?>> found = new HashMap<>();
    private boolean finished;

    /**
     * @param namespace empty: all
     */
    private record Place(Kind kind, String namespace) {}

    /**
     * @param everywhere whether the view has all namespaces
     */
    ResourceLister(KubernetesClient client, boolean everywhere) {
        this.client = client;
        this.everywhere = everywhere;
    }

    /**
     * One list of all namespaces saves thousands. ConfigMaps are many and large, and few namespaces
     * have a database that reads them.
     */
    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return Optional.of(new Place(kind, ""))
                .filter(_ -> everywhere && !kind.equals(Kind.CONFIG_MAP))
                .flatMap(all -> at(all).in(kind, namespace))
                // The user may have the permission in some namespaces only.
                .or(() -> at(new Place(kind, namespace)).in(kind, namespace));
    }

    /** What was listed. From now on nothing more is, so the client may be closed. */
    OperatorResources finish() {
        finished = true;
        return new OperatorResources(found, this);
    }

    private PresetResources at(Place place) {
        return finished
                ? listed.getOrDefault(place, PresetResources.NONE)
                : listed.computeIfAbsent(place, this::list);
    }

    private PresetResources list(Place place) {
        if (!(ResourceList.of(
                        client,
                        WatchedResources.resource(place.kind),
                        place.namespace,
                        Long.MAX_VALUE)
                instanceof ResourceList.Found(var objects))) {
            return (_, _) -> Optional.empty();
        }
        objects.forEach(object -> found.put(ObjectId.of(object), object));
        return PresetResources.of(List.copyOf(objects));
    }
}
