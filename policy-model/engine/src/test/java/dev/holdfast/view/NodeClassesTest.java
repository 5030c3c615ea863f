package dev.holdfast.view;

import static dev.holdfast.testkit.SmallCluster.labels;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Classes of nodes are carried along from view to view. */
class NodeClassesTest {
    private final SmallCluster cluster =
            new SmallCluster()
                    .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                    .nodes("a1", "a2", "b1", "b2");

    private List<List<String>> classes() {
        ClusterView view = cluster.view();
        NodeClasses classes = view.classes(cluster.members("p").policy());
        return IntStream.range(0, classes.count())
                .mapToObj(classes::nodes)
                .filter(nodes -> nodes.length > 0)
                .map(nodes ->
                        Arrays.stream(nodes)
                                .mapToObj(view::node)
                                .map(node -> node == null ? "none" : node.name())
                                .toList())
                .sorted(Comparator.comparing(List::getFirst))
                .toList();
    }

    @Test
    void nodesOfOneZoneInOneConditionAreAlike() {
        assertThat(classes()).containsExactly(List.of("a1", "a2"), List.of("b1", "b2"));

        cluster.change(node -> node.notReady(0), "a2");
        assertThat(classes()).containsExactly(List.of("a1"), List.of("a2"), List.of("b1", "b2"));

        cluster.node("b2", labels("a3")).put(new Change.NodeGone("b1"));
        assertThat(classes()).containsExactly(List.of("a1", "b2"), List.of("a2"));

        cluster.node("a2", labels("a2")).node("b1", Map.of()).node("b2", labels("b2"));
        assertThat(classes()).containsExactly(List.of("a1", "a2"), List.of("b1"), List.of("b2"));
    }

    @Test
    void classThatNoNodeIsInAnyMoreIsUsedAgain() {
        for (int i = 0; i < 100; i++) {
            cluster.taint("pool-" + i, "NoSchedule", "a1");
        }

        assertThat(cluster.view().classes(cluster.members("p").policy()).count())
                .isLessThanOrEqualTo(4);
    }
}
