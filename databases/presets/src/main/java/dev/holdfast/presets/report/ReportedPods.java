package dev.holdfast.presets.report;

import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.ReportSection;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pods that one report, a database's own account of its replicas, is about. The section {@code
 * report} of their preset decides: usually they are all members of a database, but each replica set
 * of a MongoDB gets its own report.
 *
 * @param identity tells this report from all others of its namespace
 * @param database what people call the software
 * @param pods in the order in which they were given
 * @param names what the section's expressions stand for
 */
public record ReportedPods(
        List<String> identity,
        String database,
        ReportSection section,
        List<PodState> pods,
        ExpressionNames names) {

    /** Groups these pods by their reports, whether or not a policy covers them. */
    public static List<ReportedPods> among(
            ClusterView view,
            List<PodState> pods,
            List<Preset> presets,
            PresetResources resources) {
        return Recognition.of(view, pods, presets, resources).stream()
                .flatMap(database ->
                        database.preset().report().stream()
                                .flatMap(section -> parts(view, resources, database, section)))
                .toList();
    }

    /**
     * Returns a test of whether the labels and images of a pod fit some preset. The test is not
     * thread-safe.
     */
    public static Predicate<PodState> known(List<Preset> presets) {
        return Recognition.candidates(presets);
    }

    /** A name that Kubernetes takes, made of these words. */
    public static String name(List<String> words) {
        return RecognisedDatabase.plainName(String.join("-", words));
    }

    /**
     * Splits a database into reports. In the section, {@code members} is a condition on each pod,
     * pods with different values of {@code apart} get different reports, and a report exists only
     * if {@code when} holds for its pods.
     */
    private static Stream<ReportedPods> parts(
            ClusterView view,
            PresetResources resources,
            RecognisedDatabase database,
            ReportSection section) {
        DatabaseSettings whole =
                new DatabaseSettings(
                        view,
                        resources,
                        new RecognisedDatabase(
                                database.preset().withValues(section.values()),
                                database.namespace(),
                                database.labels(),
                                database.apart(),
                                database.pods()));
        Map<String, List<PodState>> parts = new LinkedHashMap<>();
        for (PodState pod : database.pods()) {
            DatabaseSettings its = whole.of(List.of(pod));
            if (section.members().map(members -> members.holds(its)).orElse(true)) {
                String apart =
                        section.apart()
                                .flatMap(it -> it.value(its))
                                .map(String::valueOf)
                                .orElse("");
                parts.computeIfAbsent(apart, _ -> new ArrayList<>()).add(pod);
            }
        }
        return parts.entrySet().stream()
                .map(part -> {
                    List<String> identity = new ArrayList<>(List.of(database.preset().name()));
                    identity.addAll(database.labels().values());
                    identity.addAll(List.of(database.apart(), part.getKey()));

                    return new ReportedPods(
                            identity,
                            database.preset().database(),
                            section,
                            part.getValue(),
                            whole.of(part.getValue()));
                })
                .filter(part -> section.when().map(when -> when.holds(part.names)).orElse(true));
    }
}
