package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pod with a hostPath runs on b1. Once the drain has begun, it has had a predecessor. */
final class BegunNodesTest extends Drains {
    private static final List<String> NODE = List.of("a2");

    @BeforeEach
    void addPod() {
        cluster.state
                .pod("files", "b1", Map.of())
                .change(
                        "files",
                        pod ->
                                pod.needs =
                                        PodNeeds.NONE.withHostVolumes(
                                                List.of(
                                                        new HostPathVolume(
                                                                "/srv/files",
                                                                "files",
                                                                true,
                                                                List.of()))));
    }

    private void recreatePod() {
        cluster.state.change(
                "files", pod -> pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "files")));
    }

    @Test
    void theDrainsOwnCordonRaisesNoDoubtEvenInItsNextRun() throws CommandFailed {
        var wipe = cluster.command;
        cluster.command =
                _ -> {
                    recreatePod();
                    return FakeCluster.ends(1);
                };
        assertThat(stopped(NODE, Flag.REPLACE)).contains("exit code 1");
        assertThat(cluster.cordoned()).containsExactly("a2");

        cluster.command = wipe;
        drain(NODE, Flag.REPLACE);

        assertNothingIsLeft();
    }

    @Test
    void theCordonOfADrainThatKeptTheDisksDoes() {
        cluster.command = _ -> FakeCluster.ends(1);
        stopped(NODE);
        recreatePod();

        assertThat(stopped(NODE, Flag.REPLACE) + out).contains("may still be on a2");
    }
}
