package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.placement.Placement;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecentBindingsTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    private final AtomicReference<Instant> time = new AtomicReference<>(NOW);
    private final RecentBindings let = new RecentBindings(time::get);
    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                    .db("db-0", "db-1", "db-2");

    private void write(String uid) {
        Ledger.Entry entry = new Ledger.Entry(uid, "a1", NOW.getEpochSecond(), 0);
        let.written(new Ledger("ns", "p", "1", Map.of("db-0", entry), Map.of()));
    }

    /** The nodes that kube-scheduler may choose for the next member. */
    private List<String> offered() {
        ClusterView view = let.apply(cluster.view());
        return Stream.of("a1", "b1", "c1")
                .filter(node ->
                        Placement.decide(view, cluster.pod("db-1"), time.get())
                                .refusal(view.nodeId(node))
                                .isEmpty())
                .toList();
    }

    @Test
    void theZoneOfAMemberThatWasJustLetIsNotOfferedToTheNext() {
        assertThat(offered()).containsExactly("a1", "b1", "c1");

        write("db-0");

        assertThat(offered()).containsExactly("b1", "c1");
        assertThat(let.apply(cluster.view())).isSameAs(let.apply(cluster.view()));
    }

    @Test
    void aBindingThatNeverCameHoldsItsZoneForSecondsOnly() {
        write("db-0");
        time.set(NOW.plus(RecentBindings.SHOWN));

        assertThat(offered()).containsExactly("a1", "b1", "c1");
    }

    @Test
    void aMemberThatWasMadeAnewHoldsNothing() {
        write("before");

        assertThat(offered()).containsExactly("a1", "b1", "c1");
    }
}
