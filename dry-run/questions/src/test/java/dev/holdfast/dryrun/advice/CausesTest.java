package dev.holdfast.dryrun.advice;

import static dev.holdfast.dryrun.Examples.advice;
import static dev.holdfast.dryrun.Examples.withRole;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.status.Remark;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The advice names what is in the way, and the command that removes it. */
final class CausesTest {
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final SmallCluster cluster = withRole(THREE).nodes("a1", "a2", "a3", "b1", "c1");

    private Suggestion best() {
        return advice(cluster).best().orElseThrow();
    }

    private void pinTo(String zone) {
        for (String name : List.of("db-0", "db-1", "db-2")) {
            cluster.change(
                    name,
                    pod ->
                            pod.constraints =
                                    new SchedulingConstraints(
                                            NodeAffinity.of(Map.of(ZONE, zone), List.of()),
                                            List.of()));
        }
    }

    @Test
    void aCordonedZoneIsUncordoned() {
        cluster.db("db-0@a1", "db-1@b1", "db-2").change(NodeState::cordoned, "c1");

        assertThat(best().text()).isEqualTo("uncordon c1, start db-2 on c1 (zone c)");
        assertThat(best().commands()).containsExactly("kubectl uncordon c1");
    }

    @Test
    void aSingleMemberGetsANodeToFailOverTo() {
        SmallCluster single =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "b1")
                        .db("db-0@a1")
                        .zonal("db-0", "a");

        assertThat(advice(single).best().orElseThrow().text()).isEqualTo("add a node in zone a");
        assertThat(
                        advice(single.nodes("a2").change(NodeState::cordoned, "a2"))
                                .best()
                                .orElseThrow()
                                .commands())
                .containsExactly("kubectl uncordon a2");
    }

    @Test
    void theNodeSelectorThatHoldsAllMembersInOneZoneIsNamed() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@a3");
        pinTo("a");

        assertThat(best().text())
                .startsWith(
                        "remove "
                                + ZONE
                                + " from the nodeSelector or node affinity of the pod template, move db-0");
    }

    @Test
    void aClusterWithOneZoneIsNamed() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@a3")
                .put(new Change.NodeGone("c1"))
                .put(new Change.NodeGone("b1"));
        assertThat(advice(cluster).goals().getFirst().obstacle())
                .contains("the cluster has only 1 zone, and a majority needs 3");
    }

    @Test
    void theNodeSelectorIsNamedWhereItsRemovalIsNotEnough() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@a3")
                .put(new Change.NodeGone("c1"))
                .put(new Change.NodeGone("b1"));
        pinTo("a");

        assertThat(advice(cluster).goals().getFirst().notes())
                .extracting(Remark::text)
                .containsExactly(
                        "the nodeSelector or node affinity of the members allows only zone a");
    }

    @Test
    void onlyTheFirstOfTwoMovesHasACommand() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@a3");

        assertThat(best().steps()).hasSize(2);
        assertThat(best().commands()).containsExactly("holdfast move db/db-0");
    }

    @Test
    void noPodIsDeletedThatKubeSchedulerMayPutBack() {
        cluster.db("db-0@a1", "db-1@a2", "db-2@b1")
                .policy(
                        "db",
                        "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(THREE));

        assertThat(best().commands()).isEmpty();
        assertThat(best().cautions()).singleElement().asString().contains("enforcement: Enforce");
    }

    @Test
    void noPodIsDeletedThatNobodyMakesAnew() {
        cluster.pod("db-0", "a1", SmallCluster.DB).db("db-1@a2", "db-2@b1");

        assertThat(best().commands()).isEmpty();
    }

    @Test
    void withoutAPresetOrWithAnOperatorNoScaleCommandIsPrinted() {
        cluster.db("db-0@a1", "db-1@b1").owner("db", 2, SmallCluster.DB);
        assertThat(best().commands()).isEmpty();
        assertThat(best().cautions()).singleElement().asString().contains("may not join as copies");

        PodState template = requireNonNull(cluster.view().owner("db", "db")).template();
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                "db",
                                "db",
                                2,
                                0,
                                template,
                                List.of(),
                                Optional.empty(),
                                false,
                                Optional.of("Store"),
                                true,
                                0)));
        assertThat(best().commands()).isEmpty();
        assertThat(best().cautions())
                .containsExactly(
                        "Raise the number of members in the Store that owns StatefulSet db.");
    }
}
