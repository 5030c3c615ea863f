package dev.holdfast.presets.discovery;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.presets.facts.WorkloadAnnotation;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.view.Change;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The step of {@link Discovery} that adds the {@link DiskFacts}: how each member's database keeps
 * its data, and whose hostPaths hold no data of a node.
 */
final class DiskFactsStep {
    private static final WorkloadAnnotation STORED = new WorkloadAnnotation(WellKnown.STORED);

    private static final WorkloadAnnotation REPORTER = new WorkloadAnnotation(WellKnown.REPORTER);

    /** The facts of one namespace while they are collected. */
    private static final class Found {
        final Map<String, Durability> members = new HashMap<>();
        final Set<String> unfilledClaims = new HashSet<>();
        final Set<String> storedOutside = new HashSet<>();

        final Map<String, Set<String>> withoutData = new HashMap<>();
        final Set<String> acceptedLoss = new HashSet<>();
        final Set<String> disposable = new HashSet<>();
        final Map<String, Long> trusted = new HashMap<>();
    }

    private final JudgedView judged;
    private final PresetResources resources;
    private final DataAnnotations annotations;
    private final Map<String, Found> byNamespace = new HashMap<>();

    DiskFactsStep(JudgedView judged, PresetResources resources, DataAnnotations annotations) {
        this.annotations = annotations;
        this.judged = judged;
        this.resources = resources;
    }

    /** Runs after the other facts were added. */
    void run(
            List<PodState> pods,
            List<RecognisedDatabase> databases,
            DataPods dataPods,
            DrainConsent consent) {
        for (String key : consent.lossOf()) {
            int slash = key.indexOf('/');
            in(key.substring(0, slash)).acceptedLoss.add(key.substring(slash + 1));
        }
        consent.trusted()
                .forEach((key, until) -> {
                    int slash = key.indexOf('/');
                    in(key.substring(0, slash)).trusted.put(key.substring(slash + 1), until);
                });
        databases.forEach(this::addDurability);
        pods.forEach(this::addMember);
        databases.forEach(this::addScratch);
        HarmlessHostPaths harmless = new HarmlessHostPaths(judged, resources, dataPods);
        pods.forEach(pod -> addHostPaths(pod, harmless));
        harmless.nonMembers().forEach(pod -> addHostPaths(pod, harmless));
        byNamespace.forEach((namespace, found) ->
                judged.apply(
                        new Change.FactsPut(
                                namespace,
                                judged.view()
                                        .facts(namespace)
                                        .with(
                                                new DiskFacts(
                                                        found.members,
                                                        found.unfilledClaims,
                                                        found.storedOutside,
                                                        found.withoutData,
                                                        found.acceptedLoss,
                                                        found.disposable,
                                                        found.trusted)))));
    }

    private void addDurability(RecognisedDatabase database) {
        DatabaseSettings settings = new DatabaseSettings(judged.view(), resources, database);
        for (PodState pod : database.pods()) {
            beside(pod)
                    .members
                    .put(
                            pod.name(),
                            new PresetDurability(database.preset(), pod, settings.of(List.of(pod)))
                                    .with(reporterOf(pod), statedCopies(pod)));
        }
    }

    /**
     * A written policy may be the unedited output of {@code holdfast init}, so it proves no number.
     */
    private PresetDurability.Copies statedCopies(PodState pod) {
        if (annotations.statesCopies(pod)) {
            return PresetDurability.Copies.BY_ANNOTATION;
        }
        return judged.policiesOf(pod).stream().allMatch(policy -> policy.policy().generated())
                ? PresetDurability.Copies.BY_GENERATED_POLICY
                : PresetDurability.Copies.BY_WRITTEN_POLICY;
    }

    /** Adds what holds for a member of any software, after the facts of presets. */
    private void addMember(PodState pod) {
        if (judged.policiesOf(pod).stream()
                .flatMap(policy -> policy.roles().stream())
                .noneMatch(role -> role.role().replication().factor() > 1)) {
            return;
        }
        Map<String, Durability> members = beside(pod).members;
        if (!members.containsKey(pod.name())) {
            reporterOf(pod)
                    .ifPresent(reporter ->
                            members.put(pod.name(), PresetDurability.ofAnnotated(reporter)));
        }
        if (!members.getOrDefault(pod.name(), Durability.UNKNOWN).resyncs()) {
            pod.claims().forEach(mount -> beside(pod).unfilledClaims.add(mount.claim()));
        }
    }

    private Optional<String> reporterOf(PodState pod) {
        return REPORTER.of(judged.view(), resources, pod);
    }

    private void addScratch(RecognisedDatabase database) {
        database.preset()
                .scratch()
                .ifPresent(scratch ->
                        database.pods()
                                .forEach(pod -> markScratch(pod, scratch.asMatchPredicate())));
    }

    private void markScratch(PodState pod, Predicate<String> scratch) {
        markWithoutData(pod, volume -> scratch.test(volume.path()) || scratch.test(volume.name()));
        pod.needs().mounts().emptyDirs().stream()
                .filter(name -> scratch.test(name) || scratch.test("emptyDir"))
                .forEach(name -> markWithoutData(pod, name));
    }

    private void markWithoutData(PodState pod, Predicate<HostPathVolume> volumes) {
        pod.needs().hostVolumes().stream()
                .filter(volumes)
                .forEach(volume -> markWithoutData(pod, volume.path()));
    }

    private void markWithoutData(PodState pod, String volume) {
        beside(pod).withoutData.computeIfAbsent(pod.name(), _ -> new HashSet<>()).add(volume);
    }

    private void addHostPaths(PodState pod, HarmlessHostPaths harmless) {
        if (pod.needs().hostVolumes().isEmpty()) {
            return;
        }
        if (STORED.of(judged.view(), resources, pod)
                .filter(WellKnown.STORED_OUTSIDE::equals)
                .isPresent()) {
            beside(pod).storedOutside.add(pod.name());
        } else if (harmless.areAllOf(pod)) {
            markWithoutData(pod, HostPathVolume::hasData);
            beside(pod).disposable.add(pod.name());
        }
    }

    private Found beside(PodState pod) {
        return in(pod.namespace());
    }

    private Found in(String namespace) {
        return byNamespace.computeIfAbsent(namespace, _ -> new Found());
    }
}
