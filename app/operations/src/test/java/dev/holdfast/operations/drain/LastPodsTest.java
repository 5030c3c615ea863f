package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A drain keeps one Ready pod of a workload that has several. */
final class LastPodsTest extends Drains {
    private final SmallCluster state = new SmallCluster().nodes("a1", "a2", "b1");
    private long fewestReady = Long.MAX_VALUE;

    private void web(boolean tied, String... nodes) {
        for (int i = 0; i < nodes.length; i++) {
            state.pod("web-" + i, nodes[i], Map.of("app", "web"))
                    .change(
                            "web-" + i,
                            pod ->
                                    pod.owner =
                                            Optional.of(new PodState.Owner("ReplicaSet", "web")));
            if (tied) {
                String node = nodes[i];
                state.change(
                        "web-" + i,
                        pod ->
                                pod.constraints =
                                        new SchedulingConstraints(
                                                NodeAffinity.of(
                                                        Map.of("kubernetes.io/hostname", node),
                                                        List.of()),
                                                List.of()));
            }
        }
        cluster = new FakeCluster(state);
        cluster.guard =
                _ -> {
                    fewestReady =
                            Math.min(
                                    fewestReady,
                                    cluster.view().pods("ns").stream()
                                                    .filter(pod -> pod.name().startsWith("web"))
                                                    .filter(PodState::ready)
                                                    .count()
                                            - 1);
                    return Optional.empty();
                };
    }

    @Test
    void podsOnTwoNodesOfAWaveGoInTurn() throws CommandFailed {
        web(false, "a1", "a2");

        drain(List.of("a1", "a2"));

        assertThat(fewestReady).isOne();
        assertThat(out.toString()).contains("Done: 2 nodes in 1 wave");
    }

    @Test
    void podsOnOneNodeGoInTurn() throws CommandFailed {
        web(false, "a1", "a1", "a1");

        drain(List.of("a1"));

        assertThat(fewestReady).isOne();
    }

    @Test
    void aSinglePodIsNotWaitedFor() throws CommandFailed {
        web(false, "a1");

        drain(List.of("a1"));

        assertThat(cluster.evictions).containsExactly("web-0");
    }

    @Test
    void ifNoOtherPodGetsReadyTheDrainStopsAndNamesTheWayOut() {
        web(false, "a1", "b1");
        state.change("web-1", pod -> pod.ready = false);

        assertThat(stopped(List.of("a1")))
                .contains(
                        "ns/web-0 is the last Ready pod of ns/web",
                        "kubectl delete pod web-0 -n ns --wait=false");
        assertThat(out.toString())
                .containsSubsequence("only one pod of ns/web is Ready", "Cordoned");
        assertThat(cluster.evictions).isEmpty();
        assertThat(cluster.cordoned()).isEmpty();
    }

    @Test
    void podsThatOnlyTheirOwnNodesTakeGoNodeByNode() throws CommandFailed {
        web(true, "a1", "a2");

        drain(List.of("a1", "a2"));

        assertThat(fewestReady).isOne();
        assertThat(out.toString()).contains("no other node can take them");
    }

    @Test
    void anOutageThatNoWaitCanSpareIsToldBeforeTheFirstCordon() throws CommandFailed {
        web(true, "a1", "a1");

        drain(List.of("a1"));

        assertThat(out.toString())
                .containsSubsequence("ns/web has no Ready pod until a1 is back", "Cordoned")
                .containsOnlyOnce("has no Ready pod");
    }
}
