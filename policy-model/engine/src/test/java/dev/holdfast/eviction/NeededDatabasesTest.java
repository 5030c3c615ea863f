package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.database.AcceptedRisks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The database {@code ns/p} on a2, b2 and c2 needs a Keeper on a1, b1 and c2. */
final class NeededDatabasesTest {
    private static final String MAJORITY = "replication: {factor: 3}, survive: [{lose: {node: 1}}]";
    private static final Map<String, String> KEEPER = Map.of("app", "keeper");

    private final SmallCluster cluster =
            new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2");

    NeededDatabasesTest() {
        cluster.db("db-0@a2", "db-1@b2", "db-2@c2").enforce(MAJORITY);
        cluster.pod("k-0", "a1", KEEPER).pod("k-1", "b1", KEEPER).pod("k-2", "c2", KEEPER);
        List.of("k-0", "k-1", "k-2")
                .forEach(pod ->
                        cluster.volume(
                                pod, NodeAffinity.ANYWHERE, new Copies.Elsewhere("a filer")));
        keeper(MAJORITY);
        needs(true);
    }

    private void keeper(String role) {
        cluster.policy(
                "keeper",
                "{selector: {matchLabels: {app: keeper}}, roles: [{%s}]}".formatted(role));
    }

    private void needs(boolean sure) {
        var found =
                Map.of("ns/p", List.of(new DatabaseNeed("Keeper", "ns/keeper", Set.of(), sure)));
        var needs =
                new DatabaseFacts.Needs(
                        found, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of());
        cluster.put(
                new Change.FactsPut(
                        "ns",
                        new DatabaseFacts(
                                DatabaseFacts.NONE.signs(),
                                needs,
                                Map.of(),
                                Set.of(),
                                AcceptedRisks.NONE,
                                Set.of(),
                                DiskFacts.NONE)));
    }

    private void down(long seconds, String... pods) {
        for (String name : pods) {
            cluster.change(
                    name,
                    pod -> {
                        pod.ready = false;
                        pod.unreadySince = NOW.getEpochSecond() - seconds;
                    });
        }
    }

    private EvictionAnswer evict(String pod) {
        return Eviction.of(cluster.view(), cluster.pod(pod), PodAction.MOVE, NOW);
    }

    @Test
    void aMemberStaysOnANodeThatTheNeededDatabaseCannotSpare() {
        assertThat(evict("db-2").allowed()).isTrue();

        down(5, "k-0");

        assertThat(evict("db-0").allowed()).isTrue();
        assertThat(evict("db-2").result()).isEqualTo(EvictionResult.REFUSED);
        Reason reason = evict("db-2").reasons().getFirst();
        assertThat(reason.message())
                .startsWith(
                        "ns/p: it needs Keeper ns/keeper, which would not work without node c2: ")
                .contains("Already down: k-0");
        assertThat(reason.remedies())
                .containsExactly(
                        new Remedy.WaitForMembers(List.of("k-0")), new Remedy.Exempt("ns", "db-2"));
    }

    @Test
    void aRestartAndAGuessedNeedDoNotAskAboutTheNode() {
        down(5, "k-0");

        assertThat(
                        Eviction.of(cluster.view(), cluster.pod("db-2"), PodAction.RESTART, NOW)
                                .allowed())
                .isTrue();
        needs(false);
        assertThat(evict("db-2").allowed()).isTrue();
    }

    @Test
    void membersThatServeWaitWhileTheNeededDatabaseIsDownAndOthersMayGo() {
        down(5, "k-0", "k-1");

        assertThat(evict("db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(evict("db-0").reasons().getFirst().remedies())
                .containsExactly(
                        new Remedy.WaitForHealth(List.of("ns/keeper")),
                        new Remedy.Exempt("ns", "db-0"));
        down(5, "db-0");
        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void oneThatIsDownForGoodHoldsOnlyTheNodeOfItsLastMember() {
        down(601, "k-0");
        down(599, "k-1");
        assertThat(evict("db-0").allowed()).isFalse();

        down(601, "k-1");

        assertThat(evict("db-0").allowed()).isTrue();
        assertThat(evict("db-0").warnings())
                .contains(
                        "db-0 may not start again, because it needs Keeper ns/keeper, which stays down");
        assertThat(evict("db-2").result()).isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void noDataIsDeletedWhileItIsDownForHoweverLong() {
        assertThat(
                        Rebuild.of(
                                        cluster.view(),
                                        cluster.pod("db-0"),
                                        new DataStep.NewClaims(),
                                        NOW)
                                .allowed())
                .isTrue();

        down(86_400, "k-0", "k-1");

        assertThat(
                        Rebuild.of(
                                        cluster.view(),
                                        cluster.pod("db-0"),
                                        new DataStep.NewClaims(),
                                        NOW)
                                .reasons())
                .singleElement()
                .asString()
                .contains("it needs Keeper");
    }

    @Test
    void oneWhoseQuorumIsUnknownWorksWhileAllItsMembersServe() {
        keeper(MAJORITY + ", uncertain: {as: Guess, because: nobody knows it}");

        assertThat(evict("db-2").allowed()).isTrue();
        assertThat(Survival.goals(cluster.view(), cluster.members("p"), 0).getFirst().result())
                .isEqualTo(Result.UNKNOWN);
        down(5, "k-0");
        assertThat(evict("db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
    }
}
