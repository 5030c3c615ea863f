package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What happens to databases over days: every step asks the engine, and the end is good. */
class StoriesTest {

    /** By story: in how many worlds it was told, and how often it came to an assertion. */
    private static final Map<String, int[]> COUNTS = new TreeMap<>();

    private int[] count = {};

    @BeforeEach
    void countTheWorld(TestInfo test) {
        count =
                COUNTS.computeIfAbsent(
                        test.getTestMethod().orElseThrow().getName(), _ -> new int[2]);
        count[0]++;
    }

    /** A story asserts only where goals held before, which random worlds might never do. */
    @AfterAll
    static void noStoryIsEmpty() {
        COUNTS.forEach((story, count) ->
                assertThat(count[1]).as(story).isGreaterThanOrEqualTo(count[0] / 10));
    }

    static LongStream seeds() {
        return RandomWorlds.seeds(1);
    }

    private static World running(long seed) {
        return PlacingPropertiesTest.placed(RandomWorlds.fresh(seed), new SplittableRandom(seed));
    }

    /** Evicts each member that may go, and places it again. */
    private static World evictedInTurn(World world, SplittableRandom dice) {
        World changed = world;
        for (String pod : world.bound()) {
            if (Engine.UNDER_TEST.mayBeEvicted(changed, pod)) {
                changed = PlacingPropertiesTest.placed(changed.recreate(pod), dice);
            }
        }
        return changed;
    }

    private void noGoalIsWorse(World now, World before) {
        List<Engine.GoalAnswer> goals = Engine.UNDER_TEST.goals(now);
        List<Engine.GoalAnswer> were = Engine.UNDER_TEST.goals(before);
        for (int i = 0; i < goals.size(); i++) {
            if (were.get(i).result() == Engine.Result.HOLD) {
                count[1]++;
                assertThat(goals.get(i).result())
                        .as("%s%nbefore %s%nnow %s", goals.get(i), before, now)
                        .isEqualTo(Engine.Result.HOLD);
            }
        }
    }

    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void rollingUpgradeLeavesNoGoalWorse(long seed) {
        World before = running(seed);
        noGoalIsWorse(evictedInTurn(before, new SplittableRandom(seed)), before);
    }

    /**
     * Where some member may not leave even a healthy database, with {@code disruption.keep:
     * Survive}, and with volumes that a storage system copies, goals get no worse than they were
     * when the zone came back; the two examples below say why not better.
     */
    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void goalsAreBackTwoRoundsOfEvictionsAfterTheirZone(long seed) {
        SplittableRandom dice = new SplittableRandom(seed);
        World before = running(seed);
        Map<String, Cluster.Node> nodes = QuestionsSource.read(before).nodes();
        String zone = nodes.values().iterator().next().in("zone");
        World lost = before;
        List<Tree> back = new ArrayList<>();
        for (Cluster.Node node : nodes.values()) {
            if (node.in("zone").equals(zone)) {
                back.add(before.one("Node", node.name()));
                lost = lost.removeNode(node.name());
            }
        }
        World healed = PlacingPropertiesTest.placed(lost, dice);
        World again = PlacingPropertiesTest.placed(healed.add(back), dice);
        boolean fixes =
                before.bound().stream().allMatch(pod -> Engine.UNDER_TEST.mayBeEvicted(before, pod))
                        && before.all("Replica").isEmpty()
                        && !before.policy().toString().contains("keep: \"Survive\"");
        noGoalIsWorse(evictedInTurn(evictedInTurn(again, dice), dice), fixes ? before : again);
    }

    private static SmallCluster twoOfThreeInOneZone(String keep) {
        return new SmallCluster()
                .nodes("a1", "a2", "b1", "c1")
                .enforce(
                        "replication: {factor: 3}, survive: [{lose: {zone: 1}}], disruption: {keep: %s}"
                                .formatted(keep))
                .db("db-0@a1", "db-1@a2", "db-2@b1");
    }

