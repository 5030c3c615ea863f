package dev.holdfast.eviction;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The PodDisruptionBudgets of a cluster. They tell whether the API server will carry out an
 * eviction. They never change Holdfast's answer about whether the data is safe.
 *
 * @param byNamespace each list is sorted by name
 * @param unread why some or all were not read, for people
 */
public record DisruptionBudgets(
        Map<String, List<DisruptionBudget>> byNamespace, Optional<String> unread) {
    /** For a cluster that has none. */
    public static final DisruptionBudgets NONE = of(List.of());

    public DisruptionBudgets {
        byNamespace = Map.copyOf(byNamespace);
    }

    /** Creates the complete set of a cluster's budgets. */
    public static DisruptionBudgets of(List<DisruptionBudget> all) {
        return new DisruptionBudgets(
                all.stream()
                        .sorted(Comparator.comparing(DisruptionBudget::name))
                        .collect(Collectors.groupingBy(DisruptionBudget::namespace)),
                Optional.empty());
    }

    /** Creates the set for a cluster whose budgets could not be read. */
    public static DisruptionBudgets notRead(String cause) {
        return new DisruptionBudgets(Map.of(), Optional.of(cause));
    }

    /** The budgets of a namespace. */
    public List<DisruptionBudget> in(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** The budgets of a pod. {@link DisruptionBudget#count} says how many pods may be down. */
    public List<DisruptionBudget> selecting(PodState pod) {
        return in(pod.namespace()).stream().filter(budget -> budget.selects(pod)).toList();
    }

    /** Whether no budget is violated if these pods are preempted. */
    public boolean allow(ClusterView view, List<PodState> victims) {
        return victims.stream()
                .flatMap(pod -> selecting(pod).stream())
                .distinct()
                .allMatch(budget ->
                        victims.stream().filter(budget::selects).count()
                                <= budget.count(view).allowed());
    }

    /**
     * Returns the budgets as they will be once Kubernetes has counted the pods that are Ready in a
     * view. The status of a budget lags behind its pods.
     */
    public DisruptionBudgets caughtUpWith(ClusterView view) {
        return new DisruptionBudgets(
                of(byNamespace.values().stream()
                                .flatMap(List::stream)
                                .map(budget -> budget.caughtUpWith(view))
                                .toList())
                        .byNamespace,
                unread);
    }
}
