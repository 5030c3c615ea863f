package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.place;
import static dev.holdfast.testkit.Answers.preferred;
import static dev.holdfast.testkit.Answers.scores;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.placement.score.Preference;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new pod of a Deployment is placed by where the rolling update ends. */
final class RolloutTest {
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final long JUST_NOW = NOW.getEpochSecond() - 5;
    private static final long YESTERDAY = NOW.getEpochSecond() - 86_400;

    private final SmallCluster cluster =
            new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2").enforce(THREE);

    private List<String> allowedOf(String pod, String... offered) {
        byte[] verdicts = new byte[offered.length];
        place(cluster, pod)
                .objections()
                .verdicts(Stream.of(offered).mapToInt(cluster.view()::nodeId).toArray(), verdicts);
        return IntStream.range(0, offered.length)
                .filter(i -> verdicts[i] == NodeFilter.ALLOWED)
                .mapToObj(i -> offered[i])
                .toList();
    }

    private int score(String pod, String node) {
        return scores(cluster.view(), place(cluster, pod))[cluster.view().nodeId(node)];
    }

    @Test
    void theLastNewPodTakesTheZoneOfTheLastOldPod() {
        cluster.deployed(YESTERDAY, "db-old-1@c1")
                .deployed(JUST_NOW, "db-new-1@a1", "db-new-2@b1", "db-new-3");

        assertThat(allowed(cluster, "db-new-3")).containsExactly("c1", "c2");
        assertThat(preferred(cluster, "db-new-3")).containsExactly("c2");
        // More than the 200 points of a soft constraint that counts the old pod.
        assertThat(score("db-new-3", "a2")).isEqualTo(4);
    }

    @Test
    void amongEqualEndsTheZoneWinsThatKeepsTheGoalHalfWay() {
        cluster.deployed(YESTERDAY, "db-old-1@a1", "db-old-2@b1").deployed(JUST_NOW, "db-new-1");

        assertThat(allowed(cluster, "db-new-1")).hasSize(6);
        assertThat(preferred(cluster, "db-new-1")).containsExactly("c1", "c2");
        assertThat(score("db-new-1", "a2")).isEqualTo(7);
        assertThat(
                        place(cluster, "db-new-1")
                                .scorer()
                                .preferences(
                                        cluster.view().nodeId("c1"), cluster.view().nodeId("a2")))
                .containsExactly(Preference.MID_ROLLOUT);
    }

    @Test
    void thatZoneLeadsByOnePointWhileOtherNewPodsWait() {
        cluster.deployed(YESTERDAY, "db-old-1@a1", "db-old-2@b1")
                .deployed(JUST_NOW, "db-new-1", "db-new-2");

        assertThat(score("db-new-1", "c1")).isEqualTo(10);
        assertThat(score("db-new-1", "a2")).isEqualTo(9);
    }

    @ParameterizedTest
    @CsvSource({"599, false, true", "600, false, false", "5, true, false"})
    void anotherDeploymentsPodIsOutgoingWhileItsSuccessorIsYoung(
            int age, boolean terminating, boolean outgoing) {
        cluster.deployed(YESTERDAY, "x-old-1@a1", "y-old-1@c1")
                .deployed(NOW.getEpochSecond() - age, "y-new-1@b1")
                .change("y-new-1", pod -> pod.terminating = terminating)
                .deployed(JUST_NOW, "z-new-1");

        // Only the old pod of y is in zone c.
        assertThat(allowed(cluster, "z-new-1").equals(Set.of("c1", "c2"))).isEqualTo(outgoing);
    }

    @Test
    void oldPodsThatFillTheBestZoneMakeNoPodWait() {
        cluster.deployed(YESTERDAY, "db-old-1@c1")
                .deployed(JUST_NOW, "db-new-1@a1", "db-new-2@b1", "db-new-3");

        assertThat(allowedOf("db-new-3", "a2", "b2", "c2")).containsExactly("c2");
        assertThat(allowedOf("db-new-3", "a2", "b2")).containsExactly("a2", "b2");
    }

    @Test
    void aNodeThatWouldBeRefusedWithAllPodsCountedIsNoWayOut() {
        cluster.deployed(YESTERDAY, "db-old-1@b1").deployed(JUST_NOW, "db-new-1@a1", "db-new-2");

        assertThat(allowedOf("db-new-2", "a2")).isEmpty();
        assertThat(allowedOf("db-new-2", "a2", "b2")).containsExactly("b2");
    }

    @Test
    void aRequiredSpreadCountsTheOldPods() {
        cluster.enforce(THREE + ", spread: [{domain: zone, max: 1, mode: Required}]")
                .deployed(YESTERDAY, "db-old-1@a1", "db-old-2@b1")
                .deployed(JUST_NOW, "db-new-1");

        assertThat(allowedOf("db-new-1", "a2", "b2", "c1")).containsExactly("c1");
        assertThat(allowedOf("db-new-1", "a2", "b2")).isEmpty();
    }

    @Test
    void anOldPodOfAPausedRolloutReturnsToItsZone() {
        cluster.deployed(YESTERDAY, "db-old-1@a1", "db-old-2@b1", "db-new-1@a2")
                .deployed(JUST_NOW, "db-old-3");

        assertThat(allowed(cluster, "db-old-3")).containsExactly("c1", "c2");
    }
}
