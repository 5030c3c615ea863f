package dev.holdfast.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In a large cluster only some nodes are compared, and that loses neither room nor a better zone.
 */
final class LikelyNodeTest {
    private static final String[] NODES =
            IntStream.range(0, 3 * LikelyNode.ENOUGH)
                    .mapToObj("a%03d"::formatted)
                    .toArray(String[]::new);

    private final SmallCluster cluster = new SmallCluster("db").nodes(NODES);

    private Optional<String> likely(PodState pod) {
        return PodPlaces.of(cluster.view(), pod, Instant.EPOCH).likely().map(NodeState::name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a000", "a150", "a299"})
    void theOnlyOpenNodeIsFound(String open) {
        cluster.change(node -> node.name().equals(open) ? node : node.cordoned(), NODES);

        assertThat(likely(PodState.pending("db", "web"))).contains(open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-2", "db-3", "db-4", "db-5"})
    void theOnlyNodeOfTheBestZoneIsFound(String name) {
        cluster.nodes("b1", "c1")
                .db("db-0@a000", "db-1@c1")
                .policy(
                        "p",
                        "{enforcement: Warn, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}");

        assertThat(likely(PodState.pending("db", name).with(pod -> pod.labels = SmallCluster.DB)))
                .contains("b1");
    }

    @Test
    void podsDoNotAllGetTheSameNodes() {
        Set<String> chosen =
                IntStream.range(0, 50)
                        .mapToObj(i -> likely(PodState.pending("db", "web-" + i)).orElseThrow())
                        .collect(Collectors.toSet());

        assertThat(chosen).hasSizeGreaterThan(20);
    }
}
