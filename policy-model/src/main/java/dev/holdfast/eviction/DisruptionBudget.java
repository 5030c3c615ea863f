package dev.holdfast.eviction;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What rules read of a PodDisruptionBudget.
 *
 * @param current its status is that of its newest spec
 * @param allowed {@code status.disruptionsAllowed}
 * @param allReady as many pods are healthy as it expects
 */
public record DisruptionBudget(
        String name, LabelSelector selector, boolean current, int allowed, boolean allReady) {
    /**
     * Why the API server would refuse to evict a Ready pod; empty if it would not. This follows
     * {@code checkAndDecrement} in Kubernetes' pkg/registry/core/pod/storage/eviction.go.
     *
     * @param all the budgets of the pod's namespace
     */
    public static Optional<Reason> against(PodState pod, List<DisruptionBudget> all) {
        List<DisruptionBudget> budgets =
                all.stream().filter(budget -> budget.selector.matches(pod.labels())).toList();
        if (budgets.size() > 1) {
            return refusal(budgets, new Remedy.KeepOneBudget(pod.namespace()));
        }
        return budgets.stream()
                .filter(budget -> !budget.current || budget.allowed <= 0)
                .findFirst()
                .flatMap(spent -> refusal(budgets, spent.remedy(pod.namespace())));
    }

    private Remedy remedy(String namespace) {
        if (!current) {
            return new Remedy.InWords("try again when Kubernetes has updated its status");
        }
        return allReady
                ? new Remedy.EditBudget(namespace, name)
                : new Remedy.WaitForBudget(namespace, name);
    }

    private static Optional<Reason> refusal(List<DisruptionBudget> budgets, Remedy remedy) {
        String names =
                budgets.stream()
                        .map(DisruptionBudget::name)
                        .collect(Collectors.joining(" together with "));
        return Optional.of(
                Reason.of(
                        ReasonCode.BUDGET,
                        "PodDisruptionBudget " + names + " allows no eviction now",
                        List.of(remedy)));
    }
}
