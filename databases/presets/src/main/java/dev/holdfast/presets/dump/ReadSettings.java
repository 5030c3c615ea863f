package dev.holdfast.presets.dump;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.discovery.NamedNodes;
import dev.holdfast.presets.facts.LiveMigration;
import dev.holdfast.presets.facts.RestartCautions;
import dev.holdfast.presets.facts.RiskAcceptance;
import dev.holdfast.presets.format.Pool;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.presets.recognition.AutoscalerStatus;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.presets.recognition.StoppedPods;
import dev.holdfast.presets.recognition.WantedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.pod.Software;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A dump of a cluster should give the same answers as the cluster, without copying every variable,
 * ConfigMap and operator's resource. This class finds the settings that presets may read, so that
 * the dump keeps just these. It ignores the conditions of sources and roles, because a question may
 * change the cluster and make them hold.
 *
 * <p>A <em>source</em> is a preset's entry for one place to read, such as a path in a resource or a
 * variable. With {@code of} it reads the pods with those labels in place of the members. A role
 * with {@code forEach} is repeated for each object of a kind, such as each KafkaTopic, or for the
 * {@code parts} of each object; these are the <em>items</em>.
 */
public final class ReadSettings {

    /** Ends an entry of {@link #unlisted} whose objects came from a file that may lack some. */
    public static final String IN_PART = "/some";

    private final ClusterView view;
    private final PresetResources resources;
    private final Map<String, List<PodState>> pods = new HashMap<>();

    /** The sources that read each pod of the view, and each template of its StatefulSets. */
    private final IdentityHashMap<PodState, Set<SettingSource>> ofPods = new IdentityHashMap<>();

    private final IdentityHashMap<PodState, PodState> templates = new IdentityHashMap<>();
    private final IdentityHashMap<Map<?, ?>, Set<Place>> ofObjects = new IdentityHashMap<>();
    private final Set<String> unlisted = new TreeSet<>();

    /**
     * A place in an object that is read.
     *
     * @param way each path goes on from all that the one before it finds
     * @param source what reads the value, if any does
     * @param whole whether all of the value counts, whatever a source needs
     */
    public record Place(List<ValuePath> way, Optional<SettingSource> source, boolean whole) {
        static Place allOf(ValuePath path) {
            return new Place(List.of(path), Optional.empty(), /* whole= */ true);
        }
    }

    /** Asks {@code resources} for all that these presets may need. */
    public ReadSettings(ClusterView view, List<Preset> presets, PresetResources resources) {
        this.view = view;
        this.resources =
                (kind, namespace) -> {
                    var found = resources.in(kind, namespace);
                    if (found.isEmpty()) {
                        unlisted.add(namespace + "/" + kind.resource());
                    } else if (!PresetResources.Kind.WITH_HOST_PATHS.contains(kind)
                            && resources.mayLack(kind, namespace)) {
                        unlisted.add(namespace + "/" + kind.resource() + IN_PART);
                    }
                    return found;
                };
        // A dump must say so if a workload that may have left a hostPath could not be listed.
        PresetResources.Kind.WITH_HOST_PATHS.stream()
                .filter(_ -> view.hasEveryPod())
                .forEach(kind -> {
                    var _ = this.resources.in(kind, "");
                });
        List<PodState> all = view.allPods();
        all.removeIf(pod -> !PolicyMembers.counts(pod));
        // Stopped databases count too. Each StatefulSet is represented by its first pod, whose
        // settings are noted for the template.
        StoppedPods.of(view, presets, this.resources).stream()
                .filter(pod -> pod.ordinal().isEmpty())
                .forEach(all::add);
        view.forEachStatefulSet(statefulSet -> {
            PodState next = statefulSet.pod(0);
            templates.put(next, statefulSet.template());
            all.add(next);
        });
        for (PodState pod : all) {
            pods.computeIfAbsent(pod.namespace(), _ -> new ArrayList<>()).add(pod);
            LiveMigration.machine(this.resources, pod)
                    .ifPresent(object ->
                            LiveMigration.FIELDS.forEach(
                                    field -> places(object).add(Place.allOf(field))));
            // Also one that does not opt out is kept, because a missing one might.
            Workload.deployment(this.resources, pod)
                    .filter(_ -> !pod.claims().isEmpty())
                    .ifPresent(object -> noteOptOuts(object).add(Place.allOf(WantedPods.REPLICAS)));
            Workload.deployment(this.resources, pod)
                    .filter(object -> !NamedNodes.PATH.text(object).isEmpty())
                    .ifPresent(object -> places(object).add(Place.allOf(NamedNodes.PATH)));
            Workload.deployment(this.resources, pod)
                    .filter(object ->
                            !(Workload.ANNOTATION.text(object)
                                            + RiskAcceptance.ANNOTATION.text(object))
                                    .isEmpty())
                    .ifPresent(object ->
                            places(object)
                                    .addAll(
                                            List.of(
                                                    Place.allOf(Workload.ANNOTATION),
                                                    Place.allOf(RiskAcceptance.ANNOTATION),
                                                    Place.allOf(WantedPods.REPLICAS))));
        }
        if (view.hasPods("kube-system")) {
            // Only the ConfigMap's existence counts, so it is registered without any place.
            AutoscalerStatus.in(resources).ifPresent(this::places);
        }
        List<RecognisedDatabase> refused = new ArrayList<>();
        for (RecognisedDatabase database :
                Recognition.of(view, all, presets, this.resources, refused::add)) {
            noteSources(database, database.preset().sources());
            if (database.preset().resource().isPresent()) {
                objects(new DatabaseSettings(view, this.resources, database), Optional.empty())
                        .forEach(object ->
                                noteOptOuts(object).add(Place.allOf(RiskAcceptance.ANNOTATION)));
            }
            database.preset().pools().forEach(pool -> notePool(pool, database.namespace()));
        }
        // A preset must find again that these pods are not its own.
        refused.forEach(one -> noteSources(one, sourcesOfNamedValues(one.preset())));
    }

