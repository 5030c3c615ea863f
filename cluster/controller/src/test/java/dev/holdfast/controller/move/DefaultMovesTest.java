package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.event.MoveEventWriter;
import dev.holdfast.kube.Evictions;
import dev.holdfast.move.Move;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.UnreadObject;
import dev.holdfast.view.pod.PodMounts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The moves of a generated policy, which nobody asked for. */
final class DefaultMovesTest {
    private static final String ON = "enforcement: Enforce, moveBack: {}";
    private static final String GOAL = ", survive: [{lose: {zone: 1}}]";
    private static final long HOUR = 3_600;

    private final Story story = new Story("a1", "a2", "b1", "b2", "c1", "c2");

    private void crowded(String role) {
        story.policy(ON, role + GOAL);
        story.generated();
        story.members(List.of("b1", "b2", "c1"));
    }

    private void crowded() {
        crowded("replication: {factor: 3}");
    }

    private List<String> moved() {
        return story.evictions.stream().map(Story.Eviction::pod).toList();
    }

    private void annotate(String key, String value) {
        story.pods()
                .forEach(pod ->
                        story.edit(pod.name(), fields -> fields.annotations = Map.of(key, value)));
    }

    private void describe(Function<String, Boolean> isPrimary, Durability.Writes writes) {
        Map<String, Durability> members =
                story.pods().stream()
                        .collect(
                                Collectors.toMap(
                                        PodState::name,
                                        pod ->
                                                new Durability(
                                                        true,
                                                        Optional.empty(),
                                                        Optional.empty(),
                                                        writes,
                                                        isPrimary.apply(pod.name()),
                                                        /* likelyPrimary= */ false,
                                                        Set.of(),
                                                        Durability.Query.UNSUPPORTED,
                                                        false,
                                                        Optional.empty(),
                                                        List.of("/data"),
                                                        Optional.empty())));
        story.put(new Change.FactsPut("db", DatabaseFacts.NONE.with(DiskFacts.of(members))));
    }

    @Test
    void aDatabaseThatWasBadlyPlacedBeforeIsRepaired() {
        crowded();

        story.run(HOUR);
        assertThat(moved()).containsExactly("db-1");
        assertThat(story.holds()).isTrue();
    }

    @Test
    void thePrimaryStaysAndAnotherMemberMoves() {
        crowded();
        describe("db-1"::equals, Durability.Writes.ASYNCHRONOUS);

        story.run(HOUR);

        assertThat(moved()).containsExactly("db-0");
    }

    @ParameterizedTest
    @CsvSource({
        "example.org/role, leader",
        "vault-active, true",
        "app.kubernetes.io/component, Primary"
    })
    void aLabelThatNoPresetKnowsKeepsThePrimaryToo(String key, String value) {
        crowded();
        story.edit("db-1", pod -> pod.labels = Map.of("app", "db", key, value));

        story.run(HOUR);

        assertThat(moved()).containsExactly("db-0");
    }

    @Test
    void withAsynchronousReplicationAndAnUnknownPrimaryAPersonGetsTheCommand() {
        crowded();
        describe(_ -> false, Durability.Writes.ASYNCHRONOUS);

        story.run(HOUR);

        assertThat(moved()).isEmpty();
        assertThat(story.note().reason()).isEqualTo("NeedsPerson");
        assertThat(story.note().message())
                .contains("names the primary")
                .endsWith("unless it is the primary: holdfast move db/db-1");
    }

    @ParameterizedTest
    @CsvSource({
        "holdfast.dev/move-back, false, OptedOut",
        "holdfast.dev/move-back, no, OptedOut",
        "holdfast.dev/move-to-copies, false, NeedsPerson",
        "karpenter.sh/do-not-disrupt, true, NeedsPerson",
        "cluster-autoscaler.kubernetes.io/safe-to-evict, false, NeedsPerson"
    })
    void anAnnotationAgainstRestartsIsObeyed(String key, String value, String reason) {
        crowded();
        annotate(key, value);

        story.run(HOUR);

        assertThat(moved()).isEmpty();
        assertThat(story.note().reason()).isEqualTo(reason);
    }

