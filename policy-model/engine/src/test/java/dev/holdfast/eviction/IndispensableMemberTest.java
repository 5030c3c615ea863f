package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that their group cannot do without, and that may go only for a short outage. */
final class IndispensableMemberTest extends SixNodes {
    @Test
    void theOnlyMemberStaysWhileItsDataWouldGoWithIt() {
        SmallCluster cluster = cluster("replication: {factor: 1}").db("db-0@a1").zonal("db-0", "a");
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(restart(cluster, "db-0").allowed()).isTrue();

        ClaimState claim = requireNonNull(cluster.view().claim("ns", "data-db-0"));
        cluster.put(
                new Change.ClaimPut(
                        new ClaimState(
                                "ns",
                                claim.name(),
                                claim.labels(),
                                claim.volume(),
                                Optional.empty(),
                                true)));

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(restart(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);

        cluster.zonal("db-0", "a");
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
    }

    @Test
    void onlyMemberMayGoWhereItCanRunElsewhere() {
        SmallCluster cluster = cluster("replication: {factor: 1}").db("db-0@a1");
        EvictionAnswer moves =
                evict(cluster.replicated("db-0", Amount.Word.One, "a1", "b1"), "db-0");
        assertThat(moves.allowed()).isTrue();
        assertThat(moves.warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");

        EvictionAnswer stays = evict(cluster.local("db-0", "a1"), "db-0");

        assertThat(reasons(stays))
                .first()
                .isEqualTo(
                        "HF4001: ns/p (db) would lose Reads and Writes: it needs all its members, and db-0"
                                + " cannot run on another node");
    }

    @Test
    void onlyMemberMayRestartWhereItIs() {
        SmallCluster cluster =
                cluster("replication: {factor: 1}").db("db-0@a1").local("db-0", "a1");

        EvictionAnswer restart =
                Eviction.of(cluster.view(), cluster.pod("db-0"), PodAction.RESTART, NOW);

        assertThat(restart.allowed()).isTrue();
        assertThat(restart.warnings()).containsExactly("ns/p (db) is down until db-0 runs");
    }

    @Test
    void warningNamesTheOtherMembersThatMustComeBack() {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 2}").db("db-0@a1", "db-1@b1");
        cluster.replicated("db-0", Amount.Word.One, "a1", "b1")
                .change("db-1", pod -> pod.ready = false);

        assertThat(evict(cluster, "db-0").warnings())
                .containsExactly(
                        "ns/p (db) is down until db-0 runs on another node and these are back: db-1");
    }

    @Test
    void aMemberMayGoForAWhileWhereWritesWaitForAllMembersWithData() {
        SmallCluster cluster =
                cluster(
                                "replication: {factor: 3, witness: {matchLabels: {arbiter: yes}}}, quorum: {acks: 2}"
                                        .replace("yes", "\"yes\""))
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .replicated("db-0", Amount.Word.One, "a1", "b1")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "arbiter", "yes"));

        EvictionAnswer data = evict(cluster, "db-0");

        assertThat(data.allowed()).isTrue();
        assertThat(data.warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");
        assertThat(evict(cluster, "db-2").warnings()).isEmpty();
        assertThat(evict(cluster.change("db-1", pod -> pod.ready = false), "db-0").result())
                .isEqualTo(EvictionResult.REFUSED);
    }

    @ParameterizedTest
    @CsvSource({"db-0, db-1", "db-1, db-0"})
    void twoMembersMayNotGoTogetherWhileItIsUnknownWhetherOneCanRunElsewhere(
            String unknown, String movable) {
        SmallCluster cluster =
                cluster("replication: {by: All, factor: 2}")
                        .db("db-0@a1", "db-1@a2")
                        .volume(
                                unknown,
                                NodeAffinity.ANYWHERE,
                                new Copies.Unknown("the storage system is silent"))
                        .zonal(movable, "a");

        assertThat(evict(cluster, unknown, movable).result()).isEqualTo(EvictionResult.UNKNOWN);
    }

    @Test
    void memberWithoutAVoteMayGoWhereAllVotesAreNeeded() {
        SmallCluster cluster =
                cluster(
                                "replication: {factor: 2, nonVoting: {matchLabels: {is: learner}}}, quorum: {write: All}")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .local("db-2", "c1")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "is", "learner"));

        assertThat(evict(cluster, "db-2"))
                .isEqualTo(new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of()));
        assertThat(evict(cluster, "db-0").allowed()).isFalse();
        assertThat(evict(cluster.zonal("db-0", "a"), "db-0", "db-2").warnings())
                .containsExactly("ns/p (db) is down until db-0 runs on another node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Auto", "0"})
    void onlyMemberWithAnEphemeralVolumeStaysAlsoWhileItsClaimIsNotKnown(String copies) {
        SmallCluster cluster =
                cluster("replication: {factor: 1}, volume: {copies: %s}".formatted(copies))
                        .db("db-0@a1")
                        .mount("db-0", "db-0-data");

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(restart(cluster, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
    }
}
