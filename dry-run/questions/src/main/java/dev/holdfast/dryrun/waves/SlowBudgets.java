package dev.holdfast.dryrun.waves;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the PodDisruptionBudgets that make a drain take more waves than the data needs. A budget
 * with {@code maxUnavailable: 1} on a Cassandra ring, for example, allows one node at a time,
 * although a whole rack could go.
 *
 * @param withoutBudgets a search that ignores all budgets
 */
record SlowBudgets(Databases databases, DisruptionBudgets budgets, WaveSearch withoutBudgets) {
    /**
     * Names the budgets that alone need more waves than the data does, or else all that keep any
     * nodes apart. Empty if budgets cost no wave.
     *
     * @param waves how many waves were found with the budgets
     */
    Optional<Waves.Slower> of(List<CandidateNode> nodes, int waves) {
        Map<String, Integer> needs = WaveSearch.wavesOfBudgets(nodes);
        int most = needs.values().stream().reduce(0, Math::max);
        if (most < 2) {
            return Optional.empty();
        }
        int without = withoutBudgets.fewest(nodes).size();
        if (without >= waves) {
            return Optional.empty();
        }
        List<String> names =
                needs.entrySet().stream()
                        .filter(budget -> budget.getValue() > (most > without ? without : 1))
                        .sorted(
                                Map.Entry.<String, Integer>comparingByValue()
                                        .reversed()
                                        .thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey)
                        .toList();
        return Optional.of(
                new Waves.Slower(
                        names,
                        without,
                        names.stream().flatMap(key -> setting(key).stream()).toList()));
    }

    /**
     * Returns how to switch off an operator's budget. Only Holdfast's eviction webhook can take its
     * place, so all its pods need an enforced policy.
     */
    private Optional<String> setting(String key) {
        DisruptionBudget budget =
                budgets.in(key.substring(0, key.indexOf('/'))).stream()
                        .filter(each -> each.key().equals(key))
                        .findFirst()
                        .orElseThrow();
        List<PodState> its = databases.view().pods(budget.namespace(), budget.selector());
        return its.stream()
                        .allMatch(pod -> !GuardedRoles.enforcing(databases.view(), pod).isEmpty())
                ? its.stream()
                        .filter(budget::isOfOperator)
                        .flatMap(pod -> databases.operators().off(pod).stream())
                        .findFirst()
                        .map(off ->
                                "An enforced policy guards the pods of %s. To do without that PDB, %s."
                                        .formatted(key, off))
                : Optional.empty();
    }
}
