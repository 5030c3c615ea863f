package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.code;
import static dev.holdfast.testkit.Answers.place;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reason.ReasonCode;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import org.junit.jupiter.api.Test;

/** A member waits for a better node for {@code maxWait}, here the default of 10 minutes. */
class WaitTest {
    private static final long MINUTE = 60;

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "c1")
                    .enforce(
                            "replication: {factor: 3}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]")
                    .db("db-0@a1", "db-1@b1", "db-2");

    private static long ago(long minutes) {
        return NOW.getEpochSecond() - minutes * MINUTE;
    }

    private byte[] verdicts(String... offered) {
        int[] nodes = new int[offered.length];
        for (int i = 0; i < offered.length; i++) {
            nodes[i] = cluster.view().nodeId(offered[i]);
        }
        byte[] verdicts = new byte[offered.length];
        place(cluster, "db-2").objections().verdicts(nodes, verdicts);
        return verdicts;
    }

    @Test
    void memberWaitsForACordonedZone() {
        cluster.change(NodeState::cordoned, "c1").change("db-2", pod -> pod.created = ago(9));

        assertThat(allowed(cluster, "db-2")).containsExactly("c1");
    }

    @Test
    void memberThatHasWaitedGetsTheBestNodeThatIsAvailable() {
        cluster.change(NodeState::cordoned, "c1").change("db-2", pod -> pod.created = ago(11));

        assertThat(allowed(cluster, "db-2")).containsExactly("a2");
    }

    @Test
    void memberThatHasWaitedGetsTheBestOfTheNodesThatAreOffered() {
        byte better = (byte) ReasonCode.BETTER_ELSEWHERE.number();
        assertThat(verdicts("a1", "a2")).containsExactly(better, better);

        cluster.change("db-2", pod -> pod.created = ago(11));

        assertThat(verdicts("a1", "a2")).containsExactly(better, NodeFilter.ALLOWED);
        assertThat(verdicts("a1", "a2", "c1")).containsExactly(better, better, NodeFilter.ALLOWED);
    }

    @Test
    void memberWaitsWhileANodeReboots() {
        cluster.change(node -> node.notReady(ago(9)), "c1");

        assertThat(allowed(cluster, "db-2")).containsExactly("c1");
    }

    @Test
    void nodeThatIsNotReadyForLongerIsLost() {
        cluster.change(node -> node.notReady(ago(11)), "c1");

        assertThat(allowed(cluster, "db-2")).containsExactly("a2");
        assertThat(code(cluster, "db-2", "c1")).isEqualTo(ReasonCode.NODE_LOST);
    }

    @Test
    void nodeThatIsDeclaredDeadIsLostAtOnce() {
        cluster.change(node -> node.notReady(ago(1)), "c1")
                .taint("node.kubernetes.io/out-of-service", "NoExecute", "c1");

        assertThat(code(cluster, "db-2", "c1")).isEqualTo(ReasonCode.NODE_LOST);
    }

    @Test
    void unlimitedWaitNeverEnds() {
        cluster.policy(
                        "p",
                        "{enforcement: Enforce, maxWait: Unlimited, selector: {}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]}]}")
                .change("db-2", pod -> pod.created = 1)
                .change(node -> node.notReady(1), "c1");

        assertThat(allowed(cluster, "db-2")).containsExactly("c1");
    }
}
