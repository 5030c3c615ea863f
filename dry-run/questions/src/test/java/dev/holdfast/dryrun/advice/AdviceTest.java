package dev.holdfast.dryrun.advice;

import static dev.holdfast.dryrun.Examples.advice;
import static dev.holdfast.dryrun.Examples.withRole;
import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.SmallCluster.DB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.advice.Suggestion.Kind;
import dev.holdfast.dryrun.survive.SurviveText;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.status.Remark;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is advised for small clusters, and what is not. */
final class AdviceTest {
    private static final String LOSE_ZONE = "survive: [{lose: {zone: 1}}]";
    private static final String THREE = "replication: {factor: 3}, " + LOSE_ZONE;

    private static List<Suggestion> suggestions(SmallCluster cluster) {
        List<GoalAdvice> goals = advice(cluster).goals();
        assertThat(goals).hasSize(1);
        return goals.getFirst().suggestions();
    }

    private static Suggestion first(SmallCluster cluster) {
        assertThat(suggestions(cluster)).isNotEmpty();
        return suggestions(cluster).getFirst();
    }

    @Test
    void allNodesOfAZoneThatIsDownAreBroughtBackTogether() {
        SmallCluster cluster =
                withRole("replication: {by: Any, factor: 3, rack: {domain: zone}}, " + LOSE_ZONE)
                        .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2", "db-4@c1", "db-5@c2")
                        .change(node -> node.notReady(1), "a1", "a2");

        assertThat(first(cluster).text()).isEqualTo("bring node a1 back, bring node a2 back");
    }

