package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What members lack until they are back and current. */
class MemberLagTest {
    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "c1")
                    .enforce("replication: {factor: 3}")
                    .db("db-0@a1", "db-1@b1", "db-2@c1");

    private List<String> lags() {
        return MemberLag.of(cluster.view().at(NOW), cluster.members("p"), 0, NOW).stream()
                .map(lag -> lag.kind() + " " + lag.member() + " " + lag.text())
                .toList();
    }

    @Test
    void aMemberThatIsNotReadyIsDown() {
        assertThat(lags()).isEmpty();

        cluster.change("db-1", pod -> pod.ready = false);

        assertThat(lags()).containsExactly("DOWN db-1 is not Ready on b1");
    }

    @Test
    void aCopyOnANodeThatIsAwayIsLacking() {
        cluster.replicated("db-0", Amount.Word.One, "a1", "a2");
        assertThat(lags()).isEmpty();

        cluster.change(node -> node.notReady(1), "a2");

        assertThat(lags()).containsExactly("COPIES db-0 has a volume with 1 of 2 current copies");
    }

    @Test
    void aReportMustConfirmTheVeryPodAsCurrent() {
        cluster.change("db-2", pod -> pod.uid = "new")
                .report(
                        "db",
                        """
                        {database: x, observedAt: "%s",
                         members: [{pod: db-0, uid: u, current: true}, {pod: db-1, uid: u, current: false}, {pod: db-2, uid: u, current: true}],
                         groups: [{name: g, members: [db-0, db-1, db-2], read: 2, write: 2}]}
                        """
                                .formatted(NOW));
        cluster.change("db-0", pod -> pod.uid = "u").change("db-1", pod -> pod.uid = "u");

        assertThat(lags())
                .containsExactlyInAnyOrder(
                        "REPORT db-1 is behind by report db",
                        "REPORT db-2 has restarted since report db");
    }

    @Test
    void aMemberThatIsBehindHasTheWordsOfTheReport() {
        cluster.report(
                "db",
                """
                {observedAt: "%s",
                 members: [{pod: db-0, uid: db-0, current: true, because: cannot take over},
                  {pod: db-1, uid: db-1, current: false, because: has not replayed 10 kB of WAL}, {pod: db-2, uid: db-2, current: true}],
                 groups: [{name: g, members: [db-0, db-1, db-2], behind: [db-2], read: 1, write: 1},
                  {name: h, members: [db-0, db-2], behind: [db-2], read: 1, write: 1}]}
                """
                        .formatted(NOW));

        assertThat(MemberLag.of(cluster.view().at(NOW), cluster.members("p"), 0, NOW))
                .map(lag -> lag.member() + " " + lag.reported().orElseThrow())
                .containsExactlyInAnyOrder(
                        "db-1 has not replayed 10 kB of WAL, according to report db",
                        "db-2 is behind in g and 1 more, according to report db");
        assertThat(lags())
                .as("the text for a status does not change with each report")
                .contains("REPORT db-1 is behind by report db");
    }
}
