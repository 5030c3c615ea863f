package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Members that wait together are placed one after the other. */
class PlanTest {
    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                    .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                    .db("db-0", "db-1", "db-2");

    /** One pod fits on each node; more is left on nodes whose names end in 2. */
    private static final class OneEach implements Plan.FreeResources {
        private final Set<String> full = new HashSet<>();

        OneEach(String... full) {
            this.full.addAll(List.of(full));
        }

        @Override
        public boolean fits(PodState pod, NodeState node) {
            return !full.contains(node.name());
        }

        @Override
        public double left(NodeState node) {
            return node.name().endsWith("2") ? 2 : 1;
        }

        @Override
        public void take(PodState pod, NodeState node) {
            full.add(node.name());
        }
    }

    private Map<String, String> plan(Map<String, String> kept, Plan.FreeResources room) {
        List<PodState> pods = Stream.of("db-0", "db-1", "db-2").map(cluster::pod).toList();
        return Plan.of(cluster.view(), pods, kept, room, NOW);
    }

    @Test
    void membersGetANodeInEachZoneWithTheMostRoom() {
        assertThat(plan(Map.of(), new OneEach()).values())
                .containsExactlyInAnyOrder("a2", "b2", "c2");
    }

    @Test
    void nodeThatAMemberHoldsIsKeptWhileItIsAllowed() {
        assertThat(plan(Map.of("ns/db-2", "a1"), new OneEach()))
                .hasSize(3)
                .containsEntry("ns/db-2", "a1");
        assertThat(plan(Map.of("ns/db-2", "a1"), new OneEach("a1")).get("ns/db-2"))
                .isNotNull()
                .isNotEqualTo("a1");
    }

    @Test
    void memberWithoutAnAllowedNodeThatFitsHasNone() {
        assertThat(plan(Map.of(), new OneEach("c1", "c2"))).hasSize(2);
    }

    @Test
    void cordonedNodesAreNotPlannedWith() {
        cluster.change(NodeState::cordoned, "a2", "b2", "c2");

        assertThat(plan(Map.of(), new OneEach()).values())
                .containsExactlyInAnyOrder("a1", "b1", "c1");
    }
}
