package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.allowed;
import static dev.holdfast.testkit.Answers.code;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reason.ReasonCode;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.NodeState.Drained;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member that the mark of a drained node names. */
class DrainedMemberTest {
    private static final Drained MARK = new Drained(List.of("ns/db-0"), NOW.getEpochSecond() + 1);

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                    .enforce("replication: {factor: 3}, survive: [{lose: {node: 1}}]")
                    .db("db-0", "db-1@b1", "db-2@c1")
                    .change(node -> node.cordoned().with(MARK), "a1");

    @Test
    void aDrainedMemberMayStartOnlyInItsZone() {
        assertThat(allowed(cluster, "db-0")).containsExactly("a1", "a2");
        assertThat(code(cluster, "db-0", "b2")).isEqualTo(ReasonCode.DRAINED_ELSEWHERE);
    }

    @Test
    void aDrainedMemberKeepsItsZoneAfterMaxWait() {
        cluster.change("db-0", pod -> pod.created = 1).change(NodeState::cordoned, "a2");

        assertThat(allowed(cluster, "db-0")).doesNotContain("b2", "c2");
    }

    @Test
    void aDrainedMemberStartsAnywhereWhileItsDatabaseIsDown() {
        cluster.change("db-1", pod -> pod.ready = false);

        assertThat(allowed(cluster, "db-0")).contains("c2");
    }

    @Test
    void theWaitEndsWithTheDrainsAnnotation() {
        for (Drained mark :
                List.of(new Drained(MARK.members(), NOW.getEpochSecond()), Drained.NOBODY)) {
            cluster.change(node -> node.with(mark), "a1");

            assertThat(allowed(cluster, "db-0")).contains("b2");
        }
    }

    @Test
    void ignoresTheAnnotationOfADeadNode() {
        cluster.taint(NodeState.Taint.OUT_OF_SERVICE, "NoExecute", "a1")
                .change(node -> node.with(MARK), "a1");

        assertThat(allowed(cluster, "db-0")).contains("b2");
    }
}
