package dev.holdfast.operations.state;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Unread;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Lists the operators' resources, Deployments and ConfigMaps that presets ask for, each kind on
 * first use. Which kinds matter depends on the databases that are found, and listing all that
 * presets know would take dozens of requests. Not thread-safe.
 */
final class ResourceLister implements PresetResources {
    private final BiFunction<ApiResource, String, ResourceList> lists;
    private final boolean everywhere;
    private final Map<Place, PresetResources> listed = new HashMap<>();
    private final Map<ObjectId, Map<?, ?>> found = new HashMap<>();
    private final Map<Place, String> failures = new HashMap<>();
    private final Set<Unread> unread = new LinkedHashSet<>();
    private boolean finished;

    /**
     * @param namespace empty: all
     */
    private record Place(Kind kind, String namespace) {}

    /**
     * @param lists makes one list request
     * @param everywhere whether the view has all namespaces
     */
    ResourceLister(BiFunction<ApiResource, String, ResourceList> lists, boolean everywhere) {
        this.lists = lists;
        this.everywhere = everywhere;
    }

    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return list(kind, namespace).in(kind, namespace);
    }

    /**
     * Lists a kind, unless that was done. One list of all namespaces saves thousands, but
     * ConfigMaps are many and large, so they are listed by namespace.
     */
    PresetResources list(Kind kind, String namespace) {
        Place all = new Place(kind, "");
        Place place =
                everywhere
                                && !kind.equals(Kind.CONFIG_MAP)

                                // If the list of all namespaces is forbidden, that of one may be
                                // allowed. If it has failed, no other is tried.

                                && (at(all).in(kind, namespace).isPresent()
                                        || failures.containsKey(all))
                        ? all
                        : new Place(kind, namespace);
        PresetResources objects = at(place);
        if (failures.containsKey(place) && !finished) {
            // An operator's resource concerns only the databases that were found. A Deployment or a
            // ConfigMap may reveal further ones.
            boolean mayHideDatabases = kind.equals(Kind.CONFIG_MAP) || kind.equals(Kind.DEPLOYMENT);
            unread.add(
                    Unread.ofFailedList(
                            "the list of %s failed (%s)"
                                    .formatted(kind.resource(), failures.get(place)),
                            namespace,
                            mayHideDatabases));
        }
        return objects;
    }

    /** Returns these resources, with all objects that have been or will be listed. */
    OperatorResources resources() {
        return new OperatorResources(found, this);
    }

    /**
     * Ends the listing, so that the client may be closed. Returns the lists that failed. A
     * forbidden list is not among them: answers do without it.
     */
    List<Unread> finish() {
        finished = true;
        return List.copyOf(unread);
    }

    private PresetResources at(Place place) {
        return finished
                ? listed.getOrDefault(place, PresetResources.NONE)
                : listed.computeIfAbsent(place, this::request);
    }

    /** Makes one list request. A forbidden or failed list gives resources that know nothing. */
    private PresetResources request(Place place) {
        ResourceList answer =
                lists.apply(
                        ApiResource.ofAnyVersion(
                                place.kind.group(), place.kind.plural(), place.kind.kind()),
                        place.namespace);
        if (answer instanceof ResourceList.Failed(String cause)) {
            failures.put(place, cause);
        }
        if (!(answer instanceof ResourceList.Found(var objects))) {
            return (_, _) -> Optional.empty();
        }
        objects.forEach(object -> found.put(ObjectId.of(object), object));
        return PresetResources.of(List.copyOf(objects));
    }
}
