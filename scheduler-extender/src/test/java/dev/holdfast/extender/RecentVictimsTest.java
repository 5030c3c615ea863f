package dev.holdfast.extender;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RecentVictimsTest {
    private static final PodState ONE = PodState.pending("apps", "one");
    private static final PodState OTHER = PodState.pending("apps", "other");

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .enforce("replication: {factor: 3}")
                    .db("db-0@a1", "db-1@b1", "db-2@c1");

    private Instant now = Instant.ofEpochSecond(1_000_000);
    private final RecentVictims recent = new RecentVictims(() -> now);

    private boolean mayDieFor(PodState preemptor, String pod) {
        ClusterView view = recent.without(cluster.view(), preemptor);
        return GuardedRoles.mayPreempt(view, List.of(cluster.pod(pod)), now);
    }

    @Test
    void aRecentVictimCountsAsDownForTheNextPreemptor() {
        assertThat(mayDieFor(ONE, "db-0")).isTrue();
        recent.offered(ONE, Set.of(cluster.pod("db-0")));

        assertThat(mayDieFor(OTHER, "db-1")).isFalse();
        now = now.plus(RecentVictims.SHOWN).plusMillis(1);
        assertThat(mayDieFor(OTHER, "db-1")).isTrue();
    }

    @Test
    void aPreemptorsRetryIgnoresItsOwnEarlierVictims() {
        recent.offered(ONE, Set.of(cluster.pod("db-0")));

        assertThat(mayDieFor(ONE, "db-1")).isTrue();
    }
}
