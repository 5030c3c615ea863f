package dev.holdfast.controller.ledger;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.policy.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads what rules need of PodDisruptionBudgets. */
final class Budgets {
    private Budgets() {}

    /** Without those that have no selector: they select no pod. */
    static List<DisruptionBudget> read(List<PodDisruptionBudget> all) {
        return all.stream()
                .filter(budget -> budget.getSpec().getSelector() != null)
                .map(Budgets::read)
                .toList();
    }

    private static DisruptionBudget read(PodDisruptionBudget budget) {
        String name = budget.getMetadata().getName();
        var status = budget.getStatus();
        if (status == null) {
            return new DisruptionBudget(name, selector(budget), false, 0, false);
        }
        return new DisruptionBudget(
                name,
                selector(budget),
                number(status.getObservedGeneration())
                        >= number(budget.getMetadata().getGeneration()),
                (int) number(status.getDisruptionsAllowed()),
                number(status.getCurrentHealthy()) >= number(status.getExpectedPods()));
    }

    private static LabelSelector selector(PodDisruptionBudget budget) {
        var selector = budget.getSpec().getSelector();
        return new LabelSelector(
                Objects.requireNonNullElse(selector.getMatchLabels(), Map.of()),
                selector.getMatchExpressions().stream().map(Budgets::requirement).toList());
    }

    private static LabelSelector.Requirement requirement(LabelSelectorRequirement stored) {
        return new LabelSelector.Requirement(
                stored.getKey(),
                LabelSelector.Operator.valueOf(stored.getOperator()),
                stored.getValues());
    }

    private static long number(@Nullable Number value) {
        return value == null ? 0 : value.longValue();
    }
}
