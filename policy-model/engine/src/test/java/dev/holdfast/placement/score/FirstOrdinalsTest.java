package dev.holdfast.placement.score;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.preferred;
import static dev.holdfast.testkit.Answers.scores;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.placement.Placement;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The pods that a scale-down leaves are apart, in whichever order a StatefulSet's pods are placed.
 */
final class FirstOrdinalsTest {
    private static SmallCluster ofFive() {
        return new SmallCluster()
                .nodes("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3")
                .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                .owner("db", 5, SmallCluster.DB);
    }

    @Test
    void aFirstOrdinalJoinsALaterOne() {
        SmallCluster cluster = ofFive().db("db-0@a1", "db-1@b1", "db-3@c1", "db-2");

        assertThat(preferred(cluster, "db-2")).containsExactly("c2", "c3");
    }

    @Test
    void aLaterOrdinalLeavesTheLastZoneToAFirstOne() {
        SmallCluster cluster = ofFive().db("db-0@b1", "db-1@c1", "db-3@a1", "db-4");

        assertThat(preferred(cluster, "db-4")).containsExactly("b2", "b3", "c2", "c3");
    }

    @Test
    void theFirstOrdinalsStayApartWhereARequiredSpreadAllowsTwoInAZone() {
        SmallCluster cluster =
                ofFive().enforce(
                                "replication: {factor: 3}, spread: [{domain: zone, max: 2, mode: Required}]")
                        .db("db-0@a1", "db-1");

        assertThat(preferred(cluster, "db-1")).isNotEmpty().noneMatch(node -> node.startsWith("a"));
    }

    @Test
    void everyOrderEndsWithTheFirstThreeInThreeZones() {
        assertThat(endings(ofFive().view(), List.of("db-0", "db-1", "db-2", "db-3", "db-4")))
                .containsOnly(3L);
    }

    @Test
    void firstOrdinalsThatAreScoredTogetherPreferAZoneEach() {
        SmallCluster cluster = parallelFive().db("db-0", "db-1", "db-2", "db-3", "db-4");
        List<List<String>> together =
                Stream.of("db-0", "db-1", "db-2").map(pod -> preferred(cluster, pod)).toList();

        assertThat(together)
                .containsExactlyInAnyOrder(
                        List.of("a1", "a2", "a3"),
                        List.of("b1", "b2", "b3"),
                        List.of("c1", "c2", "c3"));
        SmallCluster later =
                parallelFive().db("db-0", "db-1@" + together.get(1).getFirst(), "db-2");
        assertThat(preferred(later, "db-0")).isEqualTo(together.get(0));
        assertThat(preferred(later, "db-2")).isEqualTo(together.get(2));
    }

    private static SmallCluster parallelFive() {
        StatefulSetState set = SmallCluster.statefulSet("ns", "db", 5, 0, SmallCluster.DB);
        return ofFive().put(
                        new Change.StatefulSetPut(
                                new StatefulSetState(
                                        "ns",
                                        "db",
                                        5,
                                        0,
                                        set.template(),
                                        List.of(),
                                        Optional.empty(),
                                        false,
                                        Optional.empty(),
                                        /* parallel= */ true,
                                        0)));
    }

    /** Tries each order and each preferred zone, and counts the zones of the first three pods. */
    private static Set<Long> endings(ClusterView view, List<String> pending) {
        if (pending.isEmpty()) {
            return Set.of(
                    IntStream.range(0, 3)
                            .mapToObj(i ->
                                    requireNonNull(view.pod("ns", "db-" + i))
                                            .node()
                                            .orElseThrow()
                                            .charAt(0))
                            .distinct()
                            .count());
        }
        Set<Long> all = new HashSet<>();
        for (String name : pending) {
            PodState pod = new SmallCluster().db(name).pod(name);
            byte[] scores = scores(view, Placement.decide(view, pod, NOW));
            Set<Character> zones = new HashSet<>();
            for (NodeState node : view.nodes()) {
                if (scores[view.nodeId(node.name())] == 10 && zones.add(node.name().charAt(0))) {
                    all.addAll(
                            endings(
                                    view.apply(new Change.PodPut(pod.runningOn(node.name()))),
                                    pending.stream()
                                            .filter(other -> !other.equals(name))
                                            .toList()));
                }
            }
        }
        return all;
    }
}
