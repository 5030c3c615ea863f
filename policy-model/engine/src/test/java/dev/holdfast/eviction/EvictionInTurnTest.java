package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import org.junit.jupiter.api.Test;

/** One member after the other: who is not back yet counts as down for the next one. */
class EvictionInTurnTest {
    private static final String AT_ONCE = "replication: {factor: 3}";
    private static final String SETTLES = AT_ONCE + ", disruption: {settle: 5m}";

    private final SmallCluster cluster =
            new SmallCluster().nodes("a1", "b1", "c1").db("db-0@a1", "db-1@b1", "db-2@c1");

    private EvictionInTurnTest() {
        for (String name : new String[] {"db-0", "db-1", "db-2"}) {
            readyFor(name, 3600);
        }
    }

    private void readyFor(String name, long seconds) {
        cluster.change(name, pod -> pod.readySince = NOW.getEpochSecond() - seconds);
    }

    private String refusal(String name) {
        return evict(cluster, name).reasons().getFirst().message();
    }

    @Test
    void memberIsBackWhenItHasBeenReadyForAsLongAsThePolicySays() {
        cluster.enforce(SETTLES);
        readyFor("db-0", 299);

        assertThat(refusal("db-1")).endsWith("Already down: db-0 (Ready for 299s, settles in 5m)");
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, NOW.plusSeconds(1), "db-1").allowed()).isTrue();
    }

    @Test
    void whereNobodyHasSettledNobodyMayGo() {
        cluster.enforce(SETTLES);
        readyFor("db-0", 10);
        readyFor("db-1", 10);

        assertThat(evict(cluster, "db-0").allowed()).isFalse();
        assertThat(evict(cluster, NOW.plusSeconds(290), "db-0").allowed()).isTrue();
    }

    @Test
    void memberWhoseReadyTimeIsUnknownOrInTheFutureHasNotSettled() {
        cluster.enforce(SETTLES);
        readyFor("db-0", -4000);
        assertThat(evict(cluster, "db-1").allowed()).isFalse();

        cluster.change("db-0", pod -> pod.readySince = 0);

        assertThat(refusal("db-1")).endsWith("db-0 (Ready, since when is unknown, settles in 5m)");
    }
}
