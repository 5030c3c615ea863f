package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StatefulSetState;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Stops, scale-downs and evictions that would delete data of which only a report tells. */
final class ReportedDataLossTest extends SixNodes {
    private static final String ON_TWO =
            "{name: index new, members: [db-0, db-1], read: 1, write: 1}";
    private static final String OFFLINE = "{name: index old, lacks: 1, read: 1, write: 1}";

    private static SmallCluster database(String role) {
        return cluster(role).owner("db", 3, SmallCluster.DB).db("db-0@a1", "db-1@b1", "db-2@c1");
    }

    private static SmallCluster withClaims(SmallCluster cluster) {
        return cluster.local("db-0", "a1").local("db-1", "b1").local("db-2", "c1");
    }

    private static SmallCluster lastDown() {
        return database("replication: {by: Any, factor: 2}")
                .change("db-2", pod -> pod.ready = false);
    }

    private static SmallCluster reported(SmallCluster cluster, String... groups) {
        return cluster.report(
                "r",
                """
                {observedAt: '%s', groups: [%s], members: [{pod: db-0, uid: db-0, current: true},
                  {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: %s}]}
                """
                        .formatted(NOW, String.join(",", groups), cluster.pod("db-2").ready()));
    }

    private static EvictionAnswer scale(SmallCluster cluster, int replicas) {
        ClusterView view = cluster.view();
        StatefulSetState set = requireNonNull(view.owner("ns", "db"));
        return ScaleDown.of(
                view,
                ScaleDown.Request.of(set.withReplicas(replicas)),
                ScaleDown.leaving(view, set, replicas),
                NOW);
    }

    @Test
    void aDatabaseWithDataInMemoryIsNotStoppedThoughItsClaimsStay() {
        SmallCluster cluster = withClaims(database(THREE));
        String inMemory = ON_TWO.replace("}", ", inMemory: true}");

        assertThat(scale(reported(cluster, ON_TWO), 0).allowed()).isTrue();
        assertThat(scale(reported(cluster, inMemory.replace("}", ", data: 0}")), 0).allowed())
                .isTrue();
        assertThat(reasons(scale(reported(cluster, inMemory), 0)))
                .anyMatch(reason ->
                        reason.contains("stopping the database: db-0 keeps index new in memory"));
    }

    @Test
    void membersAreNotStoppedWhileAPodOfTheirGroupRunsOnWithoutTheirPolicy() {
        SmallCluster cluster =
                withClaims(database(THREE))
                        .pod("other", "a2", Map.of("app", "other"))
                        .report(
                                "r",
                                """
                                {observedAt: '%s', groups: [{name: all, members: [db-0, other], quorum: 2}],
                                 members: [{pod: db-0, uid: db-0, current: true}, {pod: other, uid: other, current: true}]}
                                """
                                        .formatted(NOW));

        assertThat(reasons(scale(cluster, 0))).anyMatch(reason -> reason.contains("other runs on"));
    }

    @Test
    void theOnlyCopyIsNotScaledAwayWhileItsMemberIsDownAndHasNoClaim() {
        String alone = "{name: index old, members: [db-2], read: 1, write: 1}";

        assertThat(scale(reported(lastDown(), ON_TWO), 2).allowed()).isTrue();
        assertThat(scale(reported(lastDown(), ON_TWO, alone), 2).allowed()).isFalse();
    }

    @Test
    void aMemberThatIsDownMayHaveTheCopyThatAGroupLacks() {
        SmallCluster onClaims = reported(withClaims(lastDown()), ON_TWO, OFFLINE);

        assertThat(reasons(scale(onClaims, 2)).getFirst()).contains("db-2 may have the last copy");
        assertThat(evict(onClaims, "db-2").allowed()).isTrue();
        assertThat(refusal(reported(lastDown(), ON_TWO, OFFLINE), "db-2"))
                .contains("db-2 may have the last copy");
    }

    @Test
    void aGroupThatLacksACopyAndHasOneKeepsNobodyOutsideIt() {
        SmallCluster cluster = reported(lastDown(), ON_TWO.replace("}", ", lacks: 1}"));

        assertThat(evict(cluster, "db-2").allowed()).isTrue();
        assertThat(scale(cluster, 2).allowed()).isTrue();
    }

    @Test
    void aMemberThatThePolicyTakesForAWitnessKeepsTheDataThatAReportFindsThere() {
        SmallCluster cluster =
                database("replication: {factor: 3, witness: {matchLabels: {arbiter: 'yes'}}}")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "arbiter", "yes"));
        String alone = "{name: index old, members: [db-2], read: 1, write: 1}";

        assertThat(reasons(restart(reported(cluster, ON_TWO, alone), "db-2")))
                .singleElement()
                .asString()
                .contains("lose data for good");
        assertThat(reasons(scale(cluster.local("db-0", "a1").local("db-1", "b1"), 0)))
                .anyMatch(reason -> reason.contains("db-2 has no PVC for its data"));
    }

    @Test
    void aScaleDownIsToldToLeaveTheReportedGroupsAndNotToChangeThePolicy() {
        String all = "{name: etcd, members: [db-0, db-1, db-2], quorum: 2, read: 1, write: 2}";
        SmallCluster cluster = reported(withClaims(database(THREE)), all);

        assertThat(scale(cluster, 2).reasons().getFirst().fixes().getFirst())
                .startsWith("remove db-2 from the database's own list of members first");
    }
}
