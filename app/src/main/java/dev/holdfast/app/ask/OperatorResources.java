package dev.holdfast.app.ask;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.facts.WatchedResources;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.PresetResources.Kind;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that presets read, from a dump or a running cluster.
 *
 * @param found those that there are
 * @param indexed the same by their kinds and namespaces
 */
public record OperatorResources(Map<ObjectId, Map<?, ?>> found, PresetResources indexed)
        implements PresetResources {
    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return indexed.in(kind, namespace);
    }

    /** The kinds that presets may read, as {@link ObjectId#type}. */
    public static Set<String> types(Collection<Preset> presets) {
        return Stream.concat(
                        Stream.of(Kind.CONFIG_MAP, Kind.DEPLOYMENT),
                        presets.stream().flatMap(Preset::kinds))
                .map(its -> new ObjectId(its.group(), its.kind(), "", "").type())
                .collect(Collectors.toSet());
    }

    /** Those of a dump that was read with {@link #types}. */
    public static OperatorResources of(Dump read) {
        PresetResources all = PresetResources.of(read.others().values());
        Set<String> unlisted =
                read.infos().stream()
                        .flatMap(info -> info.unlisted().stream())
                        .collect(Collectors.toSet());
        // Another file may have what could not be listed.
        return new OperatorResources(
                read.others(),
                (kind, in) ->
                        all.in(kind, in)
                                .filter(some ->
                                        !some.isEmpty()
                                                || !unlisted.contains(in + "/" + kind.resource())));
    }

    /**
     * Lists what {@code asking} asks for, and nothing else.
     *
     * @param namespaces those of the view; one empty name for all
     */
    static OperatorResources list(
            KubernetesClient client, List<String> namespaces, Consumer<PresetResources> asking) {
        Map<Place, PresetResources> listed = new HashMap<>();
        Map<ObjectId, Map<?, ?>> found = new HashMap<>();
        asking.accept(
                lookingUp(
                        namespaces,
                        place -> listed.computeIfAbsent(place, _ -> place.list(client, found))));
        return new OperatorResources(
                found,
                lookingUp(namespaces, place -> listed.getOrDefault(place, PresetResources.NONE)));
    }

    /**
     * One list of all namespaces saves thousands. ConfigMaps are many and large, and few namespaces
     * have a database that reads them.
     */
    private static PresetResources lookingUp(
            List<String> namespaces, Function<Place, PresetResources> lists) {
        return (kind, in) ->
                Optional.of(new Place(kind, ""))
                        .filter(_ -> namespaces.contains("") && !kind.equals(Kind.CONFIG_MAP))
                        .flatMap(everywhere -> lists.apply(everywhere).in(kind, in))
                        // The user may have the permission in some namespaces only.
                        .or(() -> lists.apply(new Place(kind, in)).in(kind, in));
    }

    /**
     * One list.
     *
     * @param namespace empty: all
     */
    private record Place(Kind kind, String namespace) {

        PresetResources list(KubernetesClient client, Map<ObjectId, Map<?, ?>> found) {
            if (!(ResourceList.of(
                            client, WatchedResources.resource(kind), namespace, Long.MAX_VALUE)
                    instanceof ResourceList.Found(var objects))) {
                return (_, _) -> Optional.empty();
            }
            objects.forEach(object -> found.put(ObjectId.of(object), object));
            return PresetResources.of(List.copyOf(objects));
        }
    }
}
