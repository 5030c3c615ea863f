package dev.holdfast.operations.state;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.presets.dump.ReadSettings;
import dev.holdfast.presets.facts.LiveMigration;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.PresetResources.Kind;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that presets read besides pods: operators' custom resources, Deployments and
 * ConfigMaps. They come from a dump, or are listed from a running cluster.
 *
 * @param found the objects by their identity
 * @param indexed finds them by kind and namespace
 */
public record OperatorResources(Map<ObjectId, Map<?, ?>> found, PresetResources indexed)
        implements PresetResources {
    @Override
    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
        return indexed.in(kind, namespace);
    }

    @Override
    public boolean mayLack(Kind kind, String namespace) {
        return indexed.mayLack(kind, namespace);
    }

    /** The kinds that presets may read, as {@link ObjectId#type}. */
    public static Set<String> types(Collection<Preset> presets) {
        return Stream.concat(
                        Stream.of(
                                Kind.CONFIG_MAP,
                                Kind.DEPLOYMENT,
                                Kind.CRON_JOB,
                                LiveMigration.MACHINE),
                        presets.stream().flatMap(Preset::kinds))
                .map(its -> new ObjectId(its.group(), its.kind(), "", "").type())
                .collect(Collectors.toSet());
    }

    /** The kinds of which each object makes one database, as {@link ObjectId#type}. */
    static Set<String> typesOfDatabases(Collection<Preset> presets) {
        return presets.stream()
                .flatMap(preset -> preset.resource().stream())
                .filter(its -> its.group().contains("."))
                .map(its -> new ObjectId(its.group(), its.kind(), "", "").type())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the resources of a dump that was read with {@link #types}. A kind that the dump could
     * not list stays unknown.
     */
    public static OperatorResources of(Dump read) {
        PresetResources all = PresetResources.of(read.others().values());
        Set<String> unlisted =
                read.infos().stream()
                        .flatMap(info -> info.unlisted().stream())
                        .collect(Collectors.toSet());
        return new OperatorResources(
                read.others(),
                new PresetResources() {
                    @Override
                    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
                        // Another file may have what could not be listed.
                        return all.in(kind, namespace)
                                .filter(some ->
                                        !some.isEmpty()
                                                || !unlisted.contains(
                                                        namespace + "/" + kind.resource()));
                    }

                    /** Only {@code holdfast dump} says which kinds it has in full. */
                    @Override
                    public boolean mayLack(Kind kind, String namespace) {
                        String place = namespace + "/" + kind.resource();
                        return read.infos().isEmpty()
                                || unlisted.contains(place)
                                || unlisted.contains(place + ReadSettings.IN_PART);
                    }
                });
    }

    /** Returns the objects behind a situation's resources. The service has none to show. */
    static Map<ObjectId, Map<?, ?>> foundIn(Situation situation) {
        return situation.resources() instanceof OperatorResources read ? read.found : Map.of();
    }
}
