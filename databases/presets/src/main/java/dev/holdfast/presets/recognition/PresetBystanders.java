package dev.holdfast.presets.recognition;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Bystanders;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client or an exporter often has the labels of its database, and would be counted as a member.
 * This class takes such {@link Bystanders} out of the databases that presets have recognised. A
 * preset may give pods without data a role of their own, such as proxies, so each role is looked at
 * separately.
 */
final class PresetBystanders {
    private PresetBystanders() {}

    static List<RecognisedDatabase> setAside(
            ClusterView view, PresetResources resources, Collection<RecognisedDatabase> all) {
        return all.stream()
                .filter(database -> !onlyStandsBy(view, database))
                .map(database -> setAside(view, resources, database))
                .toList();
    }

    /**
     * Whether a recognised database consists only of bystanders. Where names or settings tell the
     * databases of a preset apart, bystanders seem to be a database of their own.
     */
    private static boolean onlyStandsBy(ClusterView view, RecognisedDatabase database) {
        if (database.preset().match().flatMap(Preset.Match::apart).isEmpty()
                || database.pods().stream().anyMatch(Workload::hasDisk)) {
            return false;
        }
        Stream<PodState> models =
                view.statefulSets(database.namespace()).stream()
                        .filter(set -> hasLabelsOf(database.pods().getFirst(), set))
                        .map(set -> set.pod(0));
        return Bystanders.among(Stream.concat(models, database.pods().stream()).toList())
                .containsAll(database.pods());
    }

    /**
     * Moves a database's bystanders out of its pods. A pod stays if some role has it as a member or
     * as a witness, unless it is a suspect without an owner.
     */
    private static RecognisedDatabase setAside(
            ClusterView view, PresetResources resources, RecognisedDatabase database) {
        List<PodState> suspects =
                database.preset().roles().isEmpty() ? List.of() : Bystanders.among(database.pods());
        if (suspects.isEmpty()) {
            return database;
        }
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        Set<PodState> found = new LinkedHashSet<>();
        Set<PodState> members = new HashSet<>();
        for (Preset.PresetRole role : database.preset().roles()) {
            Optional<LabelSelector> witness =
                    selector(role.role().get("replication"), "witness", settings);
            LabelSelector selector =
                    selector(role.role(), "selector", settings).orElse(LabelSelector.EVERYTHING);
            List<PodState> pods =
                    database.pods().stream()
                            .filter(pod -> selector.matches(pod.labels()))
                            .filter(pod ->
                                    role.members()
                                            .map(it -> it.holds(settings.of(List.of(pod))))
                                            .orElse(true))
                            .toList();
            Set<PodState> suspectsInRole = Set.copyOf(Bystanders.among(pods));
            pods.forEach(pod ->
                    (suspectsInRole.contains(pod)
                                            && witness.filter(it -> it.matches(pod.labels()))
                                                    .isEmpty()
                                    ? found
                                    : members)
                            .add(pod));
        }
        // A pod without a role stays for its settings, unless no label tells it from a member.
        List<StatefulSetState> sets =
                members.stream()
                        .flatMap(pod -> Workload.statefulSet(view, pod).stream())
                        .distinct()
                        .toList();
        suspects.stream()
                .filter(pod -> sets.stream().anyMatch(set -> hasLabelsOf(pod, set)))
                .forEach(found::add);
        found.removeAll(members);
        // No chart makes a role of pods without an owner.
        suspects.stream().filter(pod -> pod.owner().isEmpty()).forEach(found::add);
        return new RecognisedDatabase(
                database.preset(),
                database.namespace(),
                database.labels(),
                database.apart(),
                database.pods().stream().filter(pod -> !found.contains(pod)).toList(),
                List.copyOf(found));
    }

    private static Optional<LabelSelector> selector(
            @Nullable Object tree, String field, DatabaseSettings settings) {
        try {
            return tree instanceof Map<?, ?> fields
                            && fields.get(field) instanceof Map<?, ?> selector
                    ? Optional.of(PolicyTree.decodedSelector(TextTemplate.tree(selector, settings)))
                    : Optional.empty();
        } catch (InvalidPresetException _) {
            // The selector names a value that only the finished role has.
            return Optional.of(LabelSelector.NOTHING);
        }
    }

    private static boolean hasLabelsOf(PodState pod, StatefulSetState set) {
        return !set.templateLabels().isEmpty()
                && pod.labels().entrySet().containsAll(set.templateLabels().entrySet());
    }
}
