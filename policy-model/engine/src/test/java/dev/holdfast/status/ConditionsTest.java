package dev.holdfast.status;

import static dev.holdfast.testkit.Answers.goal;
import static dev.holdfast.testkit.Answers.role;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConditionsTest {
    private static final String THREE = "replication: {factor: 3}";

    private static SmallCluster cluster(String role) {
        return new SmallCluster().nodes("a1", "a2", "b1", "c1").enforce(role);
    }

    private static List<String> conditions(SmallCluster cluster) {
        return role(cluster).conditions().stream().map(RoleCondition::labelled).toList();
    }

    @Test
    void healthyRoleHasNone() {
        assertThat(conditions(cluster(THREE).db("db-0@a1", "db-1@b1", "db-2@c1"))).isEmpty();
    }

    @Test
    void policyThatMatchesNoPodSaysSoAndItsGoalsFail() {
        SmallCluster cluster = cluster(THREE);

        assertThat(conditions(cluster)).containsExactly("NoMembers: role db matches no pod");
        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);
        assertThat(goal(cluster).breakingFailure()).hasValue(List.of());
    }

    @Test
    void moreMembersThanTheFactorWithoutARackMayShareAZone() {
        assertThat(conditions(cluster(THREE).db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@c1")))
                .containsExactly(
                        "AnyWithoutRack: any 3 members may hold all copies of some data, even if they are in one zone");
    }

    @Test
    void groupLargerThanTheFactorIsNotJudged() {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 3}")
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@c1");

        assertThat(conditions(cluster))
                .containsExactly(
                        "GroupLargerThanFactor: there are 4 members, but factor is 3. Finish the scale-down, or raise factor. Only if any 3 of"
                                + " them may hold a piece of data, set by: Any");
        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void memberWithoutTheGroupsLabelIsNamed() {
        SmallCluster cluster =
                cluster("replication: {by: Labels, labels: [shard], factor: 1}").db("db-0@a1");

        assertThat(conditions(cluster))
                .containsExactly("GroupUnknown: the replica group of pod db-0");
        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void racksAndZonesThatAreNotOneToOneAreNamed() {
        SmallCluster cluster =
                cluster("replication: {by: Any, factor: 3, rack: {domain: zone, label: rack}}");
        Map.of("r1-0", "a1", "r2-0", "a2", "r3-0", "c1", "r3-1", "b1")
                .forEach((pod, node) ->
                        cluster.pod(pod, node, Map.of("app", "db", "rack", pod.substring(0, 2))));

        assertThat(conditions(cluster))
                .containsExactly(
                        "RackMismatch: zone a holds racks r1 and r2",
                        "RackMismatch: rack r3 is in zones b and c");
    }

    @Test
    void waitingMemberWhoseVolumeHasAPlaceIsNamed() {
        assertThat(conditions(cluster(THREE).db("db-0@a1", "db-1@b1", "db-2").zonal("db-2", "a")))
                .containsExactly(
                        "VolumeBoundBeforeMember: pod db-2 is pending; it can run only where its"
                                + " volume can be attached");
    }

    @Test
    void memberWhoseOnlyDiskIsGoneGetsTheCommandThatChecksFirst() {
        SmallCluster cluster = cluster(THREE).db("db-0@a1", "db-1@b1", "db-2").local("db-2", "c1");
        cluster.put(new Change.NodeGone("c1"));

        assertThat(conditions(cluster))
                .contains(
                        "DataLost: all data of pod db-2 was on c1, which no longer exists. To replace PVC data-db-2 by an empty one, once the other members are known to have its data: holdfast move ns/db-2");
    }
}