    @Test
    void aWorkloadThatAsksForMovesGetsThemWhateverItsNamespaceSays() {
        crowded();
        describe(_ -> false, Durability.Writes.ASYNCHRONOUS);
        story.put(new Change.MovesOptOutPut("db", true));
        story.run(HOUR);
        assertThat(story.note().reason()).isEqualTo("OptedOut");

        annotate(WellKnown.MOVE_BACK, "true");
        story.run(HOUR);

        assertThat(moved()).containsExactly("db-1");
    }

    @ParameterizedTest
    @CsvSource({"/tmp, true", "/data, false"})
    void anEmptyDirIsAnObstacleOnlyIfItHasTheData(String path, boolean moves) {
        crowded();
        PodMounts mounts =
                new PodMounts(Set.of("volume"), List.of(new PodMounts.Mount("volume", path, "")));
        story.pods()
                .forEach(pod ->
                        story.edit(pod.name(), fields -> fields.needs = fields.needs.with(mounts)));
        describe(_ -> false, Durability.Writes.BY_QUORUM);
        story.run(HOUR);

        assertThat(moved()).isEqualTo(moves ? List.of("db-1") : List.of());
    }

    @Test
    void withoutAReportTheMovesOfADatabaseAreHalfAnHourApart() {
        story.policy(ON, "replication: {factor: 6}" + GOAL);
        story.generated();
        story.members(List.of("b1", "b2", "b1", "c1", "c2", "c1"));

        story.run(2 * HOUR);

        assertThat(story.holds()).isTrue();
        assertThat(story.evictions).hasSize(2);
        assertThat(story.evictions.getLast().second() - story.evictions.getFirst().second())
                .isGreaterThanOrEqualTo(MoveTimes.READY.toSeconds());
    }

    @Test
    void aMemberMovesAtMostTwiceADayAlsoUnderANewLeader() {
        crowded();
        describe("db-1"::equals, Durability.Writes.BY_QUORUM);
        for (int outage = 0; outage < 3; outage++) {
            story.edit("db-0", pod -> pod.node = Optional.of("b1"));
            story.restart();
            story.run(HOUR);
        }
        assertThat(moved()).containsExactly("db-0", "db-0");

        story.run(22 * HOUR);

        assertThat(moved()).hasSize(3);
    }

    /** Notes the move of another database's member, whose next pod is not Ready on a1. */
    private void hangsOnA1(DefaultMoves moves, String policy) {
        Story other = new Story("a1");
        other.name = policy;
        other.policy(ON, "replication: {factor: 3}");
        other.generated();
        other.members(List.of("a1"));
        MoveHistory begun =
                new MoveHistory(MoveBackStatus.NONE)
                        .begun(
                                new Move(other.pods().getFirst(), "b1", List.of("a1")),
                                1,
                                story.now());
        other.edit(
                "db-0",
                pod -> {
                    pod.uid = "next";
                    pod.ready = false;
                    pod.created = story.now().getEpochSecond();
                });
        moves.note(next(other, moves, story.now()), begun);
    }

    @Test
    void oneMoveRunsInTheClusterAndOneThatHangsGivesUpItsTurnAndClosesItsNodeForADay() {
        crowded();
        DefaultMoves moves = new DefaultMoves(PresetResources.NONE, MoveTimes.USUAL);
        PodState member = story.pods().getFirst();
        Move toA1 = new Move(member, "b1", List.of("a1"));
        Move toZone = new Move(member, "b1", List.of("a1", "a2"));
        hangsOnA1(moves, "other");
        NextMove atOnce = next(story, moves, story.now());
        NextMove late = next(story, moves, story.now().plus(DefaultMoves.LONGEST_TURN));

        assertThat(moves.turn(atOnce)).map(MoveStep.Wait::state).contains(MoveState.WaitingForTurn);
        assertThat(moves.caution(atOnce, toA1)).isEmpty();
        assertThat(moves.turn(late)).isEmpty();
        assertThat(moves.caution(late, toA1).orElseThrow())
                .startsWith("it may start on a1, where db/db-0 is not Ready");
        assertThat(moves.caution(late, toZone)).isEmpty();
        assertThat(moves.caution(next(story, moves, story.now().plus(MoveHistory.DAY)), toA1))
                .isEmpty();

        hangsOnA1(moves, "third");
        assertThat(moves.caution(late, toZone)).isPresent();
    }

