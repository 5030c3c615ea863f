package dev.holdfast.operations.move;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.operations.drain.EvictionGate;
import dev.holdfast.operations.move.MemberApi.Notes;
import dev.holdfast.policy.Amount;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.CopyNeeds;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.VolumeState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps of move, park and unpark, with failures between them. */
final class MemberMoveTest implements MoveEnvironment, EvictionGate.Signs {
    private static final List<String> OLD = List.of("old-data-db-0", "old-log-db-0");

    private SimulatedMember member = new SimulatedMember(true);
    private final List<String> said = new ArrayList<>();
    private Runnable whileAsked = () -> {};
    private Runnable afterTick = () -> {};
    private boolean agrees = true;
    private long nanos;
    private final EvictionGate gate = new EvictionGate(this);

    /** When the Leases of all nodes were last renewed. */
    private Supplier<Instant> renewed = this::now;

    @Override
    public EvictionGate gate() {
        return gate;
    }

    @Override
    public Instant now() {
        return NOW.plusNanos(nanos);
    }

    @Override
    public Map<String, Instant> renewals(List<String> nodes) {
        return nodes.stream().collect(Collectors.toMap(node -> node, _ -> renewed.get()));
    }

    @Override
    public Optional<ClusterView> watched() {
        return Optional.empty();
    }

    @Override
    public Questions read() {
        return new Questions(
                new Situation(
                        member.cluster.view(),
                        List.of(),
                        PresetResources.NONE,
                        NOW,
                        true,
                        List.of()));
    }

    @Override
    public void review(Questions cluster, MoveDecision.Go go) {
        assertThat(go.claims()).allMatch(claim -> OLD.contains(claim.uid()));
    }

    @Override
    public void confirm(MoveDecision.Go go) throws CommandFailed {
        whileAsked.run();
        if (!agrees) {
            throw new CommandFailed(ExitCode.NO, "no");
        }
    }

    private MemberSteps steps() {
        MoveDeadline waiting =
                new MoveDeadline(
                        Duration.ofMinutes(5),
                        () -> nanos,
                        time -> {
                            nanos += time.toNanos();
                            member.tick();
                            afterTick.run();
                        });
        return new MemberSteps(member, waiting, said::add);
    }

    private String move() throws CommandFailed, Unanswerable {
        return new MemberMove(steps(), this, TrustedDatabases.only(List.of())).run();
    }

    private void assertUntouched() {
        assertThat(member.deleted).isEmpty();
        assertThat(member.notes).isEqualTo(Notes.NONE);
    }

    @Test
    void aCrashOfTheEmptiedMemberIsReportedOnceAndAgainAtTheTimeout() {
        member.crashWhenEmpty =
                Optional.of(new ContainerCrash("etcd", "CrashLoopBackOff", 2, "Error"));
        String crash =
                "Container etcd of db-0 has crashed with exit code 2 (Error), and its state is now CrashLoopBackOff. To see why: kubectl logs db-0 -n db -c etcd --previous";

        assertThatThrownBy(this::move).hasMessageContainingAll("db/db-0 is not Ready yet", crash);

        assertThat(said).endsWith("Waiting until db-0 is Ready.", crash);
    }

