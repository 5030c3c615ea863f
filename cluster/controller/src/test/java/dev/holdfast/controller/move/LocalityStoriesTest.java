package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.Effort;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Nodes are drained, zones are lost, copies move and leaders change, under a generated policy on
 * replicated volumes. What must hold is counted here, without the engine.
 */
final class LocalityStoriesTest {
    private static final int STORIES = Integer.getInteger("holdfast.stories", Effort.of(6, 60));
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final long HOUR = 3_600;

    @Test
    void movesEndKeepTheQuorumAndTheZonesAndLeaveNoMemberRemoteThatCanBeLocal() {
        int moves = IntStream.range(0, STORIES).map(seed -> new Told(seed).tell()).sum();

        assertThat(moves).as("moves in all stories").isGreaterThan(STORIES);
    }

    private static final class Told {
        private final Random random;
        private final String name;
        private final boolean racks;
        private final List<String> nodes =
                ZONES.stream().flatMap(zone -> Stream.of(zone + 1, zone + 2, zone + 3)).toList();
        private final Story story = new Story(nodes.toArray(String[]::new));
        private final Map<String, List<String>> copies = new HashMap<>();

        /** The placements since the last thing that happened to the cluster. */
        private final Set<List<String>> seen = new HashSet<>();

        private long zonesBefore;

        Told(int seed) {
            random = new Random(seed * 7919L);
            name = "story " + seed;
            racks = seed % 3 == 2;
            story.followsScores = true;
            story.policy(
                    "enforcement: Enforce, maxWait: 1m, moveBack: {}",
                    "replication: {factor: 3%s}, survive: [{lose: {zone: 1}}]"
                            .formatted(racks ? ", by: Any, rack: {domain: zone}" : ""));
            story.generated();
            story.prefersCopies();
            story.members(List.of("a1", "b1", "c1"));
            story.pods().forEach(this::moveCopies);
            story.beforeEviction = this::check;
        }

        /** Two copies, in two zones. */
        private void moveCopies(PodState pod) {
            List<String> zones = new ArrayList<>(ZONES);
            zones.remove(random.nextInt(3));
            copies.put(
                    pod.name(),
                    zones.stream().map(zone -> zone + (1 + random.nextInt(3))).toList());
            story.copies(pod.name(), copiesOf(pod));
        }

        private List<String> copiesOf(PodState pod) {
            return copies.getOrDefault(pod.name(), List.of());
        }

        private static String node(PodState pod) {
            return pod.node().orElseThrow();
        }

        private long zones() {
            return story.pods().stream().map(pod -> node(pod).charAt(0)).distinct().count();
        }

        private void check(PodState going) {
            assertThat(story.pods())
                    .as(name + ": all have been Ready for half an hour")
                    .allMatch(pod ->
                            pod.ready()
                                    && pod.readySince() <= story.now().getEpochSecond() - HOUR / 2);
            assertThat(zones() < 3 || !copiesOf(going).contains(node(going)))
                    .as(name + ": the move has a reason")
                    .isTrue();
            assertThat(zones())
                    .as(name + ": no move has cost a zone")
                    .isGreaterThanOrEqualTo(zonesBefore);
            zonesBefore = zones();
            assertThat(seen.add(story.pods().stream().map(Told::node).toList()))
                    .as(name + ": no placement returns")
                    .isTrue();
        }

        /** Returns how many moves there were. */
        int tell() {
            for (int i = 0; i < 8; i++) {
                happen();
                run(random.nextInt((int) HOUR));
            }
            ZONES.forEach(story::heal);
            // Longer than the daily limit.
            run(27 * HOUR);

            String end = name + " ends with " + story.note();
            assertThat(story.note().moving()).as(end).isFalse();
            assertThat(zones()).as(end).isGreaterThanOrEqualTo(zonesBefore);
            if (zones() == 3) {
                assertThat(story.pods())
                        .as(end)
                        .allMatch(pod ->
                                copiesOf(pod).stream()
                                        .noneMatch(copy ->
                                                copy.charAt(0) == node(pod).charAt(0)
                                                        && !copy.equals(node(pod))));
            } else {
                // A member with data does not change its rack.
                assertThat(racks).as(end).isTrue();
            }
            return story.evictions.size();
        }

        private void run(long seconds) {
            seen.clear();
            zonesBefore = 0;
            story.run(seconds);
        }

        private void happen() {
            switch (random.nextInt(6)) {
                case 0 -> {
                    String zone = ZONES.get(random.nextInt(3));
                    story.lose(zone);
                    run(600);
                    story.heal(zone);
                }
                case 1, 2 -> nodes.forEach(this::drain);
                case 3, 4 -> moveCopies(story.pods().get(random.nextInt(3)));
                default -> story.restart();
            }
        }

        private void drain(String node) {
            story.change(node, NodeState::cordoned);
            story.pods().stream()
                    .filter(pod -> pod.node().equals(Optional.of(node)))
                    .forEach(story::remake);
            run(20);
            story.heal(node);
        }
    }
}