    @Test
    void afterAScaleUpTheHigherFactorIsOfferedWithItsCondition() {
        SmallCluster cluster =
                withRole(THREE)
                        .nodes("a1", "a2", "b1", "b2", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2");
        String higher =
                "set replication {factor: 5} in the policy, if the database works so (all 5 members hold all data)";

        assertThat(suggestions(cluster)).extracting(Suggestion::text).contains(higher);
        assertThat(
                        SurviveText.of(Examples.survive(cluster), Set.of())
                                .text()
                                .replaceAll("\\s+", " "))
                .contains("Or: " + higher);
    }

    @Test
    void aPendingMemberStartsInTheFreeZone() {
        Suggestion first =
                first(withRole(THREE).nodes("a1", "b1", "c1").db("db-0@a1", "db-1@b1", "db-2"));

        assertThat(first.text()).isEqualTo("start db-2 on c1 (zone c)");
        assertThat(first.holds()).containsExactly(0);
    }

    @Test
    void aMoveThatRaisesAMarginIsAnImprovement() {
        SmallCluster cluster =
                withRole("replication: {factor: 3}, quorum: {read: One, write: One}, " + LOSE_ZONE)
                        .nodes("a1", "a2", "b1", "c1")
                        .db("db-0@a1", "db-1@a2", "db-2@b1");

        List<Improvement> found =
                Improvement.of(
                        cluster.view(),
                        cluster.members("db"),
                        0,
                        Instant.EPOCH,
                        SearchBudget.of(Long.MAX_VALUE));

        assertThat(found)
                .map(one -> one.move().text())
                .containsExactly(
                        "move db-0 from a1 to c1 (zone c)", "move db-1 from a2 to c1 (zone c)");
        assertThat(found.getFirst().raised()).containsExactly(new Improvement.Raised(0, 0, 1));
    }

    @Test
    void aMemberThatIsMarkedAsLeavingIsTheFirstToRemove() {
        SmallCluster cluster =
                withRole(THREE)
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .change("db-1", pod -> pod.annotations = Map.of(WellKnown.LEAVING, "true"));

        assertThat(advice(cluster).removal().getFirst().member()).isEqualTo("db-1");
    }

    @Test
    void aNodeThatIsDownComesBack() {
        Suggestion first =
                first(
                        withRole(THREE)
                                .nodes("a1", "b1", "c1")
                                .change(node -> node.notReady(1), "c1")
                                .db("db-0@a1", "db-1@b1", "db-2@c1"));

        assertThat(first.kind()).isEqualTo(Kind.Restore);
        assertThat(first.text()).isEqualTo("bring node c1 back");
    }

    @Test
    void oneOfTwoMembersInAZoneMoves() {
        Suggestion first =
                first(
                        withRole(THREE)
                                .nodes("a1", "a2", "b1", "c1")
                                .db("db-0@a1", "db-1@a2", "db-2@b1"));

        assertThat(first.kind()).isEqualTo(Kind.Move);
        assertThat(first.text()).isEqualTo("move db-0 from a1 to c1 (zone c)");
    }

    @Test
    void aPodThatItsNodeStartsIsNotMoved() {
        SmallCluster cluster =
                withRole(THREE).nodes("a1", "a2", "b1", "c1").db("db-0@a1", "db-1@a2", "db-2@b1");
        for (String pod : new String[] {"db-0", "db-1", "db-2"}) {
            cluster.change(
                    pod, made -> made.owner = Optional.of(new PodState.Owner("Node", "its-own")));
        }

        assertThat(suggestions(cluster))
                .noneSatisfy(each -> assertThat(each.text()).startsWith("move"));
    }

    @Test
    void aMemberWithItsVolumeOnTheNodeIsRebuiltWhileTheOthersServe() {
        Suggestion first =
                first(
                        withRole(THREE)
                                .nodes("a1", "a2", "b1", "c1")
                                .db("db-0@a1")
                                .local("db-0", "a1")
                                .db("db-1@a2")
                                .local("db-1", "a2")
                                .db("db-2@b1")
                                .local("db-2", "b1"));

        assertThat(first.text())
                .isEqualTo(
                        "replace db-0 by an empty member on c1, as the manual of the database says (zone c)");
    }

    @Test
    void aStatefulSetThatIsTooSmallGrows() {
        Suggestion first =
                first(
                        withRole(THREE)
                                .nodes("a1", "b1", "c1")
                                .owner("db", 2, DB)
                                .db("db-0@a1", "db-1@b1"));

        assertThat(first.kind()).isEqualTo(Kind.AddMembers);
        assertThat(first.text()).isEqualTo("add member db-2 on c1 (zone c)");
    }

    @Test
    void nobodyElseMakesMembers() {
        List<Suggestion> found =
                suggestions(withRole(THREE).nodes("a1", "b1", "c1").db("db-0@a1", "db-1@b1"));

        assertThat(found).extracting(Suggestion::kind).containsOnly(Kind.LowerQuorum);
    }

    @Test
    void aNodeIsAddedWhereAMemberThenRuns() {
        Suggestion first =
                first(withRole(THREE).nodes("a1", "a2", "b1").db("db-0@a1", "db-1@a2", "db-2@b1"));

        assertThat(first.kind()).isEqualTo(Kind.AddNodes);
        assertThat(first.text())
                .isEqualTo("add a node in a new zone, move db-0 from a1 to new-node");
    }

    @Test
    void theRackIsSaidToThePolicyFirst() {
        SmallCluster cluster = withRole(THREE).nodes("a1", "a2", "b1", "b2", "c1", "c2");
        String[] nodes = {"a1", "a2", "b1", "b2", "c1", "c2"};
        for (int i = 0; i < nodes.length; i++) {
            cluster.db("db-" + i + "@" + nodes[i]);
        }

        Suggestion first = first(cluster);

        assertThat(first.kind()).isEqualTo(Kind.CorrectPolicy);
        assertThat(first.text())
                .isEqualTo(
                        "set replication {rack: {domain: zone}} in the policy, if the database"
                                + " works so");
    }

    @Test
    void aLowerQuorumComesLastWithWhatItGivesUp() {
        List<Suggestion> found =
                suggestions(
                        withRole(THREE)
                                .nodes("a1", "a2", "b1", "c1")
                                .db("db-0@a1", "db-1@a2", "db-2@b1"));

        assertThat(found.getLast().kind()).isEqualTo(Kind.LowerQuorum);
        assertThat(found.getLast().givesUp()).isNotEmpty();
        assertThat(found.subList(0, found.size() - 1)).allMatch(other -> other.givesUp().isEmpty());
    }

    @Test
    void whereNothingHelpsThatIsSaid() {
        String role = "replication: {factor: 1}, survive: [{lose: {zone: 1}, after: Now}]";
        SmallCluster cluster = withRole(role).nodes("a1", "b1").db("db-0@a1");

        GoalAdvice advice = advice(cluster).goals().getFirst();

        assertThat(advice.suggestions()).isEmpty();
        assertThat(advice.notes()).map(Remark::text).containsExactly("no simple fix was found");
    }

    @Test
    void theSearchEndsWithItsTimeAndSaysSo() {
        SmallCluster cluster =
                withRole(THREE).nodes("a1", "b1", "c1").db("db-0@a1", "db-1@b1", "db-2");
        SearchBudget budget = SearchBudget.of(0);

        Advice.OfRole role =
                Advice.of(cluster.view(), Advice.policies(cluster.view()), NOW, budget)
                        .roles()
                        .getFirst();

        assertThat(role.goals().getFirst().suggestions()).isEmpty();
        assertThat(role.goals().getFirst().notes())
                .map(Remark::text)
                .containsExactly(
                        "the search for a fix reached its limit; holdfast advise -n NAMESPACE tries more changes");
        assertThat(role.removal()).isEmpty();
    }

    @Test
    void oneOfFiveMembersIsRedundantAndTheLastOrdinalGoesFirst() {
        SmallCluster cluster =
                withRole("replication: {by: All, factor: 5}, survive: [{lose: {node: 1}}]")
                        .nodes("a1", "a2", "b1", "b2", "c1")
                        .owner("db", 5, DB);
        String[] nodes = {"a1", "a2", "b1", "b2", "c1"};
        for (int i = 0; i < nodes.length; i++) {
            cluster.db("db-" + i + "@" + nodes[i]);
        }

        Advice.OfRole advice = advice(cluster);

        assertThat(advice.redundant()).hasSize(5);
        assertThat(advice.removal().getFirst().member()).isEqualTo("db-4");
        assertThat(advice.removal().getFirst().because())
                .containsExactly("a scale-down of its StatefulSet removes this one");
    }

    @Test
    void noneOfThreeMembersIsRedundant() {
        SmallCluster cluster =
                withRole(THREE).nodes("a1", "b1", "c1").db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(advice(cluster).redundant()).isEmpty();
        assertThat(advice(cluster).removal()).hasSize(3).noneMatch(MemberRemoval::isRedundant);
    }

    @Test
    void aMissingMemberStartsWhereItsVolumeIs() {
        SmallCluster cluster =
                withRole(THREE)
                        .nodes("a1", "b1", "c1", "c2")
                        .db("db-0@a1", "db-1@b1", "db-2@c2")
                        .local("db-0", "a1")
                        .local("db-2", "c2")
                        .put(new Change.PodGone("db", "db-2"));

        assertThat(first(cluster).text()).isEqualTo("start db-2 on c2 (zone c)");
    }

    @Test
    void membersThatHelpOnlyTogetherStartTogether() {
        SmallCluster cluster =
                withRole("replication: {factor: 5}, " + LOSE_ZONE)
                        .nodes("a1", "b1", "b2", "c1", "c2")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3", "db-4")
                        .local("db-3", "b2")
                        .local("db-4", "c2");

        assertThat(first(cluster).text())
                .isEqualTo("start db-3 on b2 (zone b), start db-4 on c2 (zone c)");
    }

    @Test
    void moreMembersBesideAnArbiterNeedMoreAcknowledgements() {
        SmallCluster cluster =
                withRole(
                                "replication: {factor: 3, witness: {matchLabels: {arbiter: a}}}, quorum: {acks: 2}, "
                                        + LOSE_ZONE)
                        .nodes("a1", "a2", "b1", "b2", "c1")
                        .db("db-0@a1", "db-1@b1")
                        .owner("db", 2, SmallCluster.DB)
                        .pod("arbiter", "c1", Map.of("app", "db", "arbiter", "a"));

        // Three of four must acknowledge, and three zones cannot keep four members apart.
        assertThat(suggestions(cluster)).noneMatch(one -> one.text().contains("set factor 5"));
    }
}
