package dev.holdfast.reporters.databases.lag;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CatchUpTest {
    @Test
    void aFollowerThatMovesIsBusyAndOneThatDoesNotHasStalled() throws IOException {
        Recorded database = Recorded.of("db", 3);
        List<Pod> pods = database.pods();
        Lag first = new Lag(100, 40);

        Map<Pod, Lag> lags =
                Replies.AT_ONCE.watch(
                        database,
                        Map.of(pods.get(1), first, pods.get(2), first),
                        pod -> pod.equals(pods.get(1)) ? 90L : 40L);

        assertThat(lags)
                .containsOnly(
                        Map.entry(pods.get(1), new Lag(100, 90, true)),
                        Map.entry(pods.get(2), first));
        assertThat(first.isStalled()).isTrue();
    }
}
