package dev.holdfast.status;

import static dev.holdfast.testkit.Answers.goal;
import static dev.holdfast.testkit.Answers.role;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How goals stand, in words. */
final class WordingTest {
    private static final String ZONE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    private static SmallCluster cluster(String role) {
        return new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2").enforce(role);
    }

    private static SmallCluster without(SmallCluster cluster, String... nodes) {
        return cluster.change(
                node ->
                        new NodeState(
                                node.name(),
                                node.labels(),
                                false,
                                0,
                                node.schedulable(),
                                node.taints(),
                                node.allocatable(),
                                node.storageDown()),
                nodes);
    }

    private static String because(SmallCluster cluster) {
        return Wording.because(false, goal(cluster));
    }

    @Test
    void aZoneThatIsDownIsNamedFirstAndAlikeInStatusAndAnswers() {
        SmallCluster cluster =
                without(cluster(ZONE).db("db-0@a1", "db-1@b1", "db-2@c1"), "a1", "a2");

        assertThat(because(cluster))
                .isEqualTo(
                        "zone a is down; works now, but would not survive the loss of zone b too")
                .isEqualTo(Wording.why(List.of(role(cluster)), Result.FAIL))
                .isEqualTo(
                        Wording.because(
                                false,
                                Survival.goals(cluster.view(), cluster.members("p"), 0)
                                        .getFirst()));
    }

    @Test
    void aZoneWithAReadyNodeIsNotDown() {
        assertThat(because(without(cluster(ZONE).db("db-0@a1", "db-1@b1", "db-2@c1"), "a1")))
                .startsWith("node a1 is down; works now");
    }

    @Test
    void aZoneThatAPendingMemberWaitsForIsNamed() {
        SmallCluster cluster = cluster(ZONE).db("db-0", "db-1@b1", "db-2@c1").zonal("db-0", "a");

        assertThat(because(without(cluster, "a1", "a2"))).startsWith("zone a is down; works now");
    }

    @Test
    void aZoneIsNotNamedForAPendingMemberThatHasAnotherOne() {
        SmallCluster cluster = cluster(ZONE).nodes("d1").db("db-0@a1", "db-1@b1", "db-2");

        assertThat(because(without(cluster, "d1"))).startsWith("without zone a");
        assertThat(because(without(cluster, "c1", "c2"))).contains("zone c");
    }

    @Test
    void aZoneThatNoMemberNeedsIsNotNamed() {
        assertThat(because(without(cluster(ZONE).db("db-0@b1", "db-1@b2", "db-2@c1"), "a1", "a2")))
                .isEqualTo("without zone b, the data cannot be read or written");
    }

    @Test
    void dataThatCannotBeWrittenNowIsNotSaidToWork() {
        SmallCluster cluster =
                cluster("replication: {factor: 3}, survive: [{lose: {zone: 1}, keep: [Data]}]")
                        .db("db-0@a1", "db-1@a2", "db-2@c1");

        assertThat(because(without(cluster, "a1", "a2")))
                .isEqualTo(
                        "zone a is down; would not survive the loss of zone c too: then the data"
                                + " is lost");
    }

    @Test
    void aMemberThatHasYetToFailOverIsNotSaidToWork() {
        SmallCluster cluster =
                cluster("replication: {factor: 1}, survive: [{lose: {zone: 1}, after: Failover}]")
                        .db("db-0@a1")
                        .replicated("db-0", Amount.Word.One, "a1", "b1");

        assertThat(because(without(cluster, "a1", "a2"))).startsWith("zone a is down; would not");
    }

    @Test
    void whatIsLostIsSaidInOneOrderWhateverThePolicyLists() {
        assertThat(Wording.lost(List.of(Operation.Acked, Operation.Write, Operation.Read)))
                .isEqualTo("cannot be read or written and may lack acknowledged writes");
    }

    @Test
    void anUnknownGoalNamesItsConditionOnlyInTheStatus() {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 2}").db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(because(cluster)).startsWith("there are 3 members");
        assertThat(Wording.why(List.of(role(cluster)), Result.UNKNOWN))
                .startsWith("GroupLargerThanFactor: there are 3 members");
    }
}
