package dev.holdfast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which members wait for a node that does not answer, and what its taint would bring back. */
class HeldMembersTest {
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                    .enforce("replication: {factor: 3}")
                    .db("db-0@a1", "db-1@b1", "db-2@c1");

    private HeldMembers held() {
        return HeldMembers.of(cluster.view(), List.of(cluster.members("p")));
    }

    private void silence(String... nodes) {
        cluster.taint(UNREACHABLE, "NoExecute", nodes).change(node -> node.notReady(0), nodes);
    }

    @Test
    void membersWithVolumesOfTheirZoneComeBackWithTheQuorumOnceTheirNodesAreFenced() {
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");
        silence("a1", "b1");

        assertThat(held().commands())
                .containsExactly(
                        "kubectl taint node a1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
                        "kubectl taint node b1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
        assertThat(held().regained().get("ns/p")).containsExactly(Operation.Read, Operation.Write);
        assertThat(held().problem())
                .isEqualTo(
                        "Nodes a1, b1 do not answer. Kubernetes does not start ns/db-0, ns/db-1 on"
                                + " another node, since they may still run.");
        assertThat(held().effect())
                .isEqualTo(
                        "Then ns/db-0, ns/db-1 may start on another node, and all data of ns/p can"
                                + " be read and written again. Before you use the node again,"
                                + " remove the taint.");
    }

    @Test
    void aPodThatNothingReplacesGetsNoCommand() {
        cluster.change("db-0", pod -> pod.owner = Optional.empty());
        silence("a1");

        assertThat(held().commands()).isEmpty();
    }

    @Test
    void nobodyIsToldToFenceTheOnlyCopyThatAReportKnows() {
        silence("a1");
        assertThat(held().nodes().getFirst().empty()).containsExactly("ns/db-0");

        cluster.report(
                "db",
                """
                observedAt: "2026-01-02T03:04:05Z"
                members: [{pod: db-0, uid: db-0, current: true}]
                groups: [{name: topic orders, members: [db-0], read: 1, write: 1}]
                """);

        assertThat(held().commands()).isEmpty();
        assertThat(held().problem()).endsWith("The data of ns/db-0 is only there.");
    }

    @Test
    void whatStillWorksIsNotRegained() {
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");
        silence("a1");

        assertThat(held().effect()).startsWith("Then ns/db-0 may start on another node. ");
    }

    @Test
    void aMemberWhoseDataIsOnlyOnItsNodeNeedsTheNodeBack() {
        cluster.local("db-0", "a1").local("db-1", "b1").local("db-2", "c1");
        silence("a1", "b1");

        assertThat(held().commands()).isEmpty();
        assertThat(held().problem())
                .isEqualTo(
                        "Nodes a1, b1 do not answer. The data of ns/db-0, ns/db-1 is only there.");
    }

    @Test
    void aDiskOfAZoneThatIsDownIsNotOnTheNode() {
        cluster.zonal("db-0", "a").put(new Change.NodeGone("a2"));
        silence("a1");

        assertThat(held().commands()).isEmpty();
        assertThat(held().problem())
                .startsWith(
                        "Node a1 does not answer. No other node can take ns/db-0: add or uncordon");
    }

    @Test
    void aMemberWithoutAVolumeStartsEmptyWhileOthersHaveTheData() {
        silence("a1");

        assertThat(held().problem()).doesNotContain("only there");
        assertThat(held().commands()).hasSize(1);
        assertThat(held().effect()).contains("No volume keeps the data of ns/db-0");
    }

    @Test
    void theLastCopiesWithoutAVolumeAreNotFenced() {
        silence("a1", "b1", "c1");

        assertThat(held().commands()).isEmpty();
        assertThat(held().problem()).endsWith("ns/db-2 is only there.");
    }

    @Test
    void aMemberThatIsDownForAnotherReasonIsNotExpectedToComeBack() {
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");
        cluster.change("db-1", pod -> pod.ready = false).change("db-2", pod -> pod.ready = false);
        silence("a1");

        assertThat(held().commands()).hasSize(1);
        assertThat(held().regained().get("ns/p")).isEmpty();
    }

    @Test
    void aNodeThatAnswersOrIsFencedHoldsNobodyUp() {
        cluster.zonal("db-0", "a").zonal("db-1", "b");
        cluster.change(node -> node.notReady(0), "a1");
        cluster.taint("node.kubernetes.io/out-of-service", "NoExecute", "b1")
                .change(node -> node.notReady(0), "b1");

        assertThat(held().nodes()).isEmpty();
    }
}
