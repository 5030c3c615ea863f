package dev.holdfast.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PodRequeuerTest {
    private static final Set<String> DB = Set.of("db");

    private final List<String> woken = new ArrayList<>();
    private WaitingPods.Outcome outcome = WaitingPods.Outcome.WRITTEN;
    private long now = Duration.ofHours(1).toNanos();
    private final PodRequeuer requeuer =
            new PodRequeuer(
                    pod -> {
                        woken.add(pod.name());
                        return outcome;
                    },
                    () -> now,
                    () -> Instant.ofEpochSecond(0, now));

    private static ClusterView waiting(String enforcement, String dataLocality, String... current) {
        ClusterView empty = Scene.empty(enforcement, dataLocality);
        return Scene.withCopies(Scene.withMember(empty, "db-0", Optional.empty()), "db-0", current);
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    @Test
    void copyThatBecomesCurrentWakesTheMemberThatWaitsForIt() {
        ClusterView before = waiting("Enforce", "Required", "n-a");
        ClusterView after = Scene.withCopies(before, "db-0", "n-a", "n-b");

        requeuer.note(before, after, DB);

        assertThat(requeuer.wake(after)).isEqualTo(1);
        assertThat(woken).containsExactly("db-0");
    }

    @Test
    void nobodyIsWokenWhereNoNodeIsGained() {
        ClusterView before = waiting("Enforce", "Required", "n-a", "n-b");

        requeuer.note(before, Scene.withCopies(before, "db-0", "n-a"), DB);
        requeuer.note(before, before, DB);
        ClusterView warned = waiting("Warn", "Required", "n-a");
        requeuer.note(warned, Scene.withCopies(warned, "db-0", "n-a", "n-b"), DB);

        assertThat(requeuer.wake(before)).isZero();
    }

    private static ClusterView refused(ClusterView view) {
        return view.apply(new Change.PodPut(Scene.refused("db-0")));
    }

    @Test
    void whatKubeSchedulerWatchesItselfWakesThoseThatStillWaitALittleLater() {
        ClusterView before =
                refused(waiting("Enforce", "Required", "n-a").apply(new Change.NodeGone("n-a")));
        ClusterView after = before.apply(Scene.node("n-a", "a"));

        requeuer.note(before, after, DB);
        requeuer.noteWatched(before, DB);

        assertThat(requeuer.wake(after)).isZero();
        pass(PodRequeuer.LATER);
        assertThat(requeuer.wake(after)).isEqualTo(1);
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(after)).isZero();
    }

    @Test
    void memberThatGoesWakesTheOneThatItStoodInTheWayOf() {
        ClusterView before = refused(waiting("Enforce", "Off", "n-a", "n-b", "n-c"));
        for (String zone : List.of("a", "b")) {
            before =
                    before.apply(
                            new Change.PodPut(
                                    Scene.member("db-of-" + zone, Optional.of("n-" + zone))));
        }
        ClusterView after = before.apply(new Change.PodGone("db", "db-of-a"));

        requeuer.noteWatched(before, DB);
        pass(PodRequeuer.LATER);

        assertThat(requeuer.wake(before)).isZero();
        requeuer.noteWatched(before, DB);
        pass(PodRequeuer.LATER);
        assertThat(requeuer.wake(after)).isEqualTo(1);
    }

    @Test
    void memberThatWasRefusedForWhatCameAndWentWithinOneLookIsWoken() {
        ClusterView before = waiting("Enforce", "Off", "n-a", "n-b", "n-c");
        requeuer.noteWatched(before, DB);
        // Another member came, db-0 was refused beside it, and it went again.
        ClusterView after = refused(before);
        requeuer.noteWatched(before, DB);
        pass(PodRequeuer.LATER);

        assertThat(requeuer.wake(after)).isEqualTo(1);
        requeuer.noteWatched(after, DB);
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(after)).isZero();
    }

    @Test
    void thoseThatWereNotRefusedOrAreBoundByThenAreLeftAlone() {
        ClusterView before =
                waiting("Enforce", "Required", "n-a").apply(new Change.NodeGone("n-a"));
        ClusterView after = before.apply(Scene.node("n-a", "a"));
        requeuer.noteWatched(before, DB);
        pass(PodRequeuer.LATER);

        assertThat(requeuer.wake(after)).isZero();
        requeuer.noteWatched(refused(before), DB);
        pass(PodRequeuer.LATER);
        assertThat(
                        requeuer.wake(
                                after.apply(
                                        new Change.PodPut(
                                                Scene.member("db-0", Optional.of("n-a"))))))
                .isZero();
    }

    @Test
    void changesOfOneNamespaceAreOneLookAgainstTheViewBeforeTheFirst() {
        ClusterView before =
                refused(waiting("Enforce", "Required", "n-a").apply(new Change.NodeGone("n-a")));
        ClusterView after = before.apply(Scene.node("n-a", "a"));
        requeuer.noteWatched(before, DB);
        pass(PodRequeuer.LATER.dividedBy(2));
        requeuer.noteWatched(after, DB);
        pass(PodRequeuer.LATER.dividedBy(2));

        assertThat(requeuer.wake(after)).isEqualTo(1);
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(after)).isZero();
    }

    @Test
    void policyThatDemandsLessWakesTheMembersThatItHeldUp() {
        ClusterView before = waiting("Enforce", "Required");
        ClusterView after = before.apply(Scene.policy("Warn", "Required"));

        requeuer.note(before, after, DB);

        assertThat(requeuer.wake(after)).isEqualTo(1);
    }

    @Test
    void memberThatIsBoundMeanwhileIsLeftAlone() {
        ClusterView before = waiting("Enforce", "Required", "n-a");
        ClusterView after = Scene.withCopies(before, "db-0", "n-a", "n-b");
        requeuer.note(before, after, DB);

        ClusterView bound =
                after.apply(new Change.PodPut(Scene.member("db-0", Optional.of("n-b"))));

        assertThat(requeuer.wake(bound)).isZero();
        assertThat(requeuer.wake(after)).isZero();
    }

    @Test
    void manyGainsWithinTheGapAreOneKickNowAndOneAfterIt() {
        ClusterView none = waiting("Enforce", "Required");
        ClusterView one = Scene.withCopies(none, "db-0", "n-a");
        ClusterView two = Scene.withCopies(one, "db-0", "n-a", "n-b");
        ClusterView three = Scene.withCopies(two, "db-0", "n-a", "n-b", "n-c");

        requeuer.note(none, one, DB);
        assertThat(requeuer.wake(one)).isEqualTo(1);
        requeuer.note(one, two, DB);
        requeuer.note(two, three, DB);
        assertThat(requeuer.wake(three)).isZero();
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(three)).isEqualTo(1);
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(three)).isZero();
    }

    @Test
    void kickThatFailedIsTriedAgainAfterTheGap() {
        ClusterView before = waiting("Enforce", "Required");
        ClusterView after = Scene.withCopies(before, "db-0", "n-a");
        requeuer.note(before, after, DB);

        outcome = WaitingPods.Outcome.FAILED;
        assertThat(requeuer.wake(after)).isZero();
        assertThat(requeuer.wake(after)).isZero();
        assertThat(woken).hasSize(1);
        outcome = WaitingPods.Outcome.WRITTEN;
        pass(PodRequeuer.GAP);
        assertThat(requeuer.wake(after)).isEqualTo(1);
    }

    @Test
    void newLeaderKicksForWhatChangedWhileNobodyLedButNotForWhatIsLongAgo() {
        ClusterView before = waiting("Enforce", "Required");
        ClusterView after = Scene.withCopies(before, "db-0", "n-a");

        requeuer.note(before, after, DB);
        pass(PodRequeuer.MEMORY.dividedBy(2));
        requeuer.forget(after);
        assertThat(requeuer.wake(after)).isEqualTo(1);

        requeuer.note(before, after, DB);
        pass(PodRequeuer.MEMORY);
        requeuer.forget(after);
        assertThat(requeuer.wake(after)).isZero();
    }

    @Test
    void storageThatServesAgainWakesThoseItHeldUp() {
        ClusterView up = waiting("Enforce", "Required", "n-a");
        ClusterView down = up.apply(new Change.NodePut(storageDown(up)));

        requeuer.note(down, up, DB);

        assertThat(requeuer.wake(up)).isEqualTo(1);
    }

    private static NodeState storageDown(ClusterView view) {
        var node = requireNonNull(view.node(view.nodeId("n-a")));
        return node.withStorageDown(List.of("longhorn"));
    }

    private ClusterView newMemberRefused() {
        long created = Duration.ofNanos(now).toSeconds();
        return waiting("Enforce", "Off", "n-a", "n-b", "n-c")
                .apply(new Change.PodPut(Scene.refused("db-0").with(pod -> pod.created = created)))
                .apply(new Change.PodPut(Scene.member("db-1", Optional.of("n-a"))));
    }

    @Test
    void memberThatHasWaitedForAsLongAsItsPolicySaysIsWokenOnce() {
        ClusterView view = newMemberRefused();
        requeuer.noteWatched(view, DB);
        assertThat(requeuer.wake(view)).isZero();
        pass(Duration.ofMinutes(9));
        assertThat(requeuer.wake(view)).isZero();
        pass(Duration.ofMinutes(2));
        assertThat(requeuer.wake(view)).isEqualTo(1);
        pass(Duration.ofMinutes(30));
        assertThat(requeuer.wake(view)).isZero();
    }

    @Test
    void newLeaderWakesAMemberThatHadWaitedLongEnoughWhileNobodyLed() {
        ClusterView view = newMemberRefused();
        requeuer.noteWatched(view, DB);
        requeuer.forget(view);
        pass(Duration.ofMinutes(11));
        requeuer.forget(view);

        assertThat(requeuer.wake(view)).isEqualTo(1);
    }

    @Test
    void oneRoundWakesOnlySoManyAndTheNextGoesOn() {
        String alone =
                "replication: {by: Labels, labels: [set], factor: 1}\n"
                        + "    dataLocality: {mode: Required}";
        ClusterView before = Scene.empty("Warn", "Off").apply(Scene.policyOf("Enforce", alone));
        for (int i = 0; i < PodRequeuer.ROUND + 10; i++) {
            before =
                    Scene.withCopies(
                            Scene.withMember(before, "db-" + i, Optional.empty()), "db-" + i);
        }
        ClusterView after = before;
        for (int i = 0; i < PodRequeuer.ROUND + 10; i++) {
            after = Scene.withCopies(after, "db-" + i, "n-a");
        }
        requeuer.note(before, after, DB);

        assertThat(requeuer.wake(after)).isEqualTo(PodRequeuer.ROUND);
        assertThat(requeuer.wake(after)).isEqualTo(10);
        assertThat(woken).doesNotHaveDuplicates();
    }
}