    /** The presets that read settings of some pod in this view, by namespace. */
    public static Map<String, Set<String>> readers(
            ClusterView view, List<Preset> presets, PresetResources resources) {
        List<PodState> all = EmptyStatefulSets.filled(view).allPods();
        Map<String, Set<String>> readers = new HashMap<>();
        List<RecognisedDatabase> looked = new ArrayList<>();
        List<RecognisedDatabase> found = Recognition.of(view, all, presets, resources, looked::add);
        looked.addAll(found);
        for (RecognisedDatabase database : looked) {
            if (database.preset().sources().findAny().isPresent()) {
                readers.computeIfAbsent(database.namespace(), _ -> new TreeSet<>())
                        .add(database.preset().name());
            }
        }
        return readers;
    }

    /** The sources that read a pod of the view, or the template of one of its StatefulSets. */
    public Set<SettingSource> of(PodState pod) {
        return ofPods.getOrDefault(pod, Set.of());
    }

    /** What is read of one of the resources; empty when no preset looks at it. */
    public Optional<Set<Place>> of(Map<?, ?> object) {
        return Optional.ofNullable(ofObjects.get(object));
    }

    /** The resources that could not be listed, {@code namespace/resource}, sorted. */
    public List<String> unlisted() {
        return List.copyOf(unlisted);
    }

    /** Registers an object as read, and returns its places for the caller to add to. */
    private Set<Place> places(Map<?, ?> object) {
        return ofObjects.computeIfAbsent(object, _ -> new HashSet<>());
    }

    private Set<Place> noteOptOuts(Map<?, ?> object) {
        Set<Place> places = places(object);
        RestartCautions.optOutFields().map(Place::allOf).forEach(places::add);
        return places;
    }

    /**
     * Notes the fields of an operator's resources that tell the number and the labels of its pods.
     */
    private void notePool(Pool pool, String namespace) {
        for (Map<?, ?> object :
                resources.in(pool.resource().type(), namespace).orElse(Map.of()).values()) {
            pool.ways()
                    .forEach(way ->
                            places(object)
                                    .add(new Place(way, Optional.empty(), /* whole= */ true)));
        }
    }

    private static Stream<SettingSource> sourcesOfNamedValues(Preset preset) {
        return preset.values().stream().flatMap(value -> value.from().stream());
    }

    /**
     * Notes where these sources read for a database: in pods, in the items of {@code forEach}, or
     * in the operator's resources.
     */
    private void noteSources(RecognisedDatabase database, Stream<SettingSource> sources) {
        DatabaseSettings whole = new DatabaseSettings(view, resources, database);
        // Paths and labels may have expressions, whose values depend on the pod or the item.
        List<DatabaseSettings> all = new ArrayList<>(List.of(whole));
        database.pods().forEach(pod -> all.add(whole.of(List.of(pod))));
        for (Preset.PresetRole role : database.preset().roles()) {
            role.forEach().ifPresent(name -> all.addAll(whole.forEach(name, role.parts())));
        }
        noteInItems(
                database,
                whole,
                part -> List.of(new Place(part, Optional.empty(), /* whole= */ false)));
        sources.forEach(source -> {
            if (source.isOfPods()) {
                readPods(database, all, source).forEach(pod -> notePod(pod, source));
            } else if (source.isComputedForPods() && !source.of().isEmpty()) {
                // The expression is computed for other pods, and may use any named value of these.
                List<PodState> others = readPods(database, all, source);
                sourcesOfNamedValues(database.preset())
                        .filter(named -> named.isOfPods() && named.of().isEmpty())
                        .forEach(named -> others.forEach(pod -> notePod(pod, named)));
            } else if (source.resource().equals(Optional.of(SettingSource.ITEM))) {
                noteInItems(database, whole, part -> placesOfPath(source, part, all));
            } else if (source.path().isPresent()) {
                List<Place> read = placesOfPath(source, List.of(), all);
                objects(whole, source.resource()).forEach(object -> places(object).addAll(read));
            }
        });
    }

