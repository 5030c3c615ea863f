package dev.holdfast.presets.discovery;

import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.presets.recognition.Settings;
import dev.holdfast.presets.format.Resources;
import dev.holdfast.presets.recognition.Recognised;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.expression.Template;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What presets know besides a policy: what is wrong now, and which database needs which. It counts
 * whoever wrote the policy.
 */
final class PresetFacts {
    private final JudgedView judged;
    private final Resources resources;
    private final ReportedRoles reported;
    private final Map<String, List<String>> notes = new HashMap<>();
    private final Map<String, List<Needs.Need>> needs = new HashMap<>();
    private final Set<String> unmet = new HashSet<>();
    private final Set<String> askable = new HashSet<>();

    PresetFacts(JudgedView judged, Resources resources, ReportedRoles reported) {
        this.judged = judged;
        this.reported = reported;
        this.resources = resources;
    }

    /** Sentences about databases, by the keys of their policies. */
    Map<String, List<String>> notes() {
        return notes;
    }

    /** The keys of the policies whose databases a reporter can ask. */
    Set<String> askable() {
        return askable;
    }

    Needs needs() {
        return new Needs(needs, unmet);
    }

    /**
     * Applies all of one database.
     *
     * @param unjudged what keeps data and has no policy
     */
    void apply(Recognised database, Map<String, List<Workload>> unjudged) {
        Preset preset = database.preset();
        if (preset.report().isPresent()) {
            askable.addAll(judged.judges(database));
        }
        if (preset.down().isEmpty() && preset.doubts().isEmpty() && preset.needs().isEmpty()) {
            return;
        }
        Settings settings = new Settings(judged.view(), resources, database);
        Set<String> judges = judged.judges(database);
        for (PodState pod : database.pods()) {
            Settings its = settings.of(List.of(pod));
            preset.down().stream()
                    .filter(down -> down.despiteReport() || !isReported(pod))
                    .filter(down -> pod.ready() && down.when().holds(its))
                    .findFirst()
                    .ifPresent(down -> {
                        judged.change(pod, fields -> fields.ready = false);
                        String text =
                                "%s is Ready, but counts as down: %s."
                                        .formatted(pod.name(), Template.text(down.because(), its));
                        judges.forEach(key -> note(key, text));
                    });
        }
        preset.doubts().stream()
                .filter(doubt -> doubt.when().holds(settings))
                .forEach(doubt -> doubt(database, doubt, settings));
        for (Preset.Need need : preset.needs()) {
            if (!judges.isEmpty() && need.when().map(when -> when.holds(settings)).orElse(true)) {
                List<Needs.Need> found =
                        new NeededDatabases(judged.view(), unjudged, database, judges, need)
                                .find(settings);
                judges.forEach(key -> found.forEach(one -> need(key, one)));
                if (found.isEmpty()) {
                    unmet.addAll(judges);
                    judges.forEach(key ->
                            note(
                                    key,
                                    "It needs %s, which was not found. The answer assumes that it works."
                                            .formatted(need.what())));
                }
            }
        }
    }

    private void doubt(Recognised database, Preset.Doubt doubt, Settings settings) {
        Map<String, Set<Role>> roles = new HashMap<>();
        for (PodState pod : database.pods()) {
            if (doubt.members()
                    .map(members -> members.holds(settings.of(List.of(pod))))
                    .orElse(true)) {
                PodState now =
                        Objects.requireNonNull(judged.view().pod(pod.namespace(), pod.name()));
                for (PolicyMembers policy : judged.policiesOf(pod)) {
                    policy.rolesOf(now)
                            .forEach(role ->
                                    roles.computeIfAbsent(
                                                    policy.policy().key(), _ -> new HashSet<>())
                                            .add(policy.roles().get(role).role()));
                }
            }
        }
        String because = Template.text(doubt.because(), settings);
        roles.forEach((key, some) ->
                judged.doubt(
                        key,
                        role -> some.contains(role) && !reported.isReported(key, role.name()),
                        new Uncertainty(Uncertainty.As.BestCase, because)));
    }

    /** Whether fresh reports say more about this very pod than its labels and annotations do. */
    private boolean isReported(PodState pod) {
        ClusterView view = judged.view();
        if (view.reportsOf(pod).stream()
                .noneMatch(report -> report.isFresh(view.time()) && report.vouchesFor(pod))) {
            return false;
        }
        PodState now = Objects.requireNonNull(view.pod(pod.namespace(), pod.name()));
        return judged.policiesOf(pod).stream()
                .allMatch(policy ->
                        policy.rolesOf(now).stream()
                                .allMatch(role ->
                                        reported.isReported(
                                                policy.policy().key(),
                                                policy.roles().get(role).role().name())));
    }

    private void note(String policy, String text) {
        notes.computeIfAbsent(policy, _ -> new ArrayList<>()).add(text);
    }

    void need(String policy, Needs.Need need) {
        needs.computeIfAbsent(policy, _ -> new ArrayList<>()).add(need);
    }
}
