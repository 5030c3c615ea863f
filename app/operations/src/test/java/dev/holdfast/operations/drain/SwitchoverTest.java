package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.presets.Presets;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A drain lets an operator finish its switchover. */
final class SwitchoverTest extends Drains {
    private long secondsUntilEviction;

    private void switchOver() {
        SmallCluster state = new SmallCluster().nodes("a1", "b1");
        state.pod("old", "a1", Map.of())
                .change(
                        "old",
                        pod -> pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "old")));
        cluster = new FakeCluster(state);
        cluster.state.change(
                "old", pod -> pod.labels = Map.of("cnpg.io/instanceRole", "unhealthy"));
        Instant start = cluster.now();
        cluster.guard =
                _ -> {
                    secondsUntilEviction = Duration.between(start, cluster.now()).toSeconds();
                    return Optional.empty();
                };
    }

    @Test
    void theOldPrimaryGoesOnceItsOperatorHasFinished() throws CommandFailed {
        switchOver();
        cluster.after(8, () -> cluster.state.change("old", pod -> pod.labels = Map.of()));

        drain(List.of("a1"));

        assertThat(secondsUntilEviction).isBetween(8L, 15L);
    }

    @Test
    void theOperatorGoesAfterTheInstanceOnItsNode() throws CommandFailed {
        SmallCluster state = new SmallCluster().nodes("a1", "a2", "b1", "c1");
        for (String zone : List.of("a", "b", "c")) {
            state.pod(
                            "pg-" + zone,
                            zone + "1",
                            Map.of("cnpg.io/cluster", "pg", "cnpg.io/podRole", "instance"))
                    .change(
                            "pg-" + zone,
                            pod -> pod.owner = Optional.of(new PodState.Owner("Cluster", "pg")))
                    .zonal("pg-" + zone, zone);
        }
        state.pod("operator", "a1", Map.of("app.kubernetes.io/name", "cloudnative-pg"))
                .change(
                        "operator",
                        pod ->
                                pod.owner =
                                        Optional.of(new PodState.Owner("ReplicaSet", "operator")));
        cluster = new FakeCluster(state);
        cluster.presets = Presets.builtIn();
        Instant switched = cluster.now().plusSeconds(8);
        List<String> evicted = new ArrayList<>();
        cluster.guard =
                pod -> {
                    if (pod.name().equals("pg-a") && cluster.now().isBefore(switched)) {
                        return Optional.of("the primary's budget allows none");
                    }
                    evicted.add(pod.name());
                    return Optional.empty();
                };

        drain(List.of("a1"));

        assertThat(evicted).containsExactly("pg-a", "operator");
    }

    @Test
    void aSwitchoverThatNeverEndsHoldsTheDrainForHalfAMinute() throws CommandFailed {
        switchOver();

        drain(List.of("a1"));

        assertThat(secondsUntilEviction).isBetween(30L, 40L);
    }
}
