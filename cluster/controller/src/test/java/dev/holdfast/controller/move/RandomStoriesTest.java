package dev.holdfast.controller.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.move.Story.Eviction;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Zones are lost, heal and flap, nodes fill up, leaders change, and kube-scheduler takes any node
 * that is allowed. What must hold is counted here, without the engine.
 */
class RandomStoriesTest {
    private static final int STORIES = Integer.getInteger("holdfast.stories", 60);
    private static final int MOST_PER_HOUR = 6;

    @Test
    void movesKeepTheQuorumNeverCircleAndEndAtYesWherePossible() {
        int moves = 0;
        for (int seed = 0; seed < STORIES; seed++) {
            moves += new Told(seed).tell();
        }
        assertThat(moves).as("moves in all stories").isGreaterThan(STORIES);
    }

    private static final class Told {
        private final Random random;
        private final String name;
        private final List<String> zones;
        private final int factor;
        private final Story story;

        /** The placements since the last thing that happened to the cluster. */
        private final Set<List<String>> seen = new HashSet<>();

        Told(int seed) {
            random = new Random(seed * 7919L);
            name = "story " + seed;
            zones = List.of("a", "b", "c", "d").subList(0, 3 + random.nextInt(2));
            factor = 3 + random.nextInt(7);
            int shards = factor <= 5 ? 1 + random.nextInt(3) : 1;
            List<String> nodes = new ArrayList<>();
            zones.forEach(zone -> List.of(1, 2, 3, 4).forEach(number -> nodes.add(zone + number)));
            story = new Story(nodes.toArray(String[]::new));
            story.policy(
                    "enforcement: Enforce, maxWait: 1m, moveBack: {after: 1m, maxPerHour: %d}"
                            .formatted(MOST_PER_HOUR),
                    "replication: {by: Labels, labels: [shard], factor: %d}, survive: [{lose: {zone: 1}}]"
                            .formatted(factor));
            for (int i = 0; i < shards * factor; i++) {
                story.member("db-" + i, "s" + i / factor, nodes.get(i % nodes.size()));
            }
            story.scheduler = allowed -> allowed.get(random.nextInt(allowed.size()));
            story.beforeEviction = this::check;
        }

        private void check(PodState going) {
            assertThat(story.pods())
                    .as(name + ": all are up before a move")
                    .allMatch(PodState::ready);
            assertThat(
                            story.pods().stream()
                                    .filter(pod ->
                                            !pod.equals(going) && shard(pod).equals(shard(going))))
                    .as(name + ": a majority stays")
                    .hasSizeGreaterThan(factor / 2);
            assertThat(survives(shard(going))).as(name + ": only a failing shard moves").isFalse();
            assertThat(seen.add(story.pods().stream().map(Told::zone).toList()))
                    .as(name + ": no placement returns")
                    .isTrue();
            assertThat(
                            story.evictions.stream()
                                    .map(Eviction::second)
                                    .filter(at -> at > story.seconds - 3_590))
                    .as(name + ": moves in the last hour")
                    .hasSizeLessThan(MOST_PER_HOUR);
        }

        private static String shard(PodState pod) {
            return pod.labels().getOrDefault("shard", "");
        }

        private static String zone(PodState pod) {
            return pod.node().orElseThrow().substring(0, 1);
        }

        private boolean survives(String shard) {
            Map<String, Long> inZone =
                    story.pods().stream()
                            .filter(pod -> shard(pod).equals(shard))
                            .collect(Collectors.groupingBy(Told::zone, Collectors.counting()));
            return inZone.values().stream().allMatch(lost -> factor - lost > factor / 2);
        }

        /** Returns how many moves there were. */
        int tell() {
            for (int i = 0; i < 12; i++) {
                happen(zones.get(random.nextInt(zones.size())));
                seen.clear();
                story.run(random.nextBoolean() ? 5 + random.nextInt(60) : random.nextInt(600));
            }
            zones.forEach(story::heal);
            story.full.clear();
            story.run(60);
            seen.clear();
            story.run(3 * 3_600);

            boolean possible = factor - Math.ceilDiv(factor, zones.size()) > factor / 2;
            assertThat(story.pods().stream().allMatch(pod -> survives(shard(pod))))
                    .as(name + " ends with " + story.note())
                    .isEqualTo(possible);
            assertThat(story.note().moving()).as(name + " has come to rest").isFalse();
            return story.evictions.size();
        }

        private void happen(String zone) {
            String node = zone + (1 + random.nextInt(4));
            switch (random.nextInt(10)) {
                case 0, 1 -> story.lose(zone);
                case 2, 3 -> zones.forEach(story::heal);
                case 4 -> {
                    story.change(zone, each -> each.notReady(story.now().getEpochSecond()));
                    story.run(10);
                    story.heal(zone);
                }
                case 5 -> story.lose(node);
                case 6 -> List.of(1, 2, 3, 4).forEach(number -> story.full.add(zone + number));
                case 7 -> story.full.clear();
                case 8 -> story.change(node, NodeState::cordoned);
                default -> story.restart();
            }
        }
    }
}