    @Test
    void evictionsThatWouldMendAGoalAreRefusedWhereEachMustKeepIt() {
        SmallCluster cluster = twoOfThreeInOneZone("Survive");
        cluster.zonal("db-1", "a");

        assertThat(Answers.evict(cluster, "db-1").allowed()).isFalse();
        assertThat(Answers.evict(twoOfThreeInOneZone("Quorum"), "db-1").allowed()).isTrue();
    }

    @Test
    void copiesStayWhereTheyAreWhenTheirMemberLeaves() {
        SmallCluster cluster =
                twoOfThreeInOneZone("Quorum").replicated("db-1", Amount.Word.Any, "a1", "a2");
        assertThat(Answers.results(cluster)).containsExactly(Result.FAIL);

        cluster.change("db-1", pod -> pod.node = Optional.of("c1"));

        assertThat(Answers.results(cluster)).containsExactly(Result.FAIL);
    }

    /** After a failure that a goal allows members to restart from, what it keeps works again. */
    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void membersStartElsewhereWhereAGoalSaysSo(long seed) {
        SplittableRandom dice = new SplittableRandom(seed);
        World before = running(seed);
        Cluster cluster = QuestionsSource.read(before);
        List<Tree> roles = before.policy().at("spec", "roles").items();
        for (Engine.GoalAnswer answer : Engine.UNDER_TEST.goals(before)) {
            Role role =
                    roles.stream()
                            .map(Role::new)
                            .filter(one -> one.name.equals(answer.role()))
                            .findFirst()
                            .orElseThrow();
            Role.Goal goal = role.goals.get(answer.goal());
            // A member whose copies are all lost would move to another rack, and so into groups
            // whose data it never had.
            boolean changesRack =
                    !role.rackDomain.isEmpty()
                            && role.rackLabel.isEmpty()
                            && !before.all("Replica").isEmpty();
            if (goal.failover() && !changesRack && answer.result() == Engine.Result.HOLD) {
                List<Failure> failures = new ArrayList<>(Failure.exactly(cluster, goal.lose()));
                Failure failure = failures.get(dice.nextInt(failures.size()));
                World after = before;
                for (String node : failure.nodes()) {
                    after = after.removeNode(node);
                }
                after = PlacingPropertiesTest.placed(after, dice);
                count[1]++;
                assertThat(new ReferenceModel(after).works(role.name, goal))
                        .as("%s%nafter %s%n%s", answer, failure, after)
                        .isTrue();
            }
        }
    }

    /**
     * From one member to nine on nine nodes in three zones, wherever an even spread would hold.
     * Racks are pinned to zones, as operators do: else two may begin in one zone and fill it.
     *
     * <p>Of the allowed nodes each member gets one with the best score, and of those the emptiest,
     * as kube-scheduler prefers. A random one may crowd a node as long as the goals hold, and local
     * volumes keep the crowd there.
     */
    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void growingDatabasesEndWhereTheGoalsHold(long seed) {
        World grown = RandomWorlds.growing(seed);
        Role role = new Role(grown.policy().at("spec", "roles").items().getFirst());
        World even = grown;
        for (int member = 0; member < 9; member++) {
            List<Tree> pod = RandomPolicy.member(0, 0, member, "local");
            String name = World.name(pod.getFirst());
            grown = spread(PlacingPropertiesTest.withPinnedRacks(grown.add(pod)), name);
            even = even.add(pod).bind(name, "n" + member);
            boolean whole = member + 1 >= role.factor && grown.pending().isEmpty();
            if (whole && new ReferenceModel(even).allHold()) {
                count[1]++;
                assertThat(PlacingPropertiesTest.allHold(grown))
                        .as("%d members%n%s", member + 1, grown)
                        .isTrue();
            }
        }
    }

    private static World spread(World world, String pod) {
        Comparator<String> score =
                Comparator.comparingInt(node -> ProductEngine.score(world, pod, node));
        return Engine.UNDER_TEST.allowedNodes(world, pod, false).stream()
                .max(score.thenComparingLong(node -> -podsOn(world, node)))
                .map(node -> world.bind(pod, node))
                .orElse(world);
    }

    private static long podsOn(World world, String node) {
        return world.all("Pod").stream()
                .filter(pod -> pod.at("spec", "nodeName").text("").equals(node))
                .count();
    }
}
