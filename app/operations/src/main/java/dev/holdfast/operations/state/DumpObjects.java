package dev.holdfast.operations.state;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.DumpInfo;
import dev.holdfast.cluster.document.TracedTree;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.WorkloadHostPaths;
import dev.holdfast.cluster.operator.Operators;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.dump.Excerpts;
import dev.holdfast.presets.dump.ReadSettings;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.Software;
import dev.holdfast.view.pod.Software.Value;
import dev.holdfast.view.storage.DiskImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the file of {@code holdfast dump}, which users may share. It has only the fields that
 * Holdfast reads. Of environment variables, arguments and ConfigMaps, which may hold passwords, it
 * keeps only the parts that a preset reads. Secrets and the credentials in URLs are never included.
 */
public final class DumpObjects {
    private final Dump dump;
    private final Situation situation;
    private final List<Preset> presets;
    private final ReadSettings settings;
    private final Excerpts excerpts = new Excerpts();

    /** The annotations in which policies find replica groups, by namespace. */
    private final Map<String, Set<String>> groupAnnotations = new HashMap<>();

    /**
     * @param state a cluster that was read for a dump
     * @param policies the policies of {@code --policy}, whose annotations must be kept, too
     */
    public DumpObjects(
            LoadedQuestions state, List<Preset> presets, List<DataPlacementPolicy> policies) {
        this.dump = state.read();
        this.situation = state.questions().situation();
        this.presets = presets;
        this.settings = state.settings().orElseThrow();
        policies.forEach(this::noteAnnotations);
        Databases.of(dump.view(), presets, situation.resources())
                .view()
                .forEachPolicy(members -> noteAnnotations(members.policy()));
    }

    private void noteAnnotations(DataPlacementPolicy policy) {
        policy.spec().roles().stream()
                .flatMap(role -> role.replication().annotation().stream())
                .forEach(
                        groupAnnotations.computeIfAbsent(policy.namespace(), _ -> new HashSet<>())
                                ::add);
    }

    /**
     * Returns all objects in a stable order, after a {@link DumpInfo} that says what the dump
     * lacks.
     *
     * @throws CommandFailed when a setting cannot be told from the text around it
     */
    public List<Map<String, Object>> all(Optional<Instant> time) throws CommandFailed {
        ClusterView view = dump.view();
        Map<ObjectId, Map<String, Object>> all = new TreeMap<>();
        for (var each : dump.copies().entrySet()) {
            ObjectId id = each.getKey();
            Map<String, Object> object = each.getValue();
            if (id.is("", "Pod")) {
                object =
                        pod(
                                id,
                                object,
                                Objects.requireNonNull(view.pod(id.namespace(), id.name())));
            } else if (id.is("apps", "StatefulSet")) {
                PodState pod =
                        Objects.requireNonNull(view.owner(id.namespace(), id.name())).template();
                Map<String, Object> spec = fields(object.get("spec"));
                spec.put("template", pod(id, fields(spec.get("template")), pod));
                object = fields(object);
                object.put("spec", spec);
            }
            all.put(id, object);
        }
        for (var each : OperatorResources.foundIn(situation).entrySet()) {
            resource(each.getKey(), each.getValue()).ifPresent(it -> all.put(each.getKey(), it));
        }
        List<Map<String, Object>> objects = new ArrayList<>(List.of(info().tree(time)));
        objects.addAll(all.values());
        objects.replaceAll(DumpTexts::cleaned);
        return objects;
    }

    /** Returns the dump's first object, which says what the dump lacks. */
    private DumpInfo info() {
        return new DumpInfo(
                situation.coverage().namespaces(),
                situation.everyPod(),
                situation.unread().stream()
                        .map(it ->
                                new DumpInfo.Lack(
                                        it.text(), it.namespace(), it.needed(), it.hidesData()))
                        .toList(),
                settings.unlisted(),
                situation.budgets().unread(),
                presets.stream()
                        .filter(preset -> preset.sources().findAny().isPresent())
                        .map(Preset::name)
                        .sorted()
                        .toList(),
                !dump.view().listed().has(ListedFact.ClassTermsUnread.class),
                !dump.view().listed().has(ListedFact.ParameterNamesUnread.class),
                situation
                        .view()
                        .listed()
                        .all(ListedFact.DiskImages.class)
                        .anyMatch(it -> it.source().kind() == DiskImage.Kind.BACKING_IMAGE));
    }

