package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.move.Move;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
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

        assertThat(moved()).containsExactly("db-0");
        assertThat(story.holds()).isTrue();
    }

    @Test
    void thePrimaryStaysAndAnotherMemberMoves() {
        crowded();
        describe("db-0"::equals, Durability.Writes.ASYNCHRONOUS);

        story.run(HOUR);

        assertThat(moved()).containsExactly("db-1");
    }

    @ParameterizedTest
    @CsvSource({
        "example.org/role, leader",
        "vault-active, true",
        "app.kubernetes.io/component, Primary"
    })
    void aLabelThatNoPresetKnowsKeepsThePrimaryToo(String key, String value) {
        crowded();
        story.edit("db-0", pod -> pod.labels = Map.of("app", "db", key, value));

        story.run(HOUR);

        assertThat(moved()).containsExactly("db-1");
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
                .endsWith("holdfast move db/db-0");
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

        assertThat(moved()).containsExactly("db-0");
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

        assertThat(moved()).isEqualTo(moves ? List.of("db-0") : List.of());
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
                .isGreaterThanOrEqualTo(DefaultMoves.APART.toSeconds());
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

    @Test
    void oneMoveRunsInTheClusterAndOneThatHangsGivesUpItsTurnButNotItsNode() {
        crowded();
        DefaultMoves moves = new DefaultMoves(PresetResources.NONE);
        ClusterView view = story.view;
        PodState member = story.pods().getFirst();
        Move move = new Move(member, "b1", List.of("a1"));
        MoveHistory none = new MoveHistory(MoveBackStatus.NONE);
        Story other = new Story("a1");
        other.name = "other";
        other.policy(ON, "replication: {factor: 3}");
        other.generated();
        other.members(List.of("a1"));
        MoveHistory begun =
                none.begun(new Move(other.pods().getFirst(), "b1", List.of("a1")), 1, story.now());
        other.edit(
                "db-0",
                pod -> {
                    pod.uid = "next";
                    pod.ready = false;
                });

        moves.note(next(other.view, other, moves, story.now()), begun);

        assertThat(moves.turn(next(view, story, moves, story.now()), none))
                .map(MoveStep.Wait::state)
                .contains(MoveState.WaitingForTurn);
        assertThat(
                        moves.turn(
                                next(
                                        view,
                                        story,
                                        moves,
                                        story.now().plus(DefaultMoves.LONGEST_TURN)),
                                none))
                .isEmpty();
        assertThat(moves.caution(view, story.members().policy(), move).orElseThrow())
                .startsWith("it may start on a1, where db/db-0 is not Ready");
    }

    private static NextMove next(ClusterView view, Story of, DefaultMoves moves, Instant now) {
        return new NextMove(
                view,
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
