package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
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
    void aSwitchoverThatNeverEndsHoldsTheDrainForHalfAMinute() throws CommandFailed {
        switchOver();

        drain(List.of("a1"));

        assertThat(secondsUntilEviction).isBetween(30L, 40L);
    }
}
