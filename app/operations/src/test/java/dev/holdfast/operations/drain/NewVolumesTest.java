package dev.holdfast.operations.drain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * {@code drain --replace} of three members on local disks, each of which gets a new claim in its
 * turn.
 */
final class NewVolumesTest extends Drains {
    private static final List<String> NODES = List.of("a1", "b1", "c1");

    NewVolumesTest() {
        restartSeconds = 0;
        cluster.command =
                node -> {
                    cluster.after(5, () -> giveNewClaim("db-" + NODES.indexOf(node)));
                    return FakeCluster.ends(0);
                };
    }

    private void giveNewClaim(String member) {
        ClaimState old = requireNonNull(cluster.view().claim("ns", "data-" + member));
        cluster.state.put(new Change.ClaimPut(old.createdAt(cluster.now().getEpochSecond())));
    }

    @Test
    void theDrainSaysAtItsStartWhereItWillStopAndGoesOnOnceTheUserHasChecked()
            throws CommandFailed {
        assertThat(stopped(NODES, Flag.REPLACE, Flag.TRUST_NEW_VOLUMES))
                .contains("ns/db-2 may have the last full copy", "--trust-new-volumes", "--ask");

        assertThat(cluster.commands).containsExactly("a1", "b1");
        assertThat(out.toString().lines().takeWhile(line -> !line.contains("Cordoned")))
                .anyMatch(line -> line.contains("will stop before c1") && line.contains("--ask"));

        stopped(NODES, Flag.REPLACE);
        drain(NODES, Flag.REPLACE, Flag.TRUST_NEW_VOLUMES);

        assertThat(cluster.commands).isEqualTo(NODES);
    }

    @Test
    void aDiskThatIsWipedUnderItsOldClaimIsNewForADay() throws CommandFailed {
        cluster.command = _ -> FakeCluster.ends(0);

        assertThat(stopped(NODES, Flag.REPLACE)).contains("ns/db-2 may have the last full copy");
        assertThat(cluster.commands).containsExactly("a1", "b1");

        drain(NODES, Flag.REPLACE, Flag.TRUST_NEW_VOLUMES);
        assertThat(cluster.commands).isEqualTo(NODES);

        cluster.pause(Duration.ofDays(1));
        drain(List.of("a2"));
        assertThat(cluster.wiped).contains(List.of());
    }

    @Test
    void theDryRunWarnsOfTheStopOnlyIfNoOldVolumeStays() throws CommandFailed {
        dryRun(NODES.subList(0, 2), Flag.REPLACE);
        assertThat(out.toString()).doesNotContain("will stop");

        dryRun(NODES, Flag.REPLACE);
        assertThat(out.toString()).contains("will stop before c1");
    }
}
