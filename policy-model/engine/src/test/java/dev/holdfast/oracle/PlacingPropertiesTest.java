package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What placements must come to, whatever rules lead there. */
class PlacingPropertiesTest {
    /** The most placements that are tried for one world. */
    private static final int LEAVES = 500;

    static LongStream seeds() {
        return RandomWorlds.seeds(1);
    }

    /** Each pending member on a random one of its allowed nodes, one after the other. */
    static World placed(World world, SplittableRandom dice) {
        World placed = world;
        for (String pod : world.pending()) {
            List<String> allowed = List.copyOf(Engine.UNDER_TEST.allowedNodes(placed, pod, false));
            if (!allowed.isEmpty()) {
                placed = placed.bind(pod, allowed.get(dice.nextInt(allowed.size())));
            }
        }
        return placed;
    }

    static boolean allHold(World world) {
        return Engine.UNDER_TEST.goals(world).stream()
                .allMatch(goal -> goal.result() == Engine.Result.HOLD);
    }

    /**
     * Placements reach what can be reached with local volumes: no other volume is known before it
     * is made. Racks are pinned to zones, as operators do. Beside members without a vote there is
     * room on every node, and only reads and writes are asked. The examples below say why.
     */
    @ParameterizedTest(name = "world {0}")
    @MethodSource("seeds")
    void membersPlacedInTurnReachGoalsThatCanBeReached(long seed) {
        World world = withVotesToKeep(withPinnedRacks(RandomWorlds.fresh(seed)));
        World placed = placed(world, new SplittableRandom(seed));
        if (!allHold(placed)) {
            assertThat(anyHolds(withLocalVolumes(world), new int[] {LEAVES}))
                    .as("%s%n%s", Engine.UNDER_TEST.goals(placed), placed)
                    .isFalse();
        }
    }

    /** A rack moves as one, also where its members would do better apart. */
    @Test
    void membersOfARackStayTogether() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "c1", "d1")
                        .enforce(
                                "replication: {by: Any, factor: 4, rack: {domain: zone, label: rack}}, survive: [{lose: {zone: 1}}]")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3");
        assertThat(Answers.allowed(cluster, "db-3")).containsExactly("d1");

        for (int i = 0; i < 4; i++) {
            String rack = "r" + i % 3;
            cluster.change("db-" + i, pod -> pod.labels = Map.of("app", "db", "rack", rack));
        }
        assertThat(Answers.allowed(cluster, "db-3")).containsExactly("a1", "a2");
    }

    /**
     * A volume that is not made yet is lost with its node, so its member looks as if it could not
     * restart in any zone, and the third of a zone is as good as the first.
     */
    @Test
    void aMemberWithoutItsVolumeCountsAsUnableToRestart() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "b2", "c1", "c2")
                        .enforce(
                                "replication: {factor: 5}, survive: [{lose: {zone: 1, node: 1}, after: Failover}]")
                        .db("db-0@a1", "db-1@a2", "db-2@b1", "db-3@b2", "db-4");
        List.of("db-0", "db-1").forEach(pod -> cluster.zonal(pod, "a"));
        List.of("db-2", "db-3").forEach(pod -> cluster.zonal(pod, "b"));
        cluster.storageClass("zonal", false, "a", "b", "c").unbound("db-4", "zonal");

        assertThat(Answers.allowed(cluster, "db-4")).contains("a1", "c1");
    }

    /**
     * Members to come are spread by their votes. So db-2, which has none, and db-3 are expected in
     * one zone, its loss takes two copies, and no place for db-1 looks better than another.
     */
    @Test
    void copiesWithoutAVoteAreNotSpread() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1", "d1")
                        .enforce(
                                "replication: {factor: 3, nonVoting: {matchLabels: {vote: none}}}, survive: [{lose: {zone: 1}, keep: [Acked]}]")
                        .db("db-0@a1", "db-1", "db-2", "db-3")
                        .change("db-2", pod -> pod.labels = Map.of("app", "db", "vote", "none"));

        assertThat(Answers.allowed(cluster, "db-1")).containsExactly("a1", "b1", "c1", "d1");
    }

    /** Roles with members without a vote keep reads and writes, and have no spread. */
    private static World withVotesToKeep(World world) {
        List<Object> roles = new ArrayList<>();
        for (Tree role : world.policy().at("spec", "roles").items()) {
            boolean silent = role.at("replication", "nonVoting").present();
            List<Object> goals = new ArrayList<>();
            for (Tree goal : role.at("survive").items()) {
                goals.add((silent ? goal.with(null, "keep") : goal).value());
            }
            Tree plain = silent ? role.with(null, "spread") : role;
            roles.add(plain.with(goals, "survive").value());
        }
        return new World(world.objects(), world.policy().with(roles, "spec", "roles"));
    }

    /** Members with a rack label may run in one zone only, another one for each rack. */
    static World withPinnedRacks(World world) {
        if (!world.policy().toString().contains("label: \"rack\"")) {
            return world;
        }
        List<String> zones =
                QuestionsSource.read(world).nodes().values().stream()
                        .map(node -> node.in("zone"))
                        .distinct()
                        .sorted()
                        .toList();
        World pinned = world;
        for (String pod : world.pending()) {
            String rack = world.one("Pod", pod).at("metadata", "labels", "rack").text("");
            String zone = zones.get(Integer.parseInt(rack.substring(1)) % zones.size());
            pinned =
                    pinned.change(
                            "Pod",
                            pod,
                            tree ->
                                    tree.with(
                                            zone, "spec", "nodeSelector", KubernetesObjects.ZONE));
        }
        return pinned;
    }

    private static World withLocalVolumes(World world) {
        World local = world;
        for (Tree claim : world.all("PersistentVolumeClaim")) {
            local =
                    local.change(
                            "PersistentVolumeClaim",
                            World.name(claim),
                            tree -> tree.with("local", "spec", "storageClassName"));
        }
        return local;
    }

    /** Whether the goals hold in any placement; of nodes that are alike one is tried. */
    private static boolean anyHolds(World world, int[] left) {
        if (world.pending().isEmpty()) {
            return left[0]-- > 0 && new ReferenceModel(world).allHold();
        }
        String pod = world.pending().getFirst();
        Set<Object> tried = new HashSet<>();
        for (String node : new ReferenceModel(world).places(pod).possible(false)) {
            Tree labels = world.one("Node", node).at("metadata", "labels");
            Object kind =
                    List.of(
                            labels.with("", "kubernetes.io/hostname"),
                            world.all("Pod").stream()
                                    .filter(on -> on.at("spec", "nodeName").text("").equals(node))
                                    .toList());
            if (left[0] > 0 && tried.add(kind) && anyHolds(world.bind(pod, node), left)) {
                return true;
            }
        }
        return false;
    }
}
