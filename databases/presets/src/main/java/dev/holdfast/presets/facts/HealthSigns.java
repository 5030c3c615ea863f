package dev.holdfast.presets.facts;

import dev.holdfast.policy.Uncertainty;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A Ready pod is not always a healthy member of its database. CloudNativePG may have fenced it, or
 * Elasticsearch may say that its health is red. A preset names such signs, and this class reads
 * them from the pods and operators' resources of one namespace.
 *
 * <p>A sign has one of three effects: a Ready pod counts as down (the preset's {@code down}), a
 * role can get no yes ({@code doubts}), or a dead member no longer counts because others have taken
 * over its data ({@code out}).
 */
public final class HealthSigns {
    /** A database's status may not yet know of a member that stopped less than this time before. */
    private static final Duration NOTICED = Duration.ofMinutes(10);

    private final ClusterView view;

    /** By the name of each pod that no longer counts, the second since which it is not Ready. */
    private final Map<String, Long> out = new HashMap<>();

    /** By the name of each Ready pod that counts as down, the cause. */
    private final Map<String, DatabaseFacts.Down> down = new HashMap<>();

    /** The doubts by a policy's key and a role's name. */
    private final Map<String, Map<String, Uncertainty>> doubts = new HashMap<>();

    /**
     * @param view with the policies whose roles may be doubted
     */
    HealthSigns(ClusterView view) {
        this.view = view;
    }

    /**
     * The facts of a policy's namespace, with the signs of that policy's members read again. It is
     * for a view whose pods are newer than its facts.
     */
    public static DatabaseFacts refreshed(
            ClusterView view,
            PolicyMembers policy,
            List<Preset> presets,
            PresetResources resources) {
        String namespace = policy.policy().namespace();
        DatabaseFacts before = view.facts(namespace);
        Predicate<PodState> mayHaveSigns =
                Recognition.candidates(presets.stream().filter(Preset::readsHealth).toList());
        if (policy.roles().stream()
                .flatMap(role -> role.all().values().stream())
                .noneMatch(mayHaveSigns)) {
            return before;
        }
        // Presets recognise a database by its pods, so a StatefulSet without any gets pending ones.
        ClusterView whole = EmptyStatefulSets.filled(view.only(namespace));
        List<PodState> possible = possibleMembers(whole, namespace, mayHaveSigns, resources);
        // The signs of the namespace's other databases stay as they were.
        HealthSigns signs = new HealthSigns(whole);
        signs.down.putAll(before.signs().down());
        signs.out.putAll(before.signs().out());
        for (RecognisedDatabase database : Recognition.of(whole, possible, presets, resources)) {
            if (database.pods().stream().anyMatch(policy::selects)) {
                database.pods().forEach(pod -> signs.down.remove(pod.name()));
                database.pods().forEach(pod -> signs.out.remove(pod.name()));
                signs.add(database, new DatabaseSettings(whole, resources, database));
            }
        }
        String key = policy.policy().key();
        Map<String, Map<String, Uncertainty>> doubts = new HashMap<>(before.signs().doubts());
        // Replaces this policy's doubts, or removes them if it has none now.
        doubts.compute(key, (_, _) -> signs.doubts.get(key));
        return before.with(new DatabaseFacts.Signs(signs.down, doubts, signs.out));
    }

    /**
     * Returns the candidates by name, without finished pods, those of Jobs, and those that are
     * annotated to keep no data.
     */
    private static List<PodState> possibleMembers(
            ClusterView view,
            String namespace,
            Predicate<PodState> isCandidate,
            PresetResources resources) {
        List<PodState> pods =
                view.pods(namespace).stream()
                        .filter(PolicyMembers::counts)
                        .filter(isCandidate)
                        .sorted(Comparator.comparing(PodState::name))
                        .toList();
        DataAnnotations annotations = new DataAnnotations(view, resources, pods);
        return pods.stream().filter(pod -> annotations.keepsData(pod).orElse(true)).toList();
    }

    DatabaseFacts.Signs signs() {
        return new DatabaseFacts.Signs(down, doubts, out);
    }

    void add(RecognisedDatabase database, DatabaseSettings settings) {
        Preset preset = database.preset();
        for (PodState pod : database.pods()) {
            DatabaseSettings podSettings = settings.of(List.of(pod));
            if (preset.out().filter(sign -> isOut(sign, pod, podSettings)).isPresent()) {
                out.put(pod.name(), pod.unreadySince());
            }
            // A database may say in a DataReport that the pod is healthy, which overrules most
            // signs. So of several signs, one that holds despite such a report is kept.
            preset.down().stream()
                    .filter(sign -> pod.ready() && sign.when().holds(podSettings))
                    .max(Comparator.comparing(Preset.Down::despiteReport))
                    .ifPresent(sign ->
                            down.put(
                                    pod.name(),
                                    new DatabaseFacts.Down(
                                            pod.uid(),
                                            TextTemplate.text(sign.because(), podSettings),
                                            sign.despiteReport())));
        }
        preset.doubts().stream()
                .filter(doubt -> doubt.when().holds(settings))
                .forEach(doubt -> addDoubt(database, doubt, settings));
    }

    /**
     * Puts in doubt the roles of the pods that meet the doubt's condition {@code members}, or of
     * all pods without that condition.
     */
    private void addDoubt(
            RecognisedDatabase database, Preset.Doubt doubt, DatabaseSettings settings) {
        Uncertainty because =
                new Uncertainty(
                        Uncertainty.As.BestCase, TextTemplate.text(doubt.because(), settings));
        for (PodState pod : database.pods()) {
            if (doubt.members()
                    .map(members -> members.holds(settings.of(List.of(pod))))
                    .orElse(true)) {
                // The discovery may have given the pod a label for its generated policy to select.
                PodState labelled = Objects.requireNonNull(view.pod(pod.namespace(), pod.name()));
                for (PolicyMembers policy : view.policiesOf(labelled)) {
                    for (int role : policy.rolesOf(labelled)) {
                        doubts.computeIfAbsent(policy.policy().key(), _ -> new HashMap<>())
                                .merge(
                                        policy.roles().get(role).role().name(),
                                        because,
                                        Uncertainty::and);
                    }
                }
            }
        }
    }

    /**
     * Whether the database has said that it no longer needs a pod, at least {@link #NOTICED} after
     * the pod stopped being Ready.
     */
    private static boolean isOut(Preset.Out sign, PodState pod, DatabaseSettings settings) {
        try {
            return pod.unreadySince() > 0
                    && sign.when().holds(settings)
                    && sign.at()
                            .value(settings)
                            .map(time -> Instant.parse(time.toString()))
                            .filter(time ->
                                    time.minus(NOTICED).getEpochSecond() >= pod.unreadySince())
                            .isPresent();
        } catch (DateTimeParseException _) {
            return false;
        }
    }
}