    /** Returns a copy of a pod or a pod template, with the settings that presets read of it. */
    private Map<String, Object> pod(ObjectId id, Map<String, Object> copy, PodState pod)
            throws CommandFailed {
        Set<SettingSource> sources = settings.of(pod);
        Map<String, Object> metadata = fields(copy.get("metadata"));
        Map<String, Object> annotations = fields(metadata.remove("annotations"));
        Map<String, String> read = new HashMap<>(pod.annotations());
        read.putAll(pod.software().reports());
        for (var each : read.entrySet()) {
            Optional<String> key = Optional.of(each.getKey());
            Set<SettingSource> its = some(sources, source -> source.annotation().equals(key));
            if (groupAnnotations.getOrDefault(pod.namespace(), Set.of()).contains(each.getKey())) {
                annotations.put(each.getKey(), each.getValue());
            } else if (!its.isEmpty()) {
                annotations.putIfAbsent(each.getKey(), excerpt(id, each.getValue(), its));
            }
        }
        if (!annotations.isEmpty()) {
            metadata.put("annotations", annotations);
        }
        Map<String, Object> spec = fields(copy.get("spec"));
        if (spec.get("containers") instanceof List<?> copies) {
            List<Software.Container> software = pod.software().containers();
            List<Object> containers = new ArrayList<>();
            for (int i = 0; i < copies.size(); i++) {
                Map<String, Object> container = fields(copies.get(i));
                if (i < software.size()) {
                    addSettings(id, container, software.get(i), sources);
                } else {
                    // Its settings could not be read, and must not look as if it had none.
                    container.put("env", "unreadable");
                }
                containers.add(container);
            }
            spec.put("containers", containers);
        }
        Map<String, Object> whole = fields(copy);
        whole.put("metadata", metadata);
        whole.put("spec", spec);
        return whole;
    }

    /**
     * Adds to a container's copy the parts of its arguments and variables that presets read. Other
     * variables keep only their names.
     */
    private void addSettings(
            ObjectId id,
            Map<String, Object> to,
            Software.Container container,
            Set<SettingSource> sources)
            throws CommandFailed {
        Set<SettingSource> ofArguments = some(sources, source -> source.argument().isPresent());
        if (!ofArguments.isEmpty()) {
            DumpTexts.Excerpt line =
                    excerpt(id, String.join(" ", container.arguments()), ofArguments);
            to.put("args", line.text().isEmpty() ? List.of() : List.of(line));
        }
        // Without its name a variable would count as unset for a preset that reads it later.
        List<Object> env = new ArrayList<>();
        for (var each : new TreeMap<>(container.env()).entrySet()) {
            String name = each.getKey();
            Set<SettingSource> its =
                    some(sources, source -> source.env().equals(Optional.of(name)));
            env.add(
                    switch (its.isEmpty() ? new Value.Hidden() : each.getValue()) {
                        case Value.Text(String text) ->
                                Map.of("name", name, "value", excerpt(id, text, its));
                        case Value.InConfigMap(String from, String key) ->
                                Map.of(
                                        "name",
                                        name,
                                        "valueFrom",
                                        Map.of(
                                                "configMapKeyRef",
                                                Map.of("name", from, "key", key)));
                        case Value.Hidden _ -> Map.of("name", name, "valueFrom", Map.of());
                    });
        }
        if (!env.isEmpty()) {
            to.put("env", env);
        }
        if (!container.envFrom().isEmpty()) {
            to.put("envFrom", container.envFrom().stream().map(DumpObjects::envFrom).toList());
        }
    }

