package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drains of clusters with single pods, dead nodes and volumes that take time to detach. */
final class OrdinaryDrainsTest extends Drains {

    private static SmallCluster withSinglePod() {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .policy(
                        "db",
                        "{selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 1}}]}")
                .db("db-0@c1")
                .local("db-0", "c1");
    }

    @Test
    void aNodeThatCannotGoIsNamedBeforeTheFirstCordonWithWhatLetsItGo() throws CommandFailed {
        cluster = new FakeCluster(withSinglePod());
        List<String> all = List.of("a1", "b1", "c1");

        stopped(all);
        assertThat(out.toString())
                .containsSubsequence(
                        "c1 cannot be drained until",
                        "--accept-pause",
                        "Cordoned a1, b1",
                        "2 of 3 done");

        drain(all, Flag.ACCEPT_PAUSE);
        assertThat(cluster.reboots).containsExactly("a1", "b1", "c1");
        assertNothingIsLeft();
    }

    @Test
    void aMissingFlagDoesNotHideTheOtherObstacles() {
        cluster = new FakeCluster(withSinglePod());
        cluster.giveEmptyDir("db-0");

        assertThat(stopped(List.of("c1"))).contains("--delete-emptydir-data");
        assertThat(out.toString()).contains("--accept-pause");
    }

    @ParameterizedTest
    @CsvSource({"20, 20", "3600, 120"})
    void theCommandWaitsForTheVolumesToBeDetachedButNotForEver(int detachedAfter, int waits)
            throws CommandFailed {
        List<Long> started = new ArrayList<>();
        var reboot = cluster.command;
        cluster.command =
                node -> {
                    started.add(cluster.elapsed().toSeconds());
                    return reboot.apply(node);
                };
        cluster.attach("a1", 1);
        cluster.after(detachedAfter, () -> cluster.attach("a1", 0));

        drain(List.of("a1"));

        assertThat(started.getFirst()).isBetween((long) waits, waits + 5L);
        assertThat(out.toString())
                .containsPattern("\\[until [0-9:]{8}] Waiting for the volumes of a1");
    }

    @Test
    void aDeadNodeIsReplacedAlthoughItsPodsNeverEnd() throws CommandFailed {
        cluster =
                new FakeCluster(
                        new SmallCluster()
                                .nodes("a1", "b1")
                                .pod("web-0", "a1", Map.of())
                                .change(
                                        "web-0",
                                        pod ->
                                                pod.owner =
                                                        Optional.of(
                                                                new PodState.Owner(
                                                                        "ReplicaSet", "web"))));
        cluster.power("a1", false);
        cluster.command =
                node -> {
                    cluster.delete(node);
                    return FakeCluster.ends(0);
                };

        assertThat(stopped(List.of("a1"))).contains("or give --replace");
        assertThat(cluster.commands).isEmpty();

        drain(List.of("a1"), Flag.REPLACE);
        assertThat(cluster.commands).containsExactly("a1");
    }

    @Test
    void theDrainDoesNotWaitForAMemberWhoseLossIsAccepted() throws CommandFailed {
        cluster = new FakeCluster(withSinglePod());
        cluster.command =
                node -> {
                    cluster.delete(node);
                    cluster.add("c2");
                    return FakeCluster.ends(0);
                };
        assertThat(stopped(List.of("c1"), Flag.REPLACE, Flag.ACCEPT_PAUSE))
                .contains("--accept-data-loss ns/db-0");

        lossOf = Set.of("ns/db-0");
        drain(List.of("c1"), Flag.REPLACE);

        assertThat(out.toString()).contains("Not waiting for ns/db-0", "kubectl delete pvc/");
    }
}
