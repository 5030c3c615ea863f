package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The default moves that bring remote members back to the copies of their volumes. */
final class MovesToCopiesTest {
    private static final String ON = "enforcement: Enforce, moveBack: {}";
    private static final String ROLE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final long HOUR = 3_600;

    private final Story story = new Story("a1", "a2", "b1", "b2", "c1", "c2");

    /** Each member has one copy, in its zone, on the node beside its own. */
    MovesToCopiesTest() {
        story.followsScores = true;
        story.policy(ON, ROLE);
        story.generated();
        story.prefersCopies();
        story.members(List.of("a1", "b1", "c1"));
        story.copies("db-0", List.of("a2"));
        story.copies("db-1", List.of("b2"));
        story.copies("db-2", List.of("c2"));
    }

    private List<String> movedIn(long hours) {
        story.run(hours * HOUR);
        return story.evictions.stream().map(Story.Eviction::pod).toList();
    }

    @Test
    void allReturnOneAfterTheOtherFromTheHighestOrdinal() {
        assertThat(movedIn(3)).containsExactly("db-2", "db-1", "db-0");
        assertThat(story.pods())
                .extracting(pod -> pod.node().orElseThrow())
                .containsExactly("a2", "b2", "c2");
        assertThat(story.note().reason()).isEqualTo("NothingToMove");
        assertThat(story.note().history().misses()).isZero();
        assertThat(story.events)
                .contains("Evicted db-2 from c1. On c2 it runs beside a copy of its volume");
    }

    @Test
    void nobodyMovesWithoutTheLabel() {
        story.put(new Change.LocalityPut("db", Optional.empty()));

        assertThat(movedIn(3)).isEmpty();
    }

    @Test
    void aWrittenMoveBackAsksOnlyForGoals() {
        story.policy(ON, ROLE);

        assertThat(movedIn(3)).isEmpty();
    }

    @Test
    void thePrimaryStaysAndGetsNoCommand() {
        story.edit("db-2", pod -> pod.labels = Map.of("app", "db", "role", "primary"));

        assertThat(movedIn(3)).containsExactly("db-1", "db-0");
        assertThat(story.note().message())
                .contains("it is the primary")
                .doesNotContain("holdfast move");
        assertThat(story.note().planned()).isEmpty();
    }

    @Test
    void aWorkloadThatOptsOutStays() {
        story.pods()
                .forEach(pod ->
                        story.edit(
                                pod.name(),
                                its ->
                                        its.annotations =
                                                Map.of(WellKnown.MOVE_TO_COPIES, "false")));

        assertThat(movedIn(3)).isEmpty();
        assertThat(story.note().command()).contains("holdfast move --to-copies db/db-2");
    }

    @Test
    void aSinglePodStays() {
        story.put(new Change.PodGone("db", "db-1"));
        story.put(new Change.PodGone("db", "db-2"));
        story.policy(ON, "replication: {factor: 1}");
        story.generated();

        assertThat(movedIn(3)).isEmpty();
    }

    @Test
    void aMemberWhoseZoneHasNoCopyStays() {
        story.copies("db-2", List.of("a2", "b2"));

        assertThat(movedIn(3)).containsExactly("db-1", "db-0");
        assertThat(story.holds()).isTrue();
    }

    @Test
    void aMemberWaitsForRoomBesideItsCopy() {
        story.full.add("c2");
        assertThat(movedIn(3)).containsExactly("db-1", "db-0");

        story.full.clear();
        assertThat(movedIn(1)).endsWith("db-2");
    }

    @Test
    void aGoalComesFirst() {
        story.edit("db-0", pod -> pod.node = Optional.of("b1"));
        story.copies("db-0", List.of("a2", "c1"));

        assertThat(movedIn(3)).containsExactly("db-0", "db-2", "db-1");
    }

    @Test
    void movesThatMissTheCopiesEndAndLeaveATryForAGoal() {
        story.followsScores = false;
        assertThat(movedIn(72)).hasSize(2);
        assertThat(story.note().reason()).isEqualTo("GaveUp");

        story.edit("db-0", pod -> pod.node = Optional.of("b1"));
        story.run(HOUR);

        assertThat(story.holds()).isTrue();
    }
}
