package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.Role;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.WantedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes the notes on the leader's policies of one namespace, and checks those of stored ones. */
record GeneratedNotes(
        ClusterView view,
        String namespace,
        SteadyState lasting,
        List<Preset> presets,
        PresetResources resources) {

    GeneratedState of(PolicyDraft draft) {
        Databases.Known known = draft.database();

        Set<String> owners = new TreeSet<>();
        draft.members()
                .forEach(pod ->
                        lasting.wanted().ownerOf(pod).map(Object::toString).ifPresent(owners::add));
        Optional<RecognisedDatabase> database =
                draft.members().stream()
                        .findFirst()
                        .filter(_ -> known.origin() == Databases.Origin.PRESET)
                        .flatMap(lasting::databaseOf);
        database.ifPresent(its -> ownResources(its).forEach(owners::add));
        return new GeneratedState(
                known.database(),
                known.basis().assumed(),
                draft.policy().spec().roles().stream()
                        .map(Role::name)
                        .filter(role -> known.evidence(role) == Evidence.ASSUMED)
                        .toList(),
                draft.guess(),
                List.copyOf(owners),
                unread(kinds(database, draft.members())));
    }

    /** What a stored policy was made from, and cannot be read now. */
    List<String> unreadNow(DataPlacementPolicy stored, List<PodState> pods) {
        GeneratedState kept = stored.kept().orElseThrow();
        Stream<PresetResources.Kind> ofOwners =
                kept.owners().stream().flatMap(owner -> kindOf(owner).stream());
        Stream<PresetResources.Kind> ofSettings =
                pods.isEmpty()
                        ? Stream.empty()
                        : presets.stream()
                                .filter(preset -> preset.database().equals(kept.database()))
                                .flatMap(GeneratedNotes::kinds);
        return unread(Stream.concat(ofOwners, ofSettings)).stream()
                .filter(resource -> !kept.unread().contains(resource))
                .toList();
    }

    /** Whether something is left that may make pods for a stored policy again. */
    boolean hasOwner(DataPlacementPolicy stored) {
        return !view.statefulSets(namespace, stored.spec().selector()).isEmpty()
                || stored.kept().orElseThrow().owners().stream().anyMatch(this::exists);
    }

    private boolean exists(String owner) {
        return kindOf(owner)
                .flatMap(kind -> resources.in(kind, namespace))
                .filter(all -> all.containsKey(owner.substring(owner.indexOf('/') + 1)))
                .isPresent();
    }

    /** Empty for a StatefulSet, which the view has. */
    private Optional<PresetResources.Kind> kindOf(String owner) {
        return Stream.concat(
                        Stream.of(PresetResources.Kind.DEPLOYMENT),
                        presets.stream().flatMap(Preset::kinds))
                .filter(kind -> owner.startsWith(kind.resource() + "/"))
                .findFirst();
    }

    private Stream<String> ownResources(RecognisedDatabase database) {
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        return database.preset().resource().stream()
                .flatMap(resource ->
                        settings.objects(resource).orElse(Map.of()).keySet().stream()
                                .map(name ->
                                        new WantedPods.Owner(resource.type(), name).toString()));
    }

    private static Stream<PresetResources.Kind> kinds(
            Optional<RecognisedDatabase> database, List<PodState> pods) {
        return Stream.concat(
                database.stream().map(RecognisedDatabase::preset).flatMap(GeneratedNotes::kinds),
                Stream.of(PresetResources.Kind.DEPLOYMENT)
                        .filter(_ -> pods.stream().anyMatch(Workload::isOfDeployment)));
    }

    private static Stream<PresetResources.Kind> kinds(Preset preset) {
        boolean ofPods =
                preset.sources().anyMatch(it -> it.file().isPresent() || it.env().isPresent());
        return Stream.concat(
                preset.kinds(), Stream.of(PresetResources.Kind.CONFIG_MAP).filter(_ -> ofPods));
    }

    private List<String> unread(Stream<PresetResources.Kind> kinds) {
        return kinds.distinct()
                .filter(kind -> resources.in(kind, namespace).isEmpty())
                .map(PresetResources.Kind::resource)
                .sorted()
                .toList();
    }
}
