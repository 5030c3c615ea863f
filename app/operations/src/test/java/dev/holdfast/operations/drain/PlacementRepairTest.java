package dev.holdfast.operations.drain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.VolumeState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members without a volume end in the zones that they had. */
final class PlacementRepairTest extends Drains {
    private static final List<String> ZONE_A = List.of("a1", "a2");

    private static FakeCluster sixMembers(String enforcement) {
        return new FakeCluster(
                new SmallCluster()
                        .nodes(SIX.toArray(String[]::new))
                        .policy(
                                "p",
                                "{enforcement: %s, maxWait: 5s, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 6}, survive: [{lose: {node: 1}}]}]}"
                                        .formatted(enforcement))
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2", "db-4@c1", "db-5@c2"));
    }

    @Test
    void underEnforceMembersWaitForTheirZoneBeyondMaxWait() throws CommandFailed {
        cluster = sixMembers("Enforce");

        drain(ZONE_A);

        assertThat(cluster.zones()).isEqualTo("aabbcc");
        assertThat(cluster.evictions).containsExactlyInAnyOrder("db-0", "db-1");
        assertNothingIsLeft();
    }

    @Test
    void withoutEnforceTheyAreMovedBackOneAtATime() throws CommandFailed {
        cluster = sixMembers("Warn");

        drain(ZONE_A);

        assertThat(cluster.zones()).isEqualTo("aabbcc");
        assertThat(cluster.evictions).hasSize(4);
        assertNothingIsLeft();
    }

    @Test
    void noMemberIsMovedBackWhileItsDatabaseNeedsASilentNode() {
        cluster = sixMembers("Warn");
        var reboot = cluster.command;
        cluster.command =
                node -> {
                    cluster.after(1, () -> cluster.silent.addAll(List.of("b1", "b2", "c1", "c2")));
                    return reboot.apply(node);
                };

        assertThat(stopped(ZONE_A)).contains("placed worse than before", "no Lease was renewed");
        assertThat(cluster.evictions).containsExactlyInAnyOrder("db-0", "db-1");
    }

    @Test
    void theRecordOfThePlacementSurvivesAStop() throws CommandFailed {
        cluster = sixMembers("Warn");
        var reboot = cluster.command;
        cluster.command = _ -> FakeCluster.ends(1);
        stopped(ZONE_A);
        cluster.pause(Duration.ofSeconds(1));
        cluster.pause(Duration.ofSeconds(10));
        assertThat(cluster.zones()).doesNotContain("a");
        cluster.command = reboot;

        drain(ZONE_A);

        assertThat(cluster.zones()).isEqualTo("aabbcc");
    }

    @Test
    void aSchedulerThatInsistsEndsTheDrainWithTheCommand() throws CommandFailed {
        cluster = sixMembers("Warn");
        cluster.stubborn = true;

        assertThat(stopped(ZONE_A))
                .contains(
                        "ns/p is placed worse than before",
                        "were spread as a=2 b=2 c=2",
                        "holdfast move ns/db-1");

        drain(ZONE_A, Flag.ALLOW_WORSE_PLACEMENT);
        assertThat(cluster.reboots).hasSize(2);
        assertNothingIsLeft();
    }

    @Test
    void aMemberIsNotMovedBackIfThatDeletesItsData() {
        cluster = sixMembers("Warn");
        List.of("db-0", "db-1").forEach(pod -> cluster.state.unbound(pod, "any").ephemeral(pod));
        cluster.after(
                8,
                () -> {
                    cluster.state.zonal("db-0", "b").zonal("db-1", "c");
                });

        assertThat(stopped(ZONE_A)).contains("The drain cannot fix that", "holdfast move ns/db-1");
        assertThat(cluster.evictions).hasSize(2);
    }

    @Test
    void aMemberThatItsOnlyCopyPinsIsNotEvictedAgain() {
        cluster =
                new FakeCluster(
                        new SmallCluster()
                                .nodes(SIX.toArray(String[]::new))
                                .enforce(
                                        "replication: {factor: 3}, survive: [{lose: {node: 1}}], dataLocality: {mode: Required}")
                                .db("db-0@a1", "db-1@b1", "db-2@c1")
                                .replicated("db-0", Amount.Word.One, "a1")
                                .replicated("db-1", Amount.Word.One, "b1")
                                .replicated("db-2", Amount.Word.One, "c1"));
        cluster.command =
                _ -> {
                    VolumeState volume = requireNonNull(cluster.view().volume("pv-data-db-0"));
                    cluster.state.put(
                            new Change.VolumePut(
                                    volume.withCopies(
                                            ((Listed) volume.copies())
                                                    .with(
                                                            List.of(
                                                                    new Copy(
                                                                            "b2",
                                                                            Copy.State
                                                                                    .Current))))));
                    return FakeCluster.ends(0);
                };
        restartSeconds = 0;

        assertThat(stopped(List.of("a1")))
                .contains("have the storage system move a copy of the volumes of ns/db-0")
                .doesNotContain("holdfast move", "Enforce");
        assertThat(cluster.evictions).containsExactly("db-0");
    }

    @Test
    void noMoveIsAdvisedWhereOnlyAnotherCopyHelps() {
        cluster =
                new FakeCluster(
                        new SmallCluster()
                                .nodes("a1", "a2", "b1")
                                .policy(
                                        "p",
                                        "{selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 1}, survive: [{lose: {zone: 1}, after: Failover}]}]}")
                                .db("db-0@b1")
                                .replicated("db-0", Amount.Word.One, "a1", "b1"));
        cluster.command =
                _ -> {
                    cluster.state.replicated("db-0", Amount.Word.One, "a1", "a2");
                    return FakeCluster.ends(0);
                };
        restartSeconds = 0;

        assertThat(stopped(List.of("b1")))
                .contains("have the storage system move a copy of the volumes of ns/db-0")
                .doesNotContain("holdfast move");
    }
}
