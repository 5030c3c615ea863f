package dev.holdfast.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DisruptionBudgetTest {
    private static final PodState POD = PodState.pending("ns", "db-0");

    private static DisruptionBudget budget(String name, int allowed, boolean allReady) {
        return budget(
                name,
                LabelSelector.EVERYTHING,
                Optional.of(new Count(3, 2, allReady ? 3 : 2, allowed)));
    }

    private static DisruptionBudget budget(
            String name, LabelSelector selector, Optional<Count> status) {
        return new DisruptionBudget(
                "ns", name, selector, Optional.empty(), Optional.empty(), false, status, false);
    }

    private static List<Remedy> remedies(DisruptionBudget... budgets) {
        return DisruptionBudget.against(POD, List.of(budgets)).orElseThrow().remedies();
    }

    @Test
    void aBudgetWithRoomOrOfOtherPodsRefusesNothing() {
        LabelSelector web = new LabelSelector(Map.of("app", "web"), List.of());
        DisruptionBudget other = budget("web", web, Optional.of(new Count(1, 1, 1, 0)));

        assertThat(DisruptionBudget.against(POD, List.of(budget("db", 1, true), other))).isEmpty();
    }

    @Test
    void aSpentBudgetIsWaitedForUnlessItNeedsAllItsPods() {
        assertThat(remedies(budget("db", 0, false)))
                .containsExactly(new BudgetRemedy.WaitForBudget("ns", "db"));
        // Just after an eviction, the status still counts the pod.
        assertThat(remedies(budget("db", 0, true)))
                .containsExactly(new BudgetRemedy.WaitForBudget("ns", "db"));
        assertThat(
                        remedies(
                                budget(
                                        "db",
                                        LabelSelector.EVERYTHING,
                                        Optional.of(new Count(3, 3, 3, 0)))))
                .containsExactly(new BudgetRemedy.EditBudget("ns", "db"));
    }

    @Test
    void twoBudgetsRefuseAlthoughBothHaveRoom() {
        assertThat(remedies(budget("one", 1, true), budget("two", 1, true)))
                .containsExactly(new BudgetRemedy.KeepOneBudget("ns"));
    }

    @Test
    void aStatusOfAnOlderSpecAllowsNothing() {
        DisruptionBudget old = budget("db", LabelSelector.EVERYTHING, Optional.empty());

        assertThat(DisruptionBudget.against(POD, List.of(old))).isPresent();
    }
}
