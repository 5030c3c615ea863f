package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleDownsTest {
    @ParameterizedTest
    @ValueSource(strings = {"factor: 6}, survive: [{lose: {zone: 1}}]", "by: Any, factor: 3}"})
    void twoScaleDownsAreJudgedTogetherThoughTheFirstTakesLong(String replication)
            throws IOException {
        assertThat(scaleDownBeside(3, replication)).isInstanceOf(Verdict.Allowed.class);
        assertThat(scaleDownBeside(2, replication)).isInstanceOf(Verdict.Refused.class);
    }

    /** One replica less for {@code db}, beside a StatefulSet with three members that run. */
    private static Verdict scaleDownBeside(int replicas, String replication) throws IOException {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1", "d1", "e1", "f1")
                        .enforce("replication: {" + replication)
                        .owner("db", 3, SmallCluster.DB)
                        .owner("more", replicas, SmallCluster.DB)
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "more-0@d1", "more-1@e1", "more-2@f1");
        PodState.Owner more = new PodState.Owner("StatefulSet", "more");
        for (int i = 0; i < 3; i++) {
            cluster.change("more-" + i, fields -> fields.owner = Optional.of(more));
        }
        return toTwo(cluster.view());
    }

    @Test
    void aScaleDownWaitsUntilTheFactsOfANewPolicyAreIn() throws IOException {
        ClusterView known =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce(
                                "replication: {by: All, factor: 2}, quorum: {read: One, write: One}")
                        .owner("db", 3, SmallCluster.DB)
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .view();
        String policy = known.policies("ns").getFirst().policy().key();
        ClusterView early =
                known.apply(
                        new Change.FactsPut("ns", DatabaseFacts.NONE.withPending(Set.of(policy))));

        assertThat(toTwo(known)).isInstanceOf(Verdict.Allowed.class);
        assertThat(toTwo(early)).isInstanceOf(Verdict.Refused.class);
    }

    private static Verdict toTwo(ClusterView view) throws IOException {
        return new ScaleDowns(new SharedState(view), new StoredOwners(view))
                .judge(
                        view,
                        "ns",
                        "db",
                        set -> set.withReplicas(2),
                        EvictionCaller.PERSON,
                        SharedState.NOW);
    }
}
