package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.testkit.SmallCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a drain says beside Longhorn before it cordons a node, and while it waits. */
final class ForecastTest extends Drains {
    private static final List<String> ALL = List.of("a1", "b1", "c1");
    private final LateLonghorn longhorn = new LateLonghorn(ALL);

    ForecastTest() {
        cluster = longhorn.cluster;
        cluster.command = _ -> FakeCluster.ends(0);
        restartSeconds = 0;
    }

    private void used(List<String> copies) {
        longhorn.volume("v", copies);
        longhorn.use("v", "a1");
        longhorn.settle();
    }

    @Test
    void aNodeWhoseCopyNothingRebuildsStaysUnlessTheRecoveryIsSkipped() throws CommandFailed {
        longhorn.model.close("b1");
        used(ALL);

        assertThat(stopped(List.of("b1"))).contains("PVC ns/v", "b1 has scheduling switched off");
        assertThat(out.toString()).doesNotContain("Cordoned").contains("--skip-recovery");

        drain(List.of("b1"), Flag.SKIP_RECOVERY);
        assertThat(longhorn.model.withLastWrite("v")).containsExactly("a1", "c1");
    }

    @Test
    void aWaitNamesACauseThatCameLater() {
        used(ALL);
        cluster.command =
                node -> {
                    longhorn.model.close(node);
                    cluster.pause(Duration.ofSeconds(5));
                    return FakeCluster.ends(0);
                };

        assertThat(stopped(List.of("b1")))
                .contains(
                        "2 of 3 current copies, and no node can take the copy (b1 has scheduling");
    }

    @Test
    void aDetachedVolumeIsNamedWithTheSettingBeforeTheFirstCordon() {
        longhorn.volume("v", ALL.subList(0, 2));
        longhorn.settle();

        stopped(ALL, Flag.REPLACE);

        assertThat(out.toString())
                .containsSubsequence(
                        "last copy of PVC ns/v", "offline-replica-rebuilding", "Wave 1");
        assertThat(cluster.commands).doesNotContain("b1");
    }

    @Test
    void theInstanceManagerGoesLastAndItsBudgetIsNoWarning() throws CommandFailed {
        used(ALL);

        drain(List.of("a1"));

        assertThat(cluster.evictions).containsExactly("v", "instance-manager-a1");
        assertThat(out.toString()).doesNotContain("To do", "may not be evicted", "Budget");
    }

    @Test
    void copiesThatMustAllMoveTakeOneNodeAtATime() throws CommandFailed {
        longhorn.model.set(LonghornModel.DrainPolicy.BLOCK_FOR_EVICTION);
        used(ALL.subList(0, 2));

        drain(ALL);

        assertThat(out.toString()).contains("Done: 3 nodes in 3 waves");
    }

    @Test
    void aResumedDrainDoesNotAdviseToUndoItsOwnCordon() throws CommandFailed {
        cluster = new FakeCluster(pinned(ONE_EACH));
        cluster.command = _ -> FakeCluster.ends(1);
        stopped(SIX);
        cluster.command = _ -> FakeCluster.ends(0);

        drain(SIX);

        assertThat(out.toString()).doesNotContain("kubectl uncordon", "cannot be drained");
    }

    @Test
    void onTheOnlyNodeTheWayOutIsNoOtherNode() {
        cluster =
                new FakeCluster(
                        new SmallCluster()
                                .nodes("a1")
                                .enforce("replication: {factor: 3}")
                                .db("db-0@a1", "db-1@a1", "db-2@a1")
                                .local("db-0", "a1")
                                .local("db-1", "a1")
                                .local("db-2", "a1"));

        assertThat(stopped(List.of("a1"))).contains("do that without a drain");
        assertThat(out.toString()).doesNotContain("one at a time");
    }
}