    @Test
    void theMoveEndsWellIfSomebodyRepairsTheCrashedMember() throws CommandFailed, Unanswerable {
        member.crashWhenEmpty = Optional.of(new ContainerCrash("etcd", "Terminated", 1, ""));
        afterTick =
                () -> {
                    if (said.getLast().contains("has crashed")) {
                        member.crashWhenEmpty = Optional.empty();
                    }
                };

        assertThat(move()).isEqualTo("c1");
        assertThat(member.crashWhenEmpty).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true,1", "true,2", "true,3", "true,4", "false,1", "false,2", "false,3", "false,4",
        "false,5"
    })
    void afterACrashAtAnyWriteTheSameCommandGoesOnAndDeletesNoNewClaim(boolean parallel, int writes)
            throws CommandFailed, Unanswerable {
        for (int ticks = 0; ticks < 4; ticks++) {
            member = new SimulatedMember(parallel);
            if (!parallel) {
                member.cluster.change(NodeState::cordoned, "a1", "a2");
            }
            member.writesUntilCrash = writes;
            assertThatThrownBy(this::move).isInstanceOf(SimulatedMember.Crash.class);
            for (int tick = 0; tick < ticks; tick++) {
                member.tick();
            }

            assertThat(move()).isEqualTo("c1");

            assertThat(member.deleted).isEqualTo(OLD);
            assertThat(member.notes).isEqualTo(Notes.NONE);
        }
    }

    @Test
    void silentNodesOfOtherMembersStopAMoveAndAParking() {
        renewed = () -> NOW.minusSeconds(25);

        assertThatThrownBy(this::move).hasMessageContaining("no Lease was renewed");
        assertThatThrownBy(() -> new MemberParking(steps()).park(this, false))
                .hasMessageContaining("no Lease was renewed");
        assertUntouched();
    }

    @Test
    void nodesThatFallSilentAfterTheParkingKeepTheClaims() {
        member.whenStopped =
                () -> {
                    Instant last = now();
                    renewed = () -> last;
                    nanos += Duration.ofSeconds(25).toNanos();
                };

        assertThatThrownBy(this::move)
                .hasMessageContaining("no Lease was renewed")
                .hasMessageContaining("Nothing was deleted");
        assertUntouched();
    }

    @Test
    void kubeletsWithASlowClockDoNotStopAMove() throws CommandFailed, Unanswerable {
        renewed =
                () ->
                        now().minusSeconds(60 + now().getEpochSecond() % 10)
                                .truncatedTo(ChronoUnit.SECONDS);

        assertThat(move()).isEqualTo("c1");
    }

    @Test
    void aSecondMoveIsRefused() throws CommandFailed, Unanswerable {
        move();

        assertThatThrownBy(this::move).hasMessageContaining("no other place is better");
        assertThat(member.deleted).isEqualTo(OLD);
    }

    @Test
    void aDryRunOrANoChangesNothing() throws CommandFailed, Unanswerable {
        new MemberMove(steps(), this, TrustedDatabases.only(List.of())).rehearse();
        new MemberParking(steps()).park(this, true);
        agrees = false;
        assertThatThrownBy(this::move).hasMessage("no");

        assertUntouched();
    }

    @Test
    void aMemberThatGoesDownWhileTheUserIsAskedStopsTheMove() {
        whileAsked = () -> member.cluster.change("db-2", pod -> pod.ready = false);

        assertThatThrownBy(this::move).hasMessageContaining("cannot be moved now");
        assertUntouched();
    }

    @Test
    void aMemberThatGoesDownAfterTheParkingLetsTheOtherStartWithItsData() {
        member.whenStopped = () -> member.cluster.change("db-2", pod -> pod.ready = false);

        assertThatThrownBy(this::move).hasMessageContaining("Nothing was deleted");
        assertUntouched();
    }

    @Test
    void aBetterNodeThatClosesAfterTheParkingDeletesNothing() {
        member.whenStopped = () -> member.cluster.change(NodeState::cordoned, "c1");

        assertThatThrownBy(this::move).hasMessageContaining("no better node has free capacity");
        assertUntouched();
    }

    @Test
    void aMemberThatNobodyStopsIsNotLeftToBeParkedLater() {
        member.hasLeader = false;

        assertThatThrownBy(this::move).hasMessageContaining("did not stop");
        assertThatThrownBy(() -> new MemberParking(steps()).park(this, false))
                .hasMessageContaining("It is not parked");
        assertUntouched();
    }

    @Test
    void aMoveThatIsRefusedAfterACrashLetsTheMemberStart() {
        member.writesUntilCrash = 1;
        assertThatThrownBy(this::move).isInstanceOf(SimulatedMember.Crash.class);
        member.tick();
        member.cluster.change("db-2", pod -> pod.ready = false);

        assertThatThrownBy(this::move).hasMessageContaining("it is not parked");
        assertUntouched();
    }

    @Test
    void aMemberThatAPersonParkedStaysParkedIfItsMoveFails() throws CommandFailed, Unanswerable {
        new MemberParking(steps()).park(this, false);
        member.writesUntilCrash = 1;
        assertThatThrownBy(this::move).isInstanceOf(SimulatedMember.Crash.class);
        member.cluster.change("db-2", pod -> pod.ready = false);

        assertThatThrownBy(this::move).hasMessageContaining("Nothing was deleted.");
        assertThat(member.notes.parked()).isTrue();
        assertThat(member.deleted).isEmpty();
    }

    @Test
    void unparkStartsAMemberAlsoWithoutHoldfast() throws CommandFailed, Unanswerable {
        new MemberParking(steps()).park(this, false);
        new MemberParking(steps()).park(this, false);
        assertThat(member.pod().orElseThrow().gated()).isTrue();
        member.hasLeader = false;

        new MemberParking(steps()).unpark(false);

        assertThat(member.pod().orElseThrow().node()).isEqualTo(Optional.of("a1"));
        assertUntouched();
    }

    @Test
    void aMoveEndsOnlyWhenTheCopyHasFollowed() throws CommandFailed, Unanswerable {
        afterTick =
                () ->
                        followTo(
                                "c1",
                                nanos < Duration.ofMinutes(2).toNanos()
                                        ? Copy.State.Rebuilding
                                        : Copy.State.Current);

        assertThat(move()).isEqualTo("c1");
        assertThat(Duration.ofNanos(nanos)).isBetween(Duration.ofMinutes(2), Duration.ofMinutes(3));
    }

    @Test
    void aCopyThatTakesTooLongIsNamedWithTheCommandThatShowsIt() {
        afterTick = () -> followTo("c1", Copy.State.Rebuilding);

        assertThatThrownBy(this::move)
                .hasMessageContaining("runs on c1, and its storage system is still copying")
                .hasMessageEndingWith("holdfast locality -n db");
    }

    private void followTo(String node, Copy.State state) {
        if (member.cluster.pod("db-0").node().equals(Optional.of(node))) {
            var traits =
                    new Copies.Traits(
                            false,
                            "",
                            false,
                            false,
                            CopyNeeds.following("storage", 1),
                            Optional.empty(),
                            Map.of());
            List<Copy> copies = List.of(new Copy("a1", Copy.State.Current), new Copy(node, state));
            Copies listed = new Copies.Listed(copies, 1, Amount.Word.One, "storage", traits);
            member.cluster
                    .put(
                            new Change.VolumePut(
                                    new VolumeState(
                                            "new",
                                            NodeAffinity.ANYWHERE,
                                            listed,
                                            SmallCluster.DRIVER)))
                    .claim("data-db-0", Map.of(), Optional.of("new"));
        }
    }
}
