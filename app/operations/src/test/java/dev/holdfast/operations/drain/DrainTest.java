package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A drain from its first cordon to its end. */
final class DrainTest extends Drains {
    @Test
    void everyNodeIsRebootedOnceAndOneZoneIsDownAtATime() throws CommandFailed {
        drain(SIX);

        assertThat(cluster.reboots).containsExactlyInAnyOrderElementsOf(SIX);
        assertThat(cluster.zonesDown).isOne();
        assertThat(out.toString()).contains("Done: 6 nodes in 3 waves");
        assertThat(cluster.elapsed()).as("no fixed wait").isLessThan(Duration.ofSeconds(75));
        assertNothingIsLeft();
    }

    @Test
    void aBugStillNamesTheNodesThatAreCordoned() {
        cluster.command =
                _ -> {
                    throw new IllegalStateException("a bug");
                };

        assertThatIllegalStateException().isThrownBy(() -> drain(List.of("a1")));

        assertThat(out.toString()).contains("Still cordoned: a1");
    }

    @Test
    void aNodeThatStaysUpStopsTheDrainBeforeTheNextWave() {
        cluster.command = _ -> FakeCluster.ends(0);

        assertThat(stopped(List.of("a1", "b1")))
                .contains(
                        "a1 did not go down within 1m30s after its command",
                        "--restart-wait 10m",
                        "--restart-wait 0s",
                        "Still cordoned: a1");

        assertThat(cluster.elapsed()).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(110));
        assertThat(cluster.commands).containsExactly("a1");
        assertThat(cluster.cordoned()).containsExactly("a1");
    }

    @Test
    void aLongerRestartWaitContinuesTheDrainWithoutASecondReboot() throws CommandFailed {
        cluster.command =
                node -> {
                    cluster.after(300, () -> cluster.reboot(node));
                    return FakeCluster.ends(0);
                };
        assertThat(stopped(List.of("a1", "b1"))).contains("a1 did not go down");
        restartSeconds = 600;

        drain(List.of("a1", "b1"), Flag.RESTART_WAIT);

        assertThat(cluster.commands).containsExactly("a1", "b1");
        assertThat(cluster.reboots).containsExactly("a1", "b1");
        assertThat(cluster.zonesDown).isOne();
        assertNothingIsLeft();
    }

    @Test
    void noRestartWaitContinuesADrainWhoseCommandRestartsNothing() throws CommandFailed {
        cluster.command = _ -> FakeCluster.ends(0);
        assertThat(stopped(List.of("a1", "b1"))).contains("a1 did not go down");
        restartSeconds = 0;

        drain(List.of("a1", "b1"), Flag.RESTART_WAIT);

        assertThat(cluster.commands).containsExactly("a1", "b1");
        assertNothingIsLeft();
    }

    @Test
    void aNodeThatStaysUpIsBackAfterTheUsersOwnRestartWait() throws CommandFailed {
        cluster.command = _ -> FakeCluster.ends(0);

        drain(List.of("a1"), Flag.RESTART_WAIT);

        assertThat(cluster.elapsed()).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(110));
        assertThat(out.toString())
                .contains("--restart-wait 0s")
                .contains("no restart was seen: a1");
    }

    @Test
    void aNodeThatIsReadyButSilentAfterTheRestartWaitIsNotBack() throws CommandFailed {
        cluster.command =
                node -> {
                    cluster.after(80, () -> cluster.silent.add(node));
                    cluster.after(125, () -> cluster.reboot(node));
                    return FakeCluster.ends(0);
                };

        drain(List.of("a1"));

        assertThat(cluster.reboots).containsExactly("a1");
    }

    @Test
    void withoutACommandNothingIsWaitedFor() throws CommandFailed {
        command = List.of();

        drain(List.of("a1"));

        assertThat(cluster.commands).isEmpty();
        assertThat(cluster.evictions).containsExactly("db-0");
        assertThat(cluster.elapsed()).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void theNextWaveWaitsUntilTheMembersHaveSettled() throws CommandFailed {
        cluster = new FakeCluster(pinned(ONE_EACH + ", disruption: {settle: 5m}"));

        drain(List.of("a1", "b1"));

        assertThat(out.toString()).contains("ns/db-0 settles for 5m");
        assertThat(cluster.elapsed()).isGreaterThan(Duration.ofMinutes(10));
    }

    @Test
    void aRefusedEvictionIsTriedAgainAndItsReasonIsShown() throws CommandFailed {
        cluster.guard =
                _ ->
                        cluster.elapsed().toSeconds() < 20
                                ? Optional.of("the budget is spent")
                                : Optional.empty();

        drain(List.of("a1"));

        assertThat(out.toString())
                .containsOnlyOnce("ns/db-0 may not be evicted: the budget is spent");
        assertThat(cluster.reboots).containsExactly("a1");
    }

    @Test
    void theEngineIsAskedAgainBeforeALateEviction() {
        cluster.guard =
                _ -> cluster.elapsed().toSeconds() < 20 ? Optional.of("not yet") : Optional.empty();
        cluster.after(10, () -> cluster.power("b1", false));

        assertThat(stopped(List.of("a1")))
                .contains("a1 was not drained within 10m", "HF4001", "No node is still cordoned");
        assertThat(cluster.evictions).isEmpty();
        assertThat(cluster.cordoned()).isEmpty();
    }

    @Test
    void aMemberThatStaysIsJudgedAgainBeforeALateCommand() {
        cluster.state.change(
                "db-0", pod -> pod.owner = Optional.of(new PodState.Owner("DaemonSet", "db")));
        cluster.state.pod("web", "a1", Map.of());
        cluster.guard =
                _ -> cluster.elapsed().toSeconds() < 20 ? Optional.of("not yet") : Optional.empty();
        cluster.after(10, () -> cluster.power("b1", false));

        assertThat(stopped(List.of("a1"), Flag.FORCE)).contains("HF4001");
        assertThat(cluster.commands).isEmpty();
    }

    @Test
    void podsThatNeedAFlagAreFoundBeforeAnyCordon() throws CommandFailed {
        cluster.state.pod("lone", "c2", Map.of());
        cluster.giveEmptyDir("db-1");

        assertThat(stopped(SIX))
                .contains(
                        "--force evicts them: ns/lone on c2",
                        "--delete-emptydir-data evicts them: ns/db-1 on b1");
        assertNothingIsLeft();

        drain(SIX, Flag.FORCE, Flag.DELETE_EMPTYDIR_DATA);
        assertThat(cluster.evictions).contains("lone", "db-1");
    }

    @Test
    void aFailedCommandStartsNoOtherAndLeavesOnlyItsNodeCordoned() {
        parallel = 1;
        cluster.command = _ -> FakeCluster.ends(3);

        assertThat(stopped(List.of("a1", "a2", "b1")))
                .matches(
                        "(?s)the command for (a.) failed with exit code 3\nStill cordoned: \\1\nTo go on, run the same.*");
        assertThat(cluster.commands).hasSize(1).isEqualTo(cluster.cordoned());
    }

    @Test
    void aCommandThatHangsIsStopped() {
        cluster.command = _ -> Optional.empty();

        assertThat(stopped(List.of("a1"))).contains("did not end within 10m", "Still cordoned: a1");
        assertThat(cluster.commands).containsExactly("a1", "killed a1");
    }

    @Test
    void aNodeThatNeverComesBackStopsTheDrainAndKeepsNoOtherCordoned() {
        cluster.command =
                node -> {
                    cluster.after(
                            1,
                            node.equals("a1")
                                    ? () -> cluster.power(node, false)
                                    : () -> cluster.reboot(node));
                    return FakeCluster.ends(0);
                };

        assertThat(stopped(List.of("a1", "a2", "b1")))
                .contains(
                        "a1 did not come back within 10m: it is not Ready", "Still cordoned: a1\n");
        assertThat(cluster.commands).doesNotContain("b1");
    }

    @Test
    void nodesThatCannotGoAreNamedAfterTheOthers() {
        cluster.state.change("db-0", pod -> pod.ready = false);

        assertThat(stopped(List.of("a2", "b1", "c2")))
                .contains("1 node cannot be drained now:\n  b1: HF4001");
        assertThat(cluster.reboots).containsExactlyInAnyOrder("a2", "c2");
    }

    @Test
    void aNodeThatCouldNotGoGoesOnceItsDatabaseHasRecovered() throws CommandFailed {
        cluster.state.change("db-0", pod -> pod.ready = false);
        cluster.after(40, () -> cluster.state.change("db-0", pod -> pod.ready = true));

        drain(List.of("a2", "b1"));

        assertThat(cluster.reboots).containsExactly("a2", "b1");
    }

    @Test
    void aMemberThatWasDownBeforeIsNotWaitedFor() throws CommandFailed {
        cluster =
                new FakeCluster(
                        pinned("replication: {factor: 5}")
                                .db("db-3@a2", "db-4@b2")
                                .change("db-4", pod -> pod.ready = false));

        drain(List.of("a1"));

        assertThat(cluster.elapsed()).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void aCordonOfSomebodyElseStays() throws CommandFailed {
        cluster.cordon("a2");
        cluster.after(2, () -> cluster.cordon("b2"));

        drain(List.of("a2", "b2", "c2"));

        assertThat(cluster.reboots).hasSize(3);
        assertThat(cluster.cordoned()).containsExactly("a2", "b2");
    }

    @Test
    void aMemberThatNeedsTheCordonedNodeOfSomebodyElseIsNotEvicted() {
        cluster.cordon("a1");

        assertThat(stopped(List.of("a1")))
                .contains("ns/db-0 can run on no other node", "kubectl uncordon a1");
        assertThat(cluster.evictions).isEmpty();
    }

    @Test
    void aMemberThatALaterCordonStrandsIsNamedSoon() {
        cluster.after(2, () -> cluster.cordon("a1"));

        assertThat(stopped(List.of("a1", "b1")))
                .contains(
                        "ns/db-0 has no node, and somebody else has cordoned a1",
                        "Cordoned by somebody else: a1");
        assertThat(cluster.elapsed()).isLessThan(Duration.ofMinutes(2));
        assertThat(cluster.commands).containsExactly("a1");
    }

    @Test
    void aLostLocalVolumeIsLeftToTheUserAndNewNodesAreNeverReplaced() throws CommandFailed {
        cluster.command =
                node -> {
                    cluster.after(2, () -> cluster.delete(node));
                    cluster.after(9, () -> cluster.add(node + "-new"));
                    return FakeCluster.ends(0);
                };
        assertThatThrownBy(() -> drain("pool", List.of("a1", "a2"), Flag.REPLACE))
                .hasMessageContaining("holdfast move ns/db-0");

        cluster.state.change("db-0", pod -> pod.claims = List.of());
        drain("pool", List.of("a1-new", "a2-new"), Flag.REPLACE);

        assertThat(cluster.commands).containsExactlyInAnyOrder("a1", "a2");
        assertThat(cluster.zones()).isEqualTo("abc");
        assertNothingIsLeft();
    }
}
