package dev.holdfast.status;

import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.code;
import static dev.holdfast.testkit.Answers.evict;
import static dev.holdfast.testkit.Answers.goal;
import static dev.holdfast.testkit.Answers.role;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodAnnotations;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The deprecated fields of a policy keep their meaning. */
class OldNamesTest {
    private static final String LOSE_ZONE = ", survive: [{lose: {zone: 1}}]";
    private static final String LISTED =
            "replication: {by: Annotation, annotation: sets, factor: 3}" + LOSE_ZONE;

    private static DataLocality locality(String fields) {
        SmallCluster cluster = new SmallCluster().enforce("replication: {factor: 3}, " + fields);
        return cluster.members("p").policy().spec().roles().getFirst().dataLocality();
    }

    @Test
    void convergeIsDataLocalityUnlessThatIsSet() {
        assertThat(locality("converge: {mode: Required, weight: 7}"))
                .isEqualTo(new DataLocality(DataLocality.Mode.Required, 7));
        assertThat(locality("converge: {mode: Required}, dataLocality: {}"))
                .isEqualTo(DataLocality.DEFAULT);
    }

    @Test
    void aMistakeInConvergeIsNamedAtItsOwnPath() {
        assertThatThrownBy(() -> locality("converge: {weight: 101}"))
                .hasMessageContaining("spec.roles[0].converge.weight")
                .hasMessageNotContaining("dataLocality");
    }

    @Test
    void eachOldNameIsAWarningThatNamesTheNewOne() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "converge: {}, replication: {by: Annotation, annotation: sets, factor: 3, votes: {label: v}}");

        assertThat(new PolicyReview(cluster.view()).of(cluster.members("p")))
                .map(PolicyFinding::toString)
                .containsExactly(
                        "HF7020 spec.roles[0].converge: converge is deprecated; rename it to dataLocality, which wins if both are set",
                        "HF7020 spec.roles[0].replication.votes: votes is deprecated; select the members without a vote by nonVoting",
                        "HF7020 spec.roles[0].replication.by: Annotation is deprecated; use by: Labels, or by: Any where groups overlap");
    }

    private static SmallCluster voting(String votesOfFirst) {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .db("db-0@a1", "db-1@b1", "db-2@c1")
                .change("db-0", pod -> pod.labels = Map.of("app", "db", "v", votesOfFirst))
                .enforce("replication: {factor: 5, votes: {label: v}}" + LOSE_ZONE);
    }

    @Test
    void aMemberWithMostVotesIsNeeded() {
        assertThat(goal(voting("3")).breakingFailure().map(DomainValue::ids))
                .contains(List.of("zone/a"));
        assertThat(evict(voting("3"), "db-0").allowed()).isFalse();
        assertThat(evict(voting("3"), "db-1", "db-2").allowed()).isTrue();
    }

    @Test
    void aWriteThatOneMemberAcknowledgesAloneIsLostWithIt() {
        SmallCluster cluster =
                voting("3")
                        .local("db-0", "a1")
                        .local("db-1", "b1")
                        .local("db-2", "c1")
                        .enforce(
                                "replication: {factor: 5, votes: {label: v}}, survive: [{lose: {zone: 1}, keep: [Acked]}]");

        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);
    }

    @Test
    void moreVotesThanTheFactorAreUnknown() {
        assertThat(goal(voting("999999")).result()).isEqualTo(Result.UNKNOWN);
    }

    /** Each member is {@code name@node=groups}. */
    private static SmallCluster listing(String... members) {
        SmallCluster cluster =
                new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2", "d1").enforce(LISTED);
        for (String member : members) {
            String[] parts = member.split("=", -1);
            cluster.db(parts[0])
                    .change(
                            parts[0].split("@", -1)[0],
                            pod -> pod.annotations = Map.of("sets", parts[1]));
        }
        return cluster;
    }

    @Test
    void aMemberIsPlacedForAllItsGroups() {
        SmallCluster cluster =
                listing("db-0@a1=x", "db-1@b1=x", "db-2@a2=y", "db-3@c1=y", "db-4=x, y");

        assertThat(allowed(cluster, "db-4")).containsExactly("d1");
    }

    @Test
    void aMemberGoesOnlyIfAllItsGroupsCanDoWithoutIt() {
        SmallCluster cluster = listing("db-0@a1=x,y", "db-1@b1=x", "db-2@c1=x", "db-3@b2=y");

        assertThat(role(cluster).groups()).isEqualTo(2);
        assertThat(goal(cluster).group()).isEqualTo("y");
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(evict(cluster, "db-1").allowed()).isTrue();
    }

    @Test
    void aMemberLeavesTheGroupsThatItNoLongerLists() {
        SmallCluster cluster =
                listing("db-0@a1=x,y", "db-1@b1=x", "db-2@c1=x")
                        .change("db-0", pod -> pod.annotations = Map.of("sets", "x"));

        assertThat(goal(cluster).result()).isEqualTo(Result.HOLD);
    }

    @Test
    void theGroupsOfAMemberThatListsTooManyAreUnknown() {
        String many =
                IntStream.rangeClosed(0, Replication.MOST_GROUPS)
                        .mapToObj(String::valueOf)
                        .collect(Collectors.joining(","));
        SmallCluster cluster = listing("db-0@a1=" + many, "db-1=" + many);

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
        assertThat(role(cluster).conditions())
                .map(RoleCondition::labelled)
                .contains(
                        "GroupUnknown: the replica group of pod db-0; its annotation sets must list 1 to 128 groups");
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(code(cluster, "db-1", "b1")).isEqualTo(ReasonCode.GROUP_UNKNOWN);
    }

    @Test
    void aGroupThatOnlyAStatefulSetTellsOfHasFailed() {
        SmallCluster cluster =
                listing("db-0@a1=x", "db-1@b1=x", "db-2@c1=x").owner("gone", 3, SmallCluster.DB);
        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);

        StatefulSetState owner = requireNonNull(cluster.view().owner("ns", "gone"));
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                owner.namespace(),
                                owner.name(),
                                3,
                                0,
                                owner.template().with(pod -> pod.annotations = Map.of("sets", "y")),
                                List.of(),
                                Optional.empty())));

        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);
        assertThat(goal(cluster).group()).isEqualTo("y");
    }

    @Test
    void annotationsOfKubernetesAndThoseThatAreTooLongTogetherAreNotKept() {
        assertThat(List.of("sets", "db.x-k8s.io/sets", "acme.io/sets"))
                .allMatch(PodAnnotations::keepsKey);
        assertThat(List.of("kubernetes.io/psp", "kubectl.kubernetes.io/restartedAt"))
                .noneMatch(PodAnnotations::keepsKey);
        String long4000 = "x".repeat(4000);
        assertThat(PodAnnotations.bounded(Map.of("a", long4000, "b", long4000))).hasSize(2);
        assertThat(PodAnnotations.bounded(Map.of("a", long4000, "b", long4000, "c", long4000)))
                .isEmpty();
    }
}