    @Test
    void aMovedMemberThatStaysDownNeedsAPerson() {
        crowded();
        story.schedules = false;

        story.run(2 * HOUR);

        assertThat(story.note().reason()).isEqualTo("NeedsPerson");
        assertThat(story.note().command()).contains("kubectl describe pod -n db db-1");
    }

    @Test
    void aMoveIsAnnouncedOnThePodAndOnThePolicyFiveMinutesAhead() {
        crowded();
        story.writesEvents = false;
        story.run(HOUR / 2);
        assertThat(moved()).isEmpty();

        story.writesEvents = true;
        story.run(60);
        assertThat(story.note().reason()).isEqualTo("Announced");
        assertThat(story.note().planned()).contains(Move.Aim.GOAL);
        story.run(HOUR);

        assertThat(story.events.getFirst())
                .startsWith("Holdfast will evict db-1 from b2, in 5 minutes")
                .endsWith("holdfast.dev/move-back=false");
        assertThat(story.podEvents)
                .extracting(Story.PodEvent::kind)
                .containsExactly(
                        MoveEventWriter.Kind.MoveAnnounced, MoveEventWriter.Kind.MemberMoved);
        assertThat(story.evictions.getFirst().second() - story.podEvents.getFirst().second())
                .isBetween(300L, 330L);
    }

    @Test
    void anOptOutAfterTheNoticeStopsTheMove() {
        crowded();
        story.run(420);
        assertThat(story.note().reason()).isEqualTo("Announced");

        annotate(WellKnown.MOVE_BACK, "false");
        story.run(HOUR);

        assertThat(moved()).isEmpty();
    }

    @Test
    void noMoveIsAnnouncedThatABudgetRefuses() {
        crowded();
        story.budget = _ -> Optional.of("no");

        story.run(HOUR);

        assertThat(story.podEvents).isEmpty();
    }

    @Test
    void theGuardsOwnRefusalIsNoWebhooksDenial() {
        assertThat(
                        Evictions.isDenial(
                                "admission webhook \"evictions.holdfast.dev\" denied the request: HF4001"))
                .isFalse();
    }

    @Test
    void aMemberThatHasJustReturnedHoldsUpTheMoveOfAnotherForHalfAnHour() {
        crowded();
        story.schedules = false;
        story.remake(story.pods().getLast());
        story.run(2 * HOUR);
        story.edit("db-2", pod -> pod.node = Optional.of("c1"));

        story.run(HOUR);

        assertThat(story.evictions)
                .singleElement()
                .satisfies(move ->
                        assertThat(move.second() - 2 * HOUR).isBetween(HOUR / 2, HOUR / 2 + 60));
    }

    @ParameterizedTest
    @CsvSource({"60, 1", "86400, 24"})
    void aNewDiskBesideOlderOnesHoldsUpMovesForADay(long older, long hours) {
        crowded();
        story.view
                .claims("db")
                .forEach(claim ->
                        story.put(
                                new Change.ClaimPut(
                                        claim.createdAt(
                                                story.now().getEpochSecond()
                                                        - (claim.name().equals("db-2")
                                                                ? 0
                                                                : older)))));

        story.run((hours - 1) * HOUR);
        assertThat(moved()).isEmpty();
        story.run(HOUR + 60);

        assertThat(moved()).hasSize(1);
    }

