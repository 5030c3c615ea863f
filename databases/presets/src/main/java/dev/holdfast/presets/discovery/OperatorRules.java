package dev.holdfast.presets.discovery;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An operator's PodDisruptionBudget may allow no eviction, and still not block a drain for good.
 * CloudNativePG, for example, switches to another primary once the node is cordoned. This class
 * looks up what a database's preset says about such budgets: when the operator lifts them, and how
 * to turn them off.
 */
public final class OperatorRules {
    private final ClusterView view;
    private final PresetResources resources;
    private final Map<String, RecognisedDatabase> byPod = new HashMap<>();

    OperatorRules(ClusterView view, PresetResources resources, List<RecognisedDatabase> databases) {
        this.view = view;
        this.resources = resources;
        databases.stream()
                .filter(database -> database.preset().budgets().isPresent())
                .forEach(
                        database -> database.pods().forEach(pod -> byPod.put(pod.key(), database)));
    }

    /** The database of a pod, if its operator keeps budgets. */
    public Optional<RecognisedDatabase> databaseOf(PodState pod) {
        return Optional.ofNullable(byPod.get(pod.key()));
    }

    /** How the operator lifts a budget of this pod; empty if the preset knows of no way. */
    public Optional<Preset.Lift> lift(PodState pod, DisruptionBudget budget) {
        return databaseOf(pod)
                .flatMap(database ->
                        database.preset().budgets().orElseThrow().lifts().stream()
                                .filter(lift -> fits(lift, budget, database, pod))
                                .findFirst());
    }

    private boolean fits(
            Preset.Lift lift, DisruptionBudget budget, RecognisedDatabase database, PodState pod) {
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        return lift.name().map(name -> name.matcher(budget.name()).matches()).orElse(true)
                && lift.label()
                        .map(key ->
                                budget.selector().keys().stream().anyMatch(key.asMatchPredicate()))
                        .orElse(true)
                && lift.when().map(when -> when.holds(settings)).orElse(true)
                && lift.members()
                        .map(members -> members.holds(settings.of(List.of(pod))))
                        .orElse(true);
    }

    /** For people: the setting that removes the budgets of a pod's operator. */
    public Optional<String> off(PodState pod) {
        return databaseOf(pod)
                .flatMap(database -> database.preset().budgets())
                .flatMap(Preset.Budgets::off);
    }
}