    private static List<Place> placesOfPath(
            SettingSource source, List<ValuePath> part, List<DatabaseSettings> all) {
        String text = source.path().orElseThrow();
        // A path without an expression is the same for all settings.
        return all.stream()
                .limit(text.contains("<") ? all.size() : 1)
                .flatMap(settings -> settings.path(text).stream())
                .distinct()
                .map(path -> Stream.concat(part.stream(), Stream.of(path)).toList())
                .map(way -> new Place(way, Optional.of(source), /* whole= */ false))
                .toList();
    }

    /** Notes places in all that roles of {@code forEach} are made for, by the way to each. */
    private void noteInItems(
            RecognisedDatabase database,
            DatabaseSettings whole,
            Function<List<ValuePath>, List<Place>> read) {
        for (Preset.PresetRole role : database.preset().roles()) {
            if (role.forEach().isPresent()) {
                List<Place> all =
                        role.parts().isEmpty()
                                ? read.apply(List.of())
                                : role.parts().stream()
                                        .flatMap(part ->
                                                read.apply(List.of(ValuePath.of(part))).stream())
                                        .toList();
                objects(whole, role.forEach()).forEach(object -> places(object).addAll(all));
            }
        }
    }

    /** The objects of a database, with the field by which it finds them. */
    private List<Map<?, ?>> objects(DatabaseSettings settings, Optional<String> name) {
        Preset.Resource kind = settings.resource(name);
        List<Map<?, ?>> objects = List.copyOf(settings.objects(kind).orElse(Map.of()).values());
        for (Map<?, ?> object : objects) {
            Set<Place> places = places(object);
            kind.key().ifPresent(key -> places.add(Place.allOf(ValuePath.of(key))));
        }
        return objects;
    }

    private List<PodState> readPods(
            RecognisedDatabase database, List<DatabaseSettings> all, SettingSource source) {
        if (source.of().isEmpty()) {
            return database.pods();
        }
        return all.stream()
                .map(settings -> settings.labels(source))
                .distinct()
                .flatMap(labels ->
                        pods.getOrDefault(database.namespace(), List.of()).stream()
                                .filter(pod ->
                                        pod.labels().entrySet().containsAll(labels.entrySet())))
                .toList();
    }

    private void notePod(PodState pod, SettingSource source) {
        ofPods.computeIfAbsent(templates.getOrDefault(pod, pod), _ -> new HashSet<>()).add(source);
        source.file()
                .ifPresent(file ->
                        pod.software()
                                .configMaps()
                                .forEach(name ->
                                        noteConfigMapEntries(
                                                pod, name, file.asMatchPredicate(), source)));
        source.env()
                .ifPresent(name ->
                        pod.software()
                                .containers()
                                .forEach(each -> noteVariable(pod, each, name, source)));
    }

    private void noteVariable(
            PodState pod, Software.Container container, String name, SettingSource source) {
        if (container.env().get(name) instanceof Software.Value.InConfigMap(var from, var key)) {
            noteConfigMapEntries(pod, from, key::equals, source);
        } else if (!container.env().containsKey(name)) {
            for (Software.EnvFrom from : container.envFrom()) {
                from.configMap()
                        .ifPresent(it ->
                                noteConfigMapEntries(
                                        pod, it, key -> name.equals(from.prefix() + key), source));
            }
        }
    }

    /** A ConfigMap without such an entry counts, too: it tells that the setting is not there. */
    private void noteConfigMapEntries(
            PodState pod, String name, Predicate<String> wanted, SettingSource source) {
        resources
                .in(PresetResources.Kind.CONFIG_MAP, pod.namespace())
                .map(all -> all.get(name))
                .ifPresent(configMap -> {
                    Set<Place> places = places(configMap);
                    Map<?, ?> data =
                            configMap.get("data") instanceof Map<?, ?> its ? its : Map.of();
                    data.keySet().stream()
                            .map(String::valueOf)
                            .filter(wanted)
                            .forEach(key ->
                                    places.add(
                                            new Place(
                                                    List.of(entry(key)),
                                                    Optional.of(source),
                                                    /* whole= */ false)));
                });
    }

    private static ValuePath entry(String key) {
        return new ValuePath(
                List.of(new ValuePath.Step.Name("data"), new ValuePath.Step.Name(key)));
    }
}
