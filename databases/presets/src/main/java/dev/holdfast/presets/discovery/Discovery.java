package dev.holdfast.presets.discovery;

import dev.holdfast.presets.facts.LiveMigration;
import dev.holdfast.presets.facts.OfferedDatabases;
import dev.holdfast.presets.facts.PresetFacts;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.presets.recognition.StoppedPods;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster has databases with policies, databases that Holdfast recognises, and workloads of which
 * it knows nothing. This class gives each workload with data a policy, and returns the result as
 * {@link Databases}. A person's policy comes first, then the annotation {@code holdfast.dev/data},
 * then a preset (the description of an operator's or a chart's databases), then the general rules.
 *
 * <p>Databases are recognised by their pods. So that a stopped database is found too, its missing
 * pods are replaced by made-up ones, the <em>stand-ins</em>, until the discovery ends.
 *
 * <p>Nothing is written to the cluster. An instance is for one call of {@link #with}.
 */
final class Discovery {
    /** The cluster as the caller gave it, without the facts of an earlier discovery. */
    private final ClusterView original;

    /** The copy of the cluster to which each step adds its policies, labels and stand-ins. */
    private final JudgedView judged;

    private final PresetResources resources;
    private final PresetMode mode;
    private final DatabaseGrowth growth = new DatabaseGrowth();
    private final RecognisedStorage storage;
    private final PresetStep presetStep;
    private final GeneralRulesStep generalRulesStep;
    private final Function<String, Optional<OfferedDatabases>> outsideView;
    private final Map<String, OfferedDatabases> databasesByNamespace = new HashMap<>();

    /**
     * @param outsideView gives the databases of a namespace that the view leaves out
     */
    Discovery(
            ClusterView view,
            PresetResources resources,
            PresetMode mode,
            Function<String, Optional<OfferedDatabases>> outsideView) {
        this.original = view.withoutFacts().indexed();
        this.judged = new JudgedView(EmptyStatefulSets.filled(original));
        this.resources = resources;
        this.mode = mode;
        this.outsideView = outsideView;
        this.storage = new RecognisedStorage(judged);
        this.presetStep = new PresetStep(judged, resources, mode, growth, storage);
        this.generalRulesStep = new GeneralRulesStep(judged, mode, presetStep);
    }

    /** Runs the discovery with these presets. */
    Databases with(List<Preset> presets) {
        List<PodState> pods = podsWithStandIns(presets);
        DataAnnotations annotations = new DataAnnotations(judged.view(), resources, pods);
        DataPods dataPods = new DataPods(judged, pods, annotations);
        List<RecognisedDatabase> databases = recognise(pods, presets, dataPods);
        addPolicies(pods, databases, annotations, dataPods);

        // A database's own reports are compared with its real pods only, and before
        // RequiredEvidence marks roles as uncertain, which hides that they are reported.
        List<Change> removalOfStandIns = removalOfStandIns(pods);
        ReportedRoles reported = new ReportedRoles(judged.with(removalOfStandIns));
        judged.replaceAssumptions(reported);
        addHealthAndDependencies(databases);
        new DiskFactsStep(judged, resources, annotations)
                .run(pods, databases, dataPods, mode.consent());

        // A role's evidence includes that of its dependencies, so it needs a preliminary result.
        Set<String> askable = policiesWithReporter(databases);
        RequiredEvidence.enforce(mode.required(), result(databases, askable, reported), judged);
        removalOfStandIns.forEach(judged::apply);
        return result(databases, askable, reported);
    }

    /** Adds stand-ins for stopped databases, and returns all pods that may be members, sorted. */
    private List<PodState> podsWithStandIns(List<Preset> presets) {
        StoppedPods.of(judged.view(), presets, resources)
                .forEach(pod -> judged.apply(new Change.PodPut(pod)));
        List<PodState> pods = judged.view().allPods();
        pods.removeIf(pod -> !PolicyMembers.counts(pod));
        pods.sort(Comparator.comparing(PodState::namespace).thenComparing(PodState::name));
        return pods;
    }

    /** Finds the databases that presets know, and tells {@code dataPods} about their pods. */
    private List<RecognisedDatabase> recognise(
            List<PodState> pods, List<Preset> presets, DataPods dataPods) {
        List<PodState> candidates = pods.stream().filter(pod -> !dataPods.isRuledOut(pod)).toList();
        List<RecognisedDatabase> databases =
                Recognition.of(judged.view(), candidates, presets, resources);
        for (RecognisedDatabase database : databases) {
            DatabaseSettings settings = new DatabaseSettings(judged.view(), resources, database);
            growth.add(database, settings);
            dataPods.add(database, settings);
        }
        return databases;
    }

    /** Lets the presets make their policies. The general rules take the pods that are left. */
    private void addPolicies(
            List<PodState> pods,
            List<RecognisedDatabase> databases,
            DataAnnotations annotations,
            DataPods dataPods) {
        List<PodState> withoutWrittenPolicy =
                pods.stream().filter(dataPods::keepsData).filter(judged::lacksPolicy).toList();
        presetStep.run(databases, annotations);
        List<PodState> leftByPresets =
                withoutWrittenPolicy.stream().filter(judged::lacksPolicy).toList();
        generalRulesStep.run(leftByPresets, annotations, dataPods);
        storage.addDeferred(dataPods);
    }

    /** Returns the changes that delete each stand-in, or restore the finished pod of its name. */
    private List<Change> removalOfStandIns(List<PodState> pods) {
        List<Change> changes = new ArrayList<>();
        // The presets may have added more stand-ins since the pods were listed.
        Stream.concat(pods.stream(), judged.standIns().stream())
                .forEach(pod -> {
                    @Nullable PodState real = original.pod(pod.namespace(), pod.name());
                    if (real == null) {
                        changes.add(new Change.PodGone(pod.namespace(), pod.name()));
                    } else if (real.finished()) {
                        changes.add(new Change.PodPut(real));
                    }
                });
        return changes;
    }

    /** Adds to the view which members are unhealthy, and which database needs which. */
    private void addHealthAndDependencies(List<RecognisedDatabase> databases) {
        ClusterView view = judged.view();
        PresetFacts.Others others = new PresetFacts.Others(this::databasesIn, storage.all());
        byNamespace(view, databases)
                .forEach((namespace, inNamespace) -> {
                    DatabaseFacts facts =
                            PresetFacts.of(
                                    view,
                                    namespace,
                                    inNamespace,
                                    resources,
                                    others,
                                    mode.consent(),
                                    presetStep.unread());
                    judged.apply(new Change.FactsPut(namespace, facts));
                });
    }

    /**
     * Groups databases by namespace. A namespace with only a policy or a KubeVirt virtual machine
     * gets an empty list, because it can have facts too.
     */
    private static Map<String, List<RecognisedDatabase>> byNamespace(
            ClusterView view, List<RecognisedDatabase> databases) {
        Map<String, List<RecognisedDatabase>> byNamespace = new HashMap<>();
        view.forEachPolicy(
                policy -> byNamespace.putIfAbsent(policy.policy().namespace(), new ArrayList<>()));
        databases.forEach(database ->
                byNamespace
                        .computeIfAbsent(database.namespace(), _ -> new ArrayList<>())
                        .add(database));
        view.forEachPod(pod -> {
            if (pod.isOwnedBy(LiveMigration.MACHINE.kind())) {
                byNamespace.putIfAbsent(pod.namespace(), new ArrayList<>());
            }
        });
        return byNamespace;
    }

    /**
     * Returns the databases of a namespace, among which a Kafka may look for its ZooKeeper, for
     * example. Call it once they have their policies.
     */
    OfferedDatabases databasesIn(String namespace) {
        return databasesByNamespace.computeIfAbsent(
                namespace,
                _ -> outsideView.apply(namespace).orElseGet(() -> insideView(namespace)));
    }

    private OfferedDatabases insideView(String namespace) {
        return OfferedDatabases.of(
                judged.view(),
                namespace,
                generalRulesStep.unjudgedIn(namespace),
                storage.in(namespace));
    }

    /** Returns the keys of the policies whose databases Holdfast can ask for a report. */
    private Set<String> policiesWithReporter(List<RecognisedDatabase> databases) {
        return databases.stream()
                .filter(database -> database.preset().report().isPresent())
                .flatMap(database -> database.policies(judged.view()).stream())
                .collect(Collectors.toSet());
    }

    private Databases result(
            List<RecognisedDatabase> recognised, Set<String> askable, ReportedRoles reported) {
        List<String> unknown = generalRulesStep.unknownWorkloads(reported);
        List<String> unjudged = mode.generates() ? List.of() : unknown;
        return new Databases(
                judged.view(),
                original,
                judged.addedPolicies(),
                unknown,
                unjudged,
                recognised,
                reported,
                askable,
                growth,
                new OperatorRules(judged.view(), resources, recognised));
    }
}
