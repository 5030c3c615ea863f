package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A drain after one that did not end. */
final class ResumeTest extends Drains {
    private static final List<String> THREE = List.of("a1", "b1", "c1");

    @Test
    void afterACrashAtAnyWriteEveryNodeIsRebootedOnce() throws CommandFailed {
        int crashes = 0;
        for (int writes = 0; ; writes++) {
            cluster = new FakeCluster(pinned(ONE_EACH));
            cluster.writes = writes;
            if (catchThrowable(() -> drain(THREE)) == null) {
                break;
            }

            crashes++;
            cluster.writes = Integer.MAX_VALUE;

            drain(THREE);

            assertThat(cluster.reboots)
                    .as("crash at write %d", writes)
                    .containsExactlyInAnyOrderElementsOf(THREE);
            assertThat(cluster.zonesDown).isOne();
            assertNothingIsLeft();
        }
        assertThat(crashes).isGreaterThan(20);
    }

    private void failAt(String failing) {
        var reboot = cluster.command;
        cluster.command = node -> node.equals(failing) ? FakeCluster.ends(1) : reboot.apply(node);
        stopped(THREE);
        cluster.command = reboot;
        assertThat(cluster.reboots).containsExactly("a1");
        cluster.reboots.clear();
    }

    @Test
    void aFailedCommandIsRunAgainAndTheNextDrainIsAWholeOne() throws CommandFailed {
        failAt("b1");

        drain(THREE);
        assertThat(cluster.reboots).containsExactly("b1", "c1");

        drain(THREE);
        assertThat(cluster.reboots).hasSize(5);
    }

    @Test
    void anotherSelectionSkipsWhatTheSameCommandHasDone() throws CommandFailed {
        failAt("b1");

        drain(SIX);

        assertThat(cluster.reboots).hasSize(5).doesNotContain("a1");
        assertNothingIsLeft();
    }

    @Test
    void aDrainOfOtherNodesNamesTheCordonAndKeepsTheRecord() throws CommandFailed {
        failAt("b1");

        drain(List.of("c2"));

        assertThat(out.toString())
                .contains("Still cordoned by an unfinished drain, and not chosen now: b1");
        assertThat(cluster.cordoned()).containsExactly("b1");
        assertThat(cluster.entries)
                .singleElement()
                .extracting(DrainJournal.Entry::wave)
                .isEqualTo(List.of("b1"));
    }

    @Test
    void anAbandonedDrainSkipsNothingAndItsCordonIsTakenOver() throws CommandFailed {
        failAt("b1");
        cluster.pause(Duration.ofDays(30));

        drain(THREE);

        assertThat(cluster.reboots).containsExactly("b1", "a1", "c1");
        assertNothingIsLeft();
    }

    @Test
    void anotherCommandSkipsNothing() throws CommandFailed {
        failAt("b1");
        command = List.of("upgrade");

        drain(THREE);

        assertThat(cluster.reboots).containsExactly("b1", "a1", "c1");
        assertThat(out.toString()).contains("--resume skips it: a1");
    }

    @Test
    void resumeSkipsWhatAnotherCommandHasDone() throws CommandFailed {
        failAt("b1");
        command = List.of("upgrade");

        drain(THREE, Flag.RESUME);

        assertThat(cluster.reboots).containsExactly("b1", "c1");
    }

    @Test
    void startOverTakesFinishedNodesAgain() throws CommandFailed {
        failAt("b1");

        drain(THREE, Flag.START_OVER);

        assertThat(cluster.reboots).containsExactly("b1", "a1", "c1");
    }

    @Test
    void aDrainWithoutACommandGivesACordonedNodeBack() throws CommandFailed {
        failAt("b1");
        command = List.of();

        drain(List.of("b1"));

        assertThat(cluster.cordoned()).isEmpty();
        assertThat(cluster.zones()).isEqualTo("abc");
    }

    @Test
    void theNodesOfAnAbandonedDrainAreNotSkippedWhenALaterOneGoesOn() throws CommandFailed {
        failAt("b1");
        cluster.pause(Duration.ofDays(30));
        var reboot = cluster.command;
        cluster.command = _ -> FakeCluster.ends(1);
        stopped(THREE);
        cluster.command = reboot;

        drain(THREE);

        assertThat(cluster.reboots).containsExactly("b1", "a1", "c1");
    }

    @Test
    void aDrainThatStartedOverGoesOnWithoutTheOldMarks() throws CommandFailed {
        failAt("b1");
        var reboot = cluster.command;
        cluster.command = _ -> FakeCluster.ends(1);
        assertThat(stopped(THREE, Flag.START_OVER)).contains("again, without --start-over");
        cluster.command = reboot;

        drain(THREE);

        assertThat(cluster.reboots).containsExactly("b1", "a1", "c1");
    }

    @Test
    void aNodeThatItsCommandTookOutOfTheSelectionIsFinished() throws CommandFailed {
        var reboot = cluster.command;
        cluster.command = _ -> FakeCluster.ends(1);
        assertThat(catchThrowable(() -> drain("version=old", THREE)))
                .hasMessageContaining("Still cordoned: a1");
        cluster.command = reboot;

        drain("version=old", List.of("b1", "c1"));

        assertThat(cluster.reboots).isEqualTo(THREE);
        assertNothingIsLeft();
    }

    @Test
    void nodesThatFailedInTurnAndWereUncordonedAreNoWave() throws CommandFailed {
        var reboot = cluster.command;
        cluster.command = _ -> FakeCluster.ends(1);
        for (String node : List.of("a1", "b1")) {
            stopped(List.of(node));
            cluster.uncordon(node);
            cluster.pause(Duration.ofSeconds(1));
            cluster.pause(Duration.ofMinutes(1));
        }
        cluster.command = reboot;

        drain(THREE);

        assertThat(cluster.reboots).containsExactlyInAnyOrderElementsOf(THREE);
        assertThat(cluster.zonesDown).isOne();
        assertNothingIsLeft();
    }

    @Test
    void noOtherNodeGoesWhileTheRebootOfACrashedDrainIsDue() {
        cluster.state.change(
                "db-0", pod -> pod.owner = Optional.of(new PodState.Owner("DaemonSet", "db")));
        cluster.command =
                node -> {
                    cluster.after(
                            2,
                            () -> {
                                throw new FakeCluster.Crash();
                            });
                    cluster.after(40, () -> cluster.power(node, false));
                    return FakeCluster.ends(0);
                };
        assertThat(catchThrowable(() -> drain(List.of("a1"))))
                .isInstanceOf(FakeCluster.Crash.class);

        assertThat(stopped(List.of("b1"))).contains("b1: HF4001");
        assertThat(cluster.evictions).isEmpty();
    }

    @Test
    void aDrainThatHasLostTheLeaseUncordonsNothing() {
        cluster.after(8, () -> cluster.takenOver = true);

        assertThat(stopped(List.of("a1"))).contains("taken over", "Still cordoned: a1");
    }
}
