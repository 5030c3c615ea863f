package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.controller.metrics.DatabaseGauges;
import dev.holdfast.controller.metrics.Scrape;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.UnreadObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The series of a database follow its status. */
final class DatabaseGaugesTest extends StatusScene {
    private static final ClusterView SAFE = withMembers("n-a", "n-b", "n-c");

    private final DatabaseGauges gauges = new DatabaseGauges(statuses.judged());

    /** The states that are 1 a while after the change. */
    private List<String> statesOf(ClusterView view) {
        seconds.addAndGet(10);
        lead(view);
        gauges.lead(view);
        return Scrape.of(gauges).entrySet().stream()
                .filter(series -> series.getValue() == 1)
                .map(series -> series.getKey().replaceAll("holdfast_database_|\\{.*", ""))
                .filter(name -> !name.equals("info"))
                .sorted()
                .toList();
    }

    private List<String> info() {
        return Scrape.of(gauges).keySet().stream()
                .filter(name -> name.startsWith("holdfast_database_info{"))
                .toList();
    }

    @Test
    void theStatesFollowTheMembers() {
        assertThat(statesOf(SAFE)).isEmpty();
        assertThat(statesOf(withUnready(SAFE, "db-0"))).containsExactly("at_risk");
        assertThat(statesOf(withUnready(last, "db-1"))).containsExactly("at_risk", "unavailable");
        assertThat(statesOf(SAFE)).isEmpty();
        assertThat(Scrape.of(gauges)).hasSize(9);
    }

    @Test
    void aChangedPolicyHasOneSeriesOfInformation() {
        statesOf(SAFE);
        assertThat(info())
                .containsExactly(
                        "holdfast_database_info{database=\"db\",database_namespace=\"db\",enforcement=\"Warn\",generated=\"false\",policy=\"db/db\"}");

        var enforced = (Change.PolicyPut) Scene.policyOf("Enforce", "replication: {factor: 3}");
        statesOf(SAFE.apply(new Change.PolicyPut(enforced.policy().asGenerated())));

        assertThat(info())
                .singleElement()
                .asString()
                .contains("enforcement=\"Enforce\",generated=\"true\"");
        assertThat(Scrape.of(gauges)).hasSize(9);
    }

    @Test
    void aGuessIsToldFromOtherUnknownsAndHidesNoRisk() {
        ClusterView guessed =
                SAFE.apply(
                        Scene.policyOf(
                                "Warn",
                                "replication: {factor: 3}\n    volume: {copies: 0}\n    survive: [{lose: {zone: 1}}]\n    uncertain: {as: BestCase, because: queues differ}"));

        assertThat(statesOf(guessed)).containsExactly("guessed", "unknown");
        assertThat(statesOf(withUnready(guessed, "db-0"))).containsExactly("at_risk");
    }

    @Test
    void theSeriesGoWithThePolicy() {
        statesOf(SAFE);
        statesOf(SAFE.apply(new Change.PolicyGone("db", "db")));

        assertThat(Scrape.of(gauges)).isEmpty();
    }

    @Test
    void onlyTheLeaderHasThem() {
        statesOf(withUnready(SAFE, "db-0"));
        statuses.standBy(last);
        gauges.standBy(last);
        assertThat(Scrape.of(gauges)).isEmpty();

        assertThat(statesOf(last)).containsExactly("at_risk");
    }

    @Test
    void aPolicyThatCannotBeReadIsUnknownAndRefused() {
        refused.put(ID, List.of(new Problem("spec.later", "unknown field")));

        assertThat(statesOf(pending(new PendingPolicy("db", "db", Optional.empty()))))
                .containsExactly("policy_refused", "unknown");
        assertThat(info()).singleElement().asString().contains("enforcement=\"unknown\"");

        statesOf(ClusterView.EMPTY);
        assertThat(Scrape.of(gauges)).isEmpty();
    }

    @Test
    void aPolicyWhoseNamespaceIsNotListedIsOnlyUnknown() {
        var policy = Objects.requireNonNull(SAFE.policy("db", "db")).policy();
        statesOf(pending(new PendingPolicy("db", "db", Optional.of(policy))));

        assertThat(statesOf(last)).containsExactly("unknown");
    }

    private static ClusterView pending(PendingPolicy policy) {
        return ClusterView.EMPTY.apply(new Change.PolicyPending(policy));
    }

    @Test
    void onlyTheRiskOfASinglePodCanBeAccepted() {
        Change accepted =
                new Change.FactsPut(
                        "db",
                        new DatabaseFacts(
                                DatabaseFacts.NONE.signs(),
                                DatabaseFacts.NONE.needs(),
                                Map.of(),
                                Set.of(),
                                new AcceptedRisks(
                                        Set.of("db-0", "db-1", "db-2"),
                                        Set.of(),
                                        Set.of(),
                                        Map.of(),
                                        Map.of(),
                                        Set.of()),
                                Set.of(),
                                DiskFacts.NONE));
        assertThat(statesOf(withUnready(SAFE, "db-0").apply(accepted))).containsExactly("at_risk");

        ClusterView single =
                withMembers("n-a")
                        .apply(
                                Scene.policyOf(
                                        "Warn",
                                        "replication: {factor: 1}\n    survive: [{lose: {node: 1}}]"));
        assertThat(statesOf(single)).containsExactly("at_risk", "single");
        assertThat(statesOf(single.apply(accepted)))
                .containsExactly("at_risk", "risk_accepted", "single");
    }

    /** An operator or a Deployment may still want pods. */
    @ParameterizedTest
    @CsvSource({
        "data-db-0, team, true",
        "data-db-0, strimzi.io/cluster, false",
        "data, team, false"
    })
    void aDeletedStatefulSetWhosePolicyAndClaimsRemainRaisesNoAlert(
            String claim, String label, boolean silent) {
        Map<String, String> labels = new HashMap<>(Scene.member("db-0", Optional.empty()).labels());
        labels.put(label, "db");
        ClaimState left =
                new ClaimState("db", claim, labels, Optional.of("disk"), Optional.empty(), false);

        assertThat(statesOf(withMembers().apply(new Change.ClaimPut(left))).isEmpty())
                .isEqualTo(silent);
    }

    @Test
    void anUnreadConfigMapMakesTheStatusUnknownAndRaisesNoAlert() {
        var unread = new UnreadObject("configmaps", "Holdfast could not list configmaps", false);
        ClusterView view =
                SAFE.apply(
                        new Change.FactsPut(
                                "db",
                                DatabaseFacts.NONE.withUnreadObjects(
                                        Map.of("db-0", List.of(unread)))));

        assertThat(statesOf(view)).isEmpty();
        assertThat(store.condition("Safe").status())
                .isEqualTo(PolicyStatus.Condition.Status.Unknown);
        assertThat(store.condition("Safe").message()).contains("could not list configmaps");
    }
}
