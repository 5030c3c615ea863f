package dev.holdfast.dryrun.drain;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Budgets of three pods that are no database: two on a1, one on b1. */
final class BudgetHoldTest {
    private static final Map<String, String> WEB = Map.of("app", "web");

    private final SmallCluster cluster =
            Examples.withRole("replication: {factor: 3}")
                    .nodes("a1", "b1")
                    .pod("web-0", "a1", WEB)
                    .pod("web-1", "a1", WEB)
                    .pod("web-2", "b1", WEB);

    private static DisruptionBudget budget(String name, int maxUnavailable, boolean letsUnreadyGo) {
        return new DisruptionBudget(
                "db",
                name,
                new LabelSelector(WEB, List.of()),
                Optional.empty(),
                Optional.of(new DisruptionBudget.Limit(maxUnavailable, false)),
                letsUnreadyGo,
                Optional.empty(),
                false);
    }

    private Situation situation(DisruptionBudgets budgets) {
        return new Situation(
                cluster.view(),
                List.of(),
                PresetResources.NONE,
                NOW,
                true,
                List.of(),
                budgets,
                NamespaceScope.ALL);
    }

    private DrainCheck drain(String node, DisruptionBudgets budgets) {
        DrainCheck check =
                DrainCheck.ofNode(situation(budgets), Databases.without(cluster.view()), node);
        assertThat(check.answer().allowed())
                .as("only a budget that never allows the eviction is a no")
                .isEqualTo(
                        DrainCheckJson.of(check).budgets().stream()
                                .noneMatch(hold -> hold.cause().matches("never|several")));
        return check;
    }

    private List<String> causes(String node, DisruptionBudget... budgets) {
        return DrainCheckJson.of(drain(node, DisruptionBudgets.of(List.of(budgets))))
                .budgets()
                .stream()
                .map(DrainCheckJson.Budget::cause)
                .toList();
    }

    @Test
    void aBudgetThatNeverAllowsAnEvictionIsNamedWithWhatToDo() {
        DrainCheck check = drain("b1", DisruptionBudgets.of(List.of(budget("web", 0, false))));

        assertThat(DrainCheckText.of(check, true).text())
                .startsWith(
                        "b1 must not be drained:\n  HF4007: PodDisruptionBudget db/web never allows")
                .contains("\n    kubectl edit pdb web -n db\n");
        assertThat(DrainCheckJson.of(check).budgets())
                .containsExactly(
                        new DrainCheckJson.Budget("never", List.of("db/web"), List.of("db/web-2")));
    }

    @Test
    void aBudgetThatAnOperatorKeepsIsLeftAsItIs() {
        DisruptionBudget mine = budget("web", 0, false);
        DisruptionBudget owned =
                new DisruptionBudget(
                        "db",
                        "web",
                        mine.selector(),
                        mine.minAvailable(),
                        mine.maxUnavailable(),
                        false,
                        mine.status(),
                        true);

        assertThat(
                        drain("b1", DisruptionBudgets.of(List.of(owned)))
                                .answer()
                                .reasons()
                                .getFirst()
                                .fixes())
                .singleElement()
                .asString()
                .contains("an operator keeps this PDB")
                .doesNotContain("kubectl");
    }

    @Test
    void morePodsThanItAllowsGoInTurn() {
        assertThat(causes("a1", budget("web", 1, false))).containsExactly("in_turn");
        assertThat(causes("a1", budget("web", 2, false))).isEmpty();
        assertThat(causes("b1", budget("web", 1, false))).isEmpty();
    }

    @Test
    void aPodThatIsDownSpendsTheBudgetAndMayGoItself() {
        cluster.change("web-2", pod -> pod.ready = false);

        assertThat(causes("a1", budget("web", 1, false))).containsExactly("spent");
        assertThat(causes("b1", budget("web", 1, false))).isEmpty();
    }

    @Test
    void aDisruptedBudgetKeepsUnreadyPodsUnlessItSaysOtherwise() {
        cluster.change("web-0", pod -> pod.ready = false).change("web-2", pod -> pod.ready = false);

        assertThat(causes("b1", budget("web", 1, false))).containsExactly("unready");
        assertThat(causes("b1", budget("web", 1, true))).isEmpty();
    }

    @Test
    void anUnreadyPodThatWouldBeHeldOnceReadyIsANo() {
        cluster.change("web-2", pod -> pod.ready = false);
        Situation situation = situation(DisruptionBudgets.of(List.of(budget("web", 0, false))));

        DrainCheck check = DrainCheck.ofNode(situation, Databases.without(cluster.view()), "b1");

        assertThat(check.answer().allowed()).isFalse();
        assertThat(check.budgets().getFirst().remedy().text()).contains("AlwaysAllow");
    }

    @Test
    void twoBudgetsHoldAPodAlthoughBothHaveRoom() {
        assertThat(causes("b1", budget("one", 3, true), budget("two", 3, true)))
                .containsExactly("several");
    }

    @Test
    void noBudgetHoldsAPodThatIsNotEvictedOrGoesAlready() {
        cluster.change("web-0", pod -> pod.terminating = true)
                .change(
                        "web-1",
                        pod -> pod.owner = Optional.of(new PodState.Owner("DaemonSet", "web")));

        assertThat(causes("a1", budget("web", 0, false))).isEmpty();
    }

    @Test
    void budgetsThatWereNotReadAreANote() {
        assertThat(drain("a1", DisruptionBudgets.notRead("you may not list them")).notes())
                .last()
                .asString()
                .endsWith("you may not list them.");
    }
}