    private static Map<String, Object> envFrom(Software.EnvFrom from) {
        return from.configMap().isPresent()
                ? Map.of(
                        "prefix",
                        from.prefix(),
                        "configMapRef",
                        Map.of("name", from.configMap().get()))
                : Map.of("prefix", from.prefix(), "secretRef", Map.of());
    }

    /**
     * Returns the fields that are read of a PodDisruptionBudget, a ConfigMap or an operator's
     * resource. Empty if none is.
     */
    private Optional<Map<String, Object>> resource(ObjectId id, Map<?, ?> object)
            throws CommandFailed {
        Optional<Set<ReadSettings.Place>> places = settings.of(object);
        List<ValuePath> planned = Operators.readOfPresent(id);
        boolean hasHostPaths =
                (id.is("apps", "Deployment") || id.is("batch", "CronJob"))
                        && WorkloadHostPaths.hasAny(object);
        if (id.is("", "Secret")
                || (places.isEmpty()
                        && planned.isEmpty()
                        && !hasHostPaths
                        && !BudgetReader.reads(id))) {
            return Optional.empty();
        }
        TracedTree traced = new TracedTree(object);
        keepIdentityAndBudget(traced);
        if (hasHostPaths) {
            var _ = WorkloadHostPaths.read(traced.object());
        }
        planned.forEach(path -> traced.at(path).forEach(TracedTree::keep));
        Map<TracedTree, Set<SettingSource>> readers = new HashMap<>();
        for (ReadSettings.Place place : places.orElse(Set.of())) {
            List<TracedTree> values = List.of(traced);
            for (ValuePath path : place.way()) {
                values = values.stream().flatMap(each -> each.at(path).stream()).toList();
            }
            for (TracedTree value : values) {
                if (place.whole()) {
                    value.keep();
                }
                place.source()
                        .ifPresent(
                                it -> readers.computeIfAbsent(value, _ -> new HashSet<>()).add(it));
            }
        }
        for (var each : readers.entrySet()) {
            keep(id, each.getKey(), each.getValue());
        }
        return Optional.of(traced.copy());
    }

    /**
     * Keeps the kind and the name of any object, and all that a PodDisruptionBudget needs. A traced
     * tree keeps what is read from it, so the reader itself defines these fields.
     */
    private static void keepIdentityAndBudget(TracedTree traced) {
        var _ = BudgetReader.among(List.of(traced.object()));
    }

    private void keep(ObjectId id, TracedTree value, Set<SettingSource> sources)
            throws CommandFailed {
        if (value.peek() instanceof String text) {
            value.keepAs(excerpt(id, text, sources));
        } else if (!(value.peek() instanceof Map)
                || sources.stream().anyMatch(DumpObjects::readsInside)) {
            value.keep();
        }
    }

    /**
     * Returns whether a preset looks into an object. Most sources whose path ends at an object only
     * count it.
     */
    private static boolean readsInside(SettingSource source) {
        return source.take()
                .filter(take -> take != SettingSource.Take.Count || source.find().isPresent())
                .isPresent();
    }

    private DumpTexts.Excerpt excerpt(ObjectId id, String text, Set<SettingSource> sources)
            throws CommandFailed {
        return excerpts.of(text, sources)
                .map(DumpTexts.Excerpt::new)
                .orElseThrow(() ->
                        new CommandFailed(
                                ExitCode.DATA,
                                Printable.escape(id.toString())
                                        + " has too many settings in one text to clean it; dump"
                                        + " another namespace with -n, or use kubectl get"));
    }

    private static Set<SettingSource> some(
            Set<SettingSource> sources, Predicate<SettingSource> wanted) {
        return sources.stream().filter(wanted).collect(Collectors.toSet());
    }

    /** Returns a mutable copy of a map, or an empty map for any other value. */
    private static Map<String, Object> fields(@Nullable Object object) {
        Map<String, Object> copy = new TreeMap<>();
        if (object instanceof Map<?, ?> given) {
            given.forEach((name, value) -> copy.put(name.toString(), value));
        }
        return copy;
    }
}
