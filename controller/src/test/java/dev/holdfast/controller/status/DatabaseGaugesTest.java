package dev.holdfast.controller.status;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.controller.metrics.DatabaseGauges;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.AcceptedRisks;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PendingPolicy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The series of a database follow its status. */
final class DatabaseGaugesTest extends StatusScene {
    private static final ClusterView SAFE = withMembers("n-a", "n-b", "n-c");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final DatabaseGauges gauges =
            new DatabaseGauges(statuses::judged, statuses::takeNewlyJudged, registry);

    /** The states that are 1 a while after the change. */
    private List<String> statesOf(ClusterView view) {
        seconds.addAndGet(10);
        lead(view);
        gauges.lead(view);
        return registry.getMeters().stream()
                .filter(meter -> ((Gauge) meter).value() == 1)
                .map(meter -> meter.getId().getName().replace("holdfast.database.", ""))
                .filter(name -> !name.equals("info"))
                .sorted()
                .toList();
    }

    private Map<String, String> info() {
        return registry.get("holdfast.database.info").gauge().getId().getTags().stream()
                .collect(Collectors.toMap(Tag::getKey, Tag::getValue));
    }

    @Test
    void theStatesFollowTheMembers() {
        assertThat(statesOf(SAFE)).isEmpty();
        assertThat(statesOf(withUnready(SAFE, "db-0"))).containsExactly("at.risk");
        assertThat(statesOf(withUnready(last, "db-1"))).containsExactly("at.risk", "unavailable");
        assertThat(statesOf(SAFE)).isEmpty();
        assertThat(registry.getMeters()).hasSize(7);
    }

    @Test
    void aChangedPolicyHasOneSeriesOfInformation() {
        statesOf(SAFE);
        assertThat(info())
                .containsOnly(
                        entry("policy", "db/db"),
                        entry("database_namespace", "db"),
                        entry("database", "db"),
                        entry("enforcement", "Warn"),
                        entry("generated", "false"));

        var enforced = (Change.PolicyPut) Scene.policyOf("Enforce", "replication: {factor: 3}");
        statesOf(SAFE.apply(new Change.PolicyPut(enforced.policy().asGenerated())));

        assertThat(info()).contains(entry("enforcement", "Enforce"), entry("generated", "true"));
        assertThat(registry.getMeters()).hasSize(7);
    }

    @Test
    void theSeriesGoWithThePolicy() {
        statesOf(SAFE);
        statesOf(SAFE.apply(new Change.PolicyGone("db", "db")));

        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void onlyTheLeaderHasThem() {
        statesOf(withUnready(SAFE, "db-0"));
        statuses.follow(last);
        gauges.follow(last);
        assertThat(registry.getMeters()).isEmpty();

        assertThat(statesOf(last)).containsExactly("at.risk");
    }

    @Test
    void aPolicyThatCannotBeReadIsUnknownAndRefused() {
        refused.put(ID, List.of(new Problem("spec.later", "unknown field")));

        assertThat(statesOf(pending(new PendingPolicy("db", "db", Optional.empty()))))
                .containsExactly("policy.refused", "unknown");
        assertThat(info()).contains(entry("enforcement", "unknown"));

        statesOf(ClusterView.EMPTY);
        assertThat(registry.getMeters()).isEmpty();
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
                                        Map.of())));
        assertThat(statesOf(withUnready(SAFE, "db-0").apply(accepted))).containsExactly("at.risk");

        ClusterView single =
                withMembers("n-a")
                        .apply(
                                Scene.policyOf(
                                        "Warn",
                                        "replication: {factor: 1}\n    survive: [{lose: {node: 1}}]"));
        assertThat(statesOf(single)).containsExactly("at.risk");
        assertThat(statesOf(single.apply(accepted))).containsExactly("at.risk", "risk.accepted");
    }
}
