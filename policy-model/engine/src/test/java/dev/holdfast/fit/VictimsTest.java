package dev.holdfast.fit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.pod.PodMounts;
import dev.holdfast.view.pod.PodResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VictimsTest {
    private final NodeState full =
            new NodeState(
                    "a2",
                    SmallCluster.labels("a2"),
                    true,
                    0,
                    true,
                    List.of(),
                    Map.of("cpu", 1000L),
                    List.of());

    private static PodNeeds wholeNode(int priority) {
        return new PodNeeds(
                Map.of("cpu", 1000L),
                List.of(),
                List.of(),
                true,
                List.of(),
                List.of(),
                false,
                PodMounts.NONE,
                new PodNeeds.Priority(priority, true),
                List.of(),
                Set.of(),
                PodResources.NONE);
    }

    @ParameterizedTest
    @CsvSource({"Warn, 4, 0", "Warn, 5, 0", "Warn, 6, 1", "Enforce, 4, 1"})
    void noPreemptionIsCountedOnThatMayHitAnUnguardedMember(
            String enforcement, int ofMember, int victims) {

        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1")
                        .put(new Change.NodePut(full))
                        .policy(
                                "p",
                                "{enforcement: %s, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 2}}]}"
                                        .formatted(enforcement))
                        .db("db-0@a1", "db-1@b1")
                        .pod("filler", "a2", Map.of())
                        .change("db-0", pod -> pod.needs = wholeNode(9))
                        .change("db-1", pod -> pod.needs = wholeNode(ofMember))
                        .change("filler", pod -> pod.needs = wholeNode(5));

        Victims choosing = new NodeFit(cluster.view()).victims();
        assertThat(
                        choosing.on(cluster.pod("db-0"), full, _ -> true)
                                .map(Victims.Choice::pods)
                                .orElse(List.of()))
                .hasSize(victims);
        assertThat(
                        choosing.on(cluster.pod("db-0"), full, _ -> false)
                                .map(Victims.Choice::againstBudgets)
                                .orElse(0))
                .as("victims that a budget keeps")
                .isEqualTo(victims);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "5, false", "6, true"})
    void onlyAHigherPriorityGetsTheRoomOfANominatedPod(int priority, boolean fits) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1")
                        .put(new Change.NodePut(full))
                        .db("db-0@a1", "db-1@a1")
                        .change("db-0", pod -> pod.needs = wholeNode(priority))
                        .change(
                                "db-1",
                                pod -> {
                                    pod.needs = wholeNode(5);
                                    pod.node = Optional.empty();
                                    pod.reservedNode = Optional.of("a2");
                                });
        NodeFit fit = new NodeFit(cluster.view());

        assertThat(fit.fits(cluster.pod("db-0"), full)).isEqualTo(fits);
        assertThat(fit.fits(cluster.pod("db-1"), full)).as("the nominated pod itself").isTrue();

        fit.remove(cluster.pod("db-1"));
        assertThat(fit.fits(cluster.pod("db-0"), full)).as("once that pod is gone").isTrue();
    }
}