    @Test
    void aMoveStartsOnlyInsideTheWindow() {
        // The story begins on a Friday at 03:00 UTC.
        story.window = Optional.of(new MoveWindow(List.of("fr"), "7am", "8am", "Europe/Berlin"));
        story.restart();
        crowded();

        story.run(2 * HOUR);
        assertThat(story.note().reason()).isEqualTo("WaitingForWindow");
        assertThat(story.podEvents).isEmpty();
        story.run(2 * HOUR);

        assertThat(story.evictions)
                .singleElement()
                .satisfies(move -> assertThat(move.second()).isBetween(3 * HOUR, 3 * HOUR + 60));
    }

    @Test
    void aWebhooksDenialCountsTowardsTheLimits() {
        crowded();
        story.denies = true;

        story.run(900);
        assertThat(story.note().reason()).isEqualTo("EvictionRefused");
        assertThat(story.note().history().moves()).hasSize(1);
        story.run(48 * HOUR);

        assertThat(story.evictions).hasSize(MoveHistory.MOST_MISSES);
        assertThat(story.note().reason()).isEqualTo("GaveUp");
        assertThat(story.events)
                .anyMatch(event -> event.matches("missed: .* the operator rolls it"));
    }

    @Test
    void aRestartThatFollowsAWebhooksDenialIsTheMove() {
        crowded();
        story.denies = true;
        story.run(780);

        story.remake(story.pods().get(1));
        story.run(HOUR);

        assertThat(story.note().history().moves())
                .singleElement()
                .satisfies(move -> assertThat(move.gained()).contains(true));
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "true, 1"})
    void aWrittenMoveBackRestartsAPrimaryOnlyWithTheAnnotation(String annotation, int moves) {
        story.policy(ON, "replication: {factor: 3}" + GOAL);
        story.members(List.of("b1", "b2", "c1"));
        describe("db-1"::equals, Durability.Writes.BY_QUORUM);
        if (!annotation.isEmpty()) {
            annotate(WellKnown.MOVE_BACK, annotation);
        }
        story.budget = pod -> Optional.of("no").filter(_ -> pod.name().equals("db-0"));

        story.run(HOUR);

        assertThat(moved()).hasSize(moves).doesNotContain("db-0");
    }

    @Test
    void anUnreadSettingKeepsTheMembersWhereTheyAre() {
        crowded();
        List<UnreadObject> unread =
                List.of(
                        new UnreadObject(
                                "configmaps", "Holdfast could not list configmaps", false));
        DatabaseFacts none = DatabaseFacts.NONE;
        story.put(
                new Change.FactsPut(
                        "db",
                        new DatabaseFacts(
                                none.signs(),
                                none.needs(),
                                Map.of(),
                                Set.of(),
                                AcceptedRisks.NONE,
                                Set.of(),
                                DiskFacts.NONE,
                                Map.of("db-0", unread, "db-1", unread))));

        story.run(HOUR);

        assertThat(moved()).isEmpty();
        assertThat(story.note().message()).contains("could not list configmaps");
    }

    private static NextMove next(Story of, DefaultMoves moves, Instant now) {
        return new NextMove(
                of.view,
                of.members(),
                of.members().policy().spec().moveBack().orElseThrow(),
                of.schedulers,
                moves,
                now);
    }

    @Test
    void aLabelOptsOutLikeTheAnnotation() {
        crowded();
        story.edit("db-2", pod -> pod.labels = Map.of("app", "db", WellKnown.MOVE_BACK, "false"));

        story.run(HOUR);

        assertThat(moved()).isEmpty();
        assertThat(story.note().reason()).isEqualTo("OptedOut");
    }

    @Test
    void aCopyOfAGeneratedPolicyKeepsTheCautions() {
        story.policy(ON, "replication: {factor: 3}" + GOAL);
        story.put(new Change.PolicyPut(story.members().policy().asTakenOver()));
        story.members(List.of("b1", "b2", "c1"));
        describe(_ -> false, Durability.Writes.ASYNCHRONOUS);

        story.run(HOUR);

        assertThat(moved()).isEmpty();
        assertThat(story.note().reason()).isEqualTo("NeedsPerson");
    }
}
