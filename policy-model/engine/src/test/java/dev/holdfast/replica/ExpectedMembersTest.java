package dev.holdfast.replica;

import static dev.holdfast.testkit.SmallCluster.DB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which members should be there and are not. */
class ExpectedMembersTest {
    private static final String ANY = "replication: {by: Any, factor: 3}";

    private static Collection<PodState> missing(SmallCluster cluster) {
        return ExpectedMembers.of(cluster.view(), cluster.members("p"), 0);
    }

    private static List<String> names(SmallCluster cluster) {
        return missing(cluster).stream().map(PodState::name).toList();
    }

    private static SmallCluster oneMember() {
        return new SmallCluster().nodes("a1").enforce(ANY).db("db-0@a1").local("db-0", "a1");
    }

    @Test
    void replicasWithoutAPodAreMissing() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1")
                        .enforce(ANY)
                        .db("db-3@a1")
                        .put(
                                new Change.StatefulSetPut(
                                        SmallCluster.statefulSet("ns", "db", 3, 2, DB)))
                        .owner("other", 2, Map.of("app", "other"));

        assertThat(names(cluster)).containsExactly("db-2", "db-4");
        assertThat(missing(cluster))
                .allSatisfy(pod -> {
                    assertThat(pod.labels()).isEqualTo(DB);
                    assertThat(pod.node()).isEmpty();
                    assertThat(pod.ready()).isFalse();
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matchLabels: {job: broker}",
                "matchExpressions: [{key: job, operator: In, values: [broker]}]",
                "matchExpressions: [{key: job, operator: Exists}]"
            })
    void aClaimOfAPoolWithoutPodsMayBeOfAnyRole(String selector) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1")
                        .enforce("selector: {" + selector + "}, " + ANY)
                        .pod("one-0", "a1", Map.of("app", "db", "job", "broker"))
                        .claim("data-two-1", DB, Optional.empty());

        assertThat(names(cluster)).containsExactly("data-two-1");
    }

    @Test
    void noMoreAreMissingThanAClusterCanHave() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(ANY)
                        .owner("db", Integer.MAX_VALUE, DB)
                        .owner("db2", Integer.MAX_VALUE, DB);

        assertThat(missing(cluster)).hasSize(150_000);
    }

    @Test
    void nobodyIsLookedForWhereTheFactorSaysHowManyThereAre() {
        SmallCluster cluster =
                new SmallCluster().enforce("replication: {by: All, factor: 3}").owner("db", 3, DB);

        assertThat(names(cluster)).isEmpty();
    }

    @Test
    void missingMemberOfAnotherRoleIsNotOfThisOne() {
        String role =
                "{name: %s, selector: {matchLabels: {part: %s}}, replication: {by: Any, factor: 3}}";
        SmallCluster cluster =
                new SmallCluster()
                        .policy(
                                "p",
                                "{selector: {matchLabels: {app: db}}, roles: [%s, %s]}"
                                        .formatted(
                                                role.formatted("x", "x"), role.formatted("y", "y")))
                        .owner("x", 1, Map.of("app", "db", "part", "x"))
                        .owner("y", 1, Map.of("app", "db", "part", "y"));

        assertThat(names(cluster)).containsExactly("x-0");
    }

    @Test
    void claimThatNoPodMountsIsOfAMissingMember() {
        assertThat(names(oneMember().claim("data-db-1", DB, Optional.empty())))
                .containsExactly("db-1");
        assertThat(names(oneMember().claim("data-web-1", Map.of(), Optional.empty()))).isEmpty();
    }

    @Test
    void claimOfAMissingReplicaMakesNoSecondMember() {
        SmallCluster cluster =
                oneMember().owner("db", 2, DB).claim("data-db-1", DB, Optional.empty());

        assertThat(names(cluster)).containsExactly("db-1");
    }
}
