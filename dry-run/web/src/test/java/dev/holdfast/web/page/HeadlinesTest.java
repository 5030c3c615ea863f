package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.overview.RiskCauses;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first sentence of a page promises nothing that is not known. */
final class HeadlinesTest {
    private static final DatabaseHealth UNKNOWN =
            new DatabaseHealth(
                    Result.UNKNOWN, List.of(), false, false, List.of("where the copies are"));

    private static Overview.Database database(String name, DatabaseHealth withoutZone) {
        return new Overview.Database(
                "db/" + name,
                Optional.empty(),
                List.of(),
                DatabaseHealth.WORKS,
                List.of(withoutZone),
                DatabaseHealth.WORKS,
                Evidence.DECLARED,
                List.of(),
                false);
    }

    private static String headline(List<String> unjudged, Overview.Database... databases) {
        Overview overview = new Overview(List.of("a"), List.of(databases), List.of(), unjudged);
        return new OverviewView(overview, "", List.of(), Set.of(), Optional.empty())
                .answer()
                .getFirst();
    }

    @Test
    void databasesThatNobodyJudgedAreNotAmongAll() {
        Overview.Database one = database("one", DatabaseHealth.WORKS);
        Overview.Database two = database("two", DatabaseHealth.WORKS);

        assertThat(headline(List.of(), one, two))
                .isEqualTo("All 2 databases survive the loss of any one zone.");
        assertThat(headline(List.of("db/other"), one, two))
                .isEqualTo("All 2 checked databases survive the loss of any one zone.");
        assertThat(headline(List.of(), one, database("two", UNKNOWN)))
                .isEqualTo("It is unknown whether 1 of 2 databases survives the loss of a zone.");
    }

    @Test
    void aPodThatIsDownIsTheCauseOnlyIfTheOthersAreApart() {
        assertThat(headline(List.of(), lackingAMember("b", Optional.empty())))
                .endsWith("of a zone: db-2 does not run.");
        assertThat(headline(List.of(), lackingAMember("a", Optional.empty())))
                .endsWith("of a zone.");
    }

    @Test
    void aDependencyThatFailsIsTheCauseBeforeAPodThatIsDown() {
        DatabaseNeed ceph = new DatabaseNeed("Ceph", "rook/ceph", Set.of(), true);
        Overview.Database database = lackingAMember("b", Optional.of(ceph));

        assertThat(headline(List.of(), database)).endsWith("of a zone.");
        assertThat(
                        new CausesView(
                                        List.of(database),
                                        new RiskCauses(ClusterView.EMPTY, List.of("a")))
                                .html()
                                .markup())
                .contains("1 workload has a dependency that fails");
    }

    private static Overview.Database lackingAMember(
            String secondZone, Optional<DatabaseNeed> failing) {
        DatabaseHealth down =
                new DatabaseHealth(
                        Result.FAIL,
                        List.of(Operation.Read),
                        false,
                        false,
                        List.of(),
                        failing,
                        List.of());
        List<Overview.Member> members =
                List.of(
                        new Overview.Member("db-0", "n0", "a", true),
                        new Overview.Member("db-1", "n1", secondZone, true),
                        new Overview.Member("db-2", "", "", false));
        return new Overview.Database(
                "db/db",
                Optional.empty(),
                members,
                DatabaseHealth.WORKS,
                List.of(down),
                down,
                Evidence.DECLARED,
                List.of(),
                false);
    }

    @Test
    void databasesWithoutAPolicyAreNamedAsPartlyAssumed() {
        Overview.Database assumed =
                new Overview.Database(
                        "db/kafka-bus",
                        Optional.of("Kafka (Strimzi)"),
                        List.of(),
                        DatabaseHealth.WORKS,
                        List.of(DatabaseHealth.WORKS),
                        DatabaseHealth.WORKS,
                        Evidence.ASSUMED,
                        List.of(),
                        false);
        Overview overview =
                new Overview(
                        List.of("a"),
                        List.of(assumed, database("own", DatabaseHealth.WORKS)),
                        List.of(),
                        List.of());

        assertThat(
                        new OverviewView(overview, "", List.of(), Set.of(), Optional.empty())
                                .content(ClusterView.EMPTY)
                                .markup())
                .contains("<strong>Partly assumed</strong>")
                .contains(": db/kafka-bus. They have no policy.");
    }

    @Test
    void aNodeWhoseDrainStopsADatabaseForAWhileIsNotCountedAsSafe() {
        EvictionAnswer drained =
                new EvictionAnswer(
                        EvictionResult.ALLOWED, List.of(), List.of("db/own is down for a while"));
        DrainCheck drain =
                new DrainCheck(
                        new DrainCheck.Subject(DrainCheck.Kind.NODE, "a1"),
                        drained,
                        Optional.of(DrainOutcomes.NONE),
                        List.of(),
                        List.of(),
                        new Lint(List.of()));
        Overview one =
                new Overview(
                        List.of("a"),
                        List.of(),
                        List.of(new Overview.OfNode("a1", "a", List.of(), Map.of())),
                        List.of());

        assertThat(
                        new NodesView(ClusterView.EMPTY, one, Map.of("a1", drain), Html.NONE, true)
                                .content()
                                .markup())
                .contains(
                        "1 of 1 nodes may be drained",
                        "On 1 of them, the drain causes downtime",
                        "But db/own is down for a while.");
    }
}
