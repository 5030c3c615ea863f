package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.move.Story.Eviction;
import dev.holdfast.move.Move;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.PodCreator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovesBackTest {
    private static final String ON = "enforcement: Enforce, moveBack: {}";
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final String SIX = "replication: {factor: 6}, survive: [{lose: {zone: 1}}]";
    private static final long HOUR = 3_600;

    private final Story story = new Story("a1", "a2", "b1", "b2", "c1", "c2");

    private void crowded(String spec) {
        story.policy(spec, THREE);
        story.members(List.of("b1", "b2", "c1"));
    }

    private void needsTwoMoves(String spec) {
        story.policy(spec, SIX);
        story.members(List.of("b1", "b2", "b1", "c1", "c2", "c1"));
    }

    private String reason() {
        return story.note().reason();
    }

    private double counted(String result) {
        return story.registry.get("holdfast.moves").tag("result", result).counter().count();
    }

    @Test
    void aMemberReturnsOnceItsZoneHasBeenStable() {
        story.policy(ON, THREE);
        story.members(List.of("a1", "b1", "c1"));
        story.run(600);
        story.lose("a");
        story.run(600);
        assertThat(reason()).isEqualTo("NoGain");

        story.heal("a");
        story.run(295);
        assertThat(story.evictions).isEmpty();
        assertThat(story.note().message())
                .isEqualTo(
                        "db-1 moves to a1, a2 when those nodes have been stable for 5m; the move waits until 2026-01-02T03:25:00Z");

        story.run(60);
        assertThat(story.holds()).isTrue();
        assertThat(reason()).isEqualTo("NothingToMove");
        assertThat(story.events)
                .containsExactly("Evicted db-1 from b1. On a1, a2 it makes the database safer");
        assertThat(List.of(counted("evicted"), counted("gained"), counted("missed")))
                .containsExactly(1.0, 1.0, 0.0);
    }

    @Test
    void nothingMovesWhileTheOperatorOfThePodsIsDownOrPaused() {
        crowded(ON);
        for (PodState pod : story.pods()) {
            story.put(
                    new Change.PodPut(
                            pod.with(its ->
                                    its.owner = Optional.of(new PodState.Owner("Cluster", "db")))));
        }
        Map<String, String> labels = Map.of("app", "operator");
        PodState operator =
                PodState.pending("operators", "operator").with(its -> its.labels = labels);
        createPodsBy(new PodCreator(labels, /* paused= */ true));
        story.run(HOUR);
        assertThat(reason()).isEqualTo("NoController");

        story.operator = List.of(operator);
        createPodsBy(new PodCreator(labels, /* paused= */ false));
        story.run(HOUR);
        assertThat(story.note().message())
                .contains("its operator recreates it, and that has no Ready pod");
        assertThat(story.evictions).isEmpty();

        story.operator = List.of(operator.runningOn("c1"));
        story.run(HOUR);
        assertThat(story.evictions).hasSize(1);
    }

    private void createPodsBy(PodCreator operator) {
        Map<String, PodCreator> creators =
                Map.of("db-0", operator, "db-1", operator, "db-2", operator);
        var needs =
                new DatabaseFacts.Needs(
                        Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), creators);
        story.put(
                new Change.FactsPut(
                        "db",
                        new DatabaseFacts(
                                DatabaseFacts.NONE.signs(),
                                needs,
                                Map.of(),
                                Set.of(),
                                AcceptedRisks.NONE,
                                Set.of(),
                                DiskFacts.NONE)));
    }

    @Test
    void nothingMovesWithoutTheFieldOrUnderWarn() {
        crowded("enforcement: Enforce");
        story.run(HOUR);
        story.policy("moveBack: {}", THREE);
        story.run(HOUR);

        assertThat(story.requests).isZero();
        assertThat(reason()).isEqualTo("NotEnforced");
    }

    @Test
    void aNodeThatFlapsKeepsTheMemberFromItsZone() {
        crowded(ON);
        for (int i = 0; i < 10; i++) {
            story.run(240);
            story.change("a2", NodeState::cordoned);
            story.change("a1", node -> node.notReady(story.now().getEpochSecond()));
            story.run(5);
            story.heal("a");
        }

        assertThat(story.evictions).isEmpty();
    }

    @Test
    void newNodesBesideAStableOneDelayNothing() {
        crowded(ON);
        for (int i = 3; i < 10; i++) {
            story.run(60);
            story.put(new Change.NodePut(Story.healthy("a" + i)));
        }

        assertThat(story.holds()).isTrue();
    }

    @Test
    void anInstanceThatFollowedKnowsHowLongTheNodesHaveBeenStable() {
        crowded(ON);
        story.run(280);
        story.reelect();
        story.run(60);

        assertThat(story.holds()).isTrue();
    }

    @Test
    void theNextMemberGoesOnlyWhenTheLastIsBackAndSettled() {
        story.policy(ON, SIX + ", disruption: {settle: 10m}");
        story.members(List.of("b1", "b2", "b1", "c1", "c2", "c1"));
        story.pods()
                .forEach(pod ->
                        story.put(new Change.PodPut(pod.with(fields -> fields.readySince = 1))));
        story.schedules = false;
        story.run(HOUR);
        assertThat(story.note().message()).isEqualTo("db-5 moves from c1; db-5 has no node");

        story.schedules = true;
        story.run(590);
        assertThat(story.evictions).hasSize(1);
        story.run(60);
        assertThat(story.holds()).isTrue();
    }

    @Test
    void theHourlyLimitOutlivesTheLeader() {
        needsTwoMoves("enforcement: Enforce, moveBack: {after: 10s, maxPerHour: 1}");
        story.run(120);
        story.restart();
        story.run(HOUR - 200);
        assertThat(reason()).isEqualTo("HourlyLimit");
        assertThat(story.evictions).hasSize(1);

        story.run(200);
        assertThat(story.holds()).isTrue();
    }

    @Test
    void nobodyIsEvictedBeforeTheStatusSaysSo() {
        crowded(ON);
        story.writesStatus = false;
        story.run(HOUR);

        assertThat(story.evictions).isEmpty();
    }

    @Test
    void aMoveIsCalledOffIfItsZoneFailsBeforeTheEviction() {
        crowded(ON);
        story.writesStatus = false;
        story.run(400);
        story.lose("a");
        story.writesStatus = true;
        story.run(60);

        assertThat(story.evictions).isEmpty();
        assertThat(story.note().history().moves()).isEmpty();
    }

    @Test
    void aNewLeaderMakesTheMoveThatTheLastOneOnlyPlanned() {
        crowded("enforcement: Enforce, moveBack: {after: 10s, maxPerHour: 1}");
        story.writesStatus = false;
        story.run(60);
        story.stored = Optional.of(story.note().history());
        story.writesStatus = true;
        story.restart();
        story.run(90);

        assertThat(story.holds()).isTrue();
    }

    @Test
    void anEvictionWhoseReplyIsLostCounts() {
        needsTwoMoves("enforcement: Enforce, moveBack: {maxPerHour: 1}");
        story.losesReply = true;
        story.run(HOUR);

        assertThat(story.evictions).hasSize(1);
        assertThat(story.registry.get("holdfast.moves.errors").counter().count()).isEqualTo(1);
    }

    @Test
    void movesThatGainNothingBackOffAndEndUntilTheSpecChanges() {
        crowded(ON);
        story.scheduler = _ -> "b1";
        story.run(HOUR);
        story.restart();
        story.run(5 * HOUR);

        assertThat(story.evictions)
                .extracting(each -> each.second() / 60)
                .containsExactly(5L, 20L, 50L);
        assertThat(reason()).isEqualTo("GaveUp");
        assertThat(story.events)
                .contains("missed: db-1 was evicted from b2 and runs on b1, which is no better");

        story.scheduler = List::getFirst;
        story.policy(ON + ", maxWait: 9m", THREE);
        story.run(60);
        assertThat(story.holds()).isTrue();
    }

    @Test
    void itWaitsForADrainARolloutAndTheHooks() {
        crowded(ON);
        story.hooksWork = false;
        story.drains = true;
        story.rollsOut = true;
        story.run(400);
        assertThat(reason()).isEqualTo("NotReady");
        story.hooksWork = true;
        story.run(30);
        assertThat(reason()).isEqualTo("WaitingForDrain");
        story.drains = false;
        story.run(30);
        assertThat(reason()).isEqualTo("WaitingForRollout");
        assertThat(story.evictions).isEmpty();

        story.rollsOut = false;
        story.run(60);
        assertThat(story.holds()).isTrue();
    }

    @Test
    void aBudgetKeepsItsMemberAndNoOther() {
        crowded(ON);
        story.budget = _ -> Optional.of("Cannot evict pod");
        story.run(HOUR);
        assertThat(story.note().message())
                .isEqualTo("db-1 may not be evicted now: Cannot evict pod");
        assertThat(story.note().history().moves()).isEmpty();
        assertThat(story.registry.get("holdfast.moves.blocked").gauge().value()).isEqualTo(1);

        story.budget = pod -> Optional.of("no").filter(_ -> pod.name().equals("db-1"));
        story.run(60);
        assertThat(story.evictions).extracting(Eviction::pod).containsExactly("db-0");
    }

    @Test
    void roomIsFoundAmongManyFullNodesWithFewRequestsAtATime() {
        crowded(ON);
        story.full.addAll(List.of("a1", "a2"));
        for (int i = 100; i < 200; i++) {
            story.put(new Change.NodePut(Story.healthy("a" + i)));
            story.full.add("a" + i);
        }
        story.run(305);
        assertThat(reason()).isEqualTo("NoRoom");
        assertThat(story.requests).isLessThan(30);

        story.full.remove("a177");
        story.run(600);
        assertThat(story.holds()).isTrue();
    }

    @Test
    void membersOfOtherPoliciesThatAreOnTheirWayTakeRoomAndTurns() {
        crowded(ON);
        MoveRoom room = new MoveRoom(story);
        for (int i = 0; i < MoveRoom.MOST_MOVES; i++) {
            String name = "other" + i;
            Move move =
                    new Move(
                            story.pods().getFirst().with(pod -> pod.name = name),
                            "b1",
                            List.of("a1"));
            assertThat(room.isTurnOf("other" + i, story.now())).isTrue();
            assertThat(room.find(story.view, "other" + i, move).isPresent()).isEqualTo(i < 4);
            room.reserve("other" + i, new MoveStep.Evict(move, "a1"), story.now());
        }

        assertThat(room.isTurnOf(Story.KEY, story.now())).isFalse();
        assertThat(room.isTurnOf(Story.KEY, story.now().plusSeconds(HOUR))).isTrue();
    }

    @Test
    void parkingOneMemberEvictsNoOther() {
        story.policy(ON, "replication: {factor: 5}, survive: [{lose: {zone: 1}}]");
        story.members(List.of("a1", "a2", "b1", "b2", "c1"));
        story.put(
                new Change.PodPut(
                        story.pods()
                                .getLast()
                                .madeAnew()
                                .with(pod ->
                                        pod.labels =
                                                Map.of("app", "db", WellKnown.PARKED, "true"))));
        story.schedules = false;
        story.run(HOUR);

        assertThat(story.evictions).isEmpty();
        assertThat(story.note().message()).isEqualTo("db-4 is parked");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | {factor: 3}",
                "6 | {by: Any, factor: 3, rack: {domain: zone}}",
                "9 | {by: Any, factor: 3, rack: {domain: zone}}"
            })
    void membersWithoutAnyVolumeComeBackAfterTheirZoneWasLost(int size, String replication) {
        story.policy(ON, "replication: %s, survive: [{lose: {zone: 1}}]".formatted(replication));
        story.members(
                List.of("a1", "b1", "c1", "a2", "b2", "c2", "a1", "b1", "c1").subList(0, size));
        story.pods()
                .forEach(
                        pod -> story.put(new Change.PodPut(pod.with(it -> it.claims = List.of()))));
        story.run(600);
        story.lose("a");
        story.run(1_200);
        assertThat(story.pods()).allMatch(pod -> pod.ready());
        assertThat(story.holds()).isFalse();

        story.heal("a");
        story.run(HOUR);

        assertThat(story.holds()).as(story.note().message()).isTrue();
        assertThat(story.evictions).hasSize(1);
    }

    @Test
    void movesGoOnWhenTheSchedulerAsksAgain() {
        story.schedulers = story.schedulers.in(Schedulers.State.NOT_ASKING);
        crowded(ON);
        story.run(HOUR);
        assertThat(reason()).isEqualTo("NotEnforced");

        story.schedulers = story.schedulers.in(Schedulers.State.ASKING);
        story.run(60);

        assertThat(story.holds()).isTrue();
    }
}
