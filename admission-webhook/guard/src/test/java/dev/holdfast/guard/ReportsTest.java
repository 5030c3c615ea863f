package dev.holdfast.guard;

import static dev.holdfast.guard.SharedState.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Evictions of members that have a report. */
final class ReportsTest {
    private static final String ROLE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .enforce(ROLE)
                    .db("db-0@a1", "db-1@b1", "db-2@c1");

    private ClusterView reported(String ofSecond) {
        return cluster.report(
                        "db",
                        """
                        observedAt: "%s"
                        members:
                        - {pod: db-0, uid: db-0, current: true}
                        - {pod: db-1, uid: db-1, %s}
                        - {pod: db-2, uid: db-2, current: true}
                        groups: [{name: topic orders, members: [db-0, db-1, db-2], read: 1, write: 2}]
                        """
                                .formatted(NOW, ofSecond))
                .view();
    }

    @Test
    void aMemberThatFellBehindCountsAlthoughTheWatchIsSilent() throws IOException {
        ClusterView seen = reported("current: true");
        SharedState state = new SharedState(reported("current: false, because: is 53 MB behind"));

        assertThat(state.evict(seen, "db-0", 0))
                .asString()
                .startsWith("Refused")
                .contains("db-1 is 53 MB behind");
        assertThat(state.calls).containsOnlyOnce("report db");
    }

    @Test
    void membersOfOneReportedGroupGoOneAtATimeAlthoughTheirPoliciesDiffer() throws IOException {
        cluster.change("db-2", pod -> pod.labels = Map.of("app", "other"))
                .policy(
                        "q",
                        "{enforcement: Enforce, selector: {matchLabels: {app: other}}, roles: [{name: db, %s}]}"
                                .formatted(ROLE));
        ClusterView seen = reported("current: true");
        SharedState state = new SharedState(seen);

        assertThat(state.evict(seen, "db-2", 0)).isInstanceOf(Verdict.Allowed.class);
        assertThat(state.evict(seen, "db-0", 0)).isInstanceOf(Verdict.Refused.class);
    }
}
