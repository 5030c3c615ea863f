package dev.holdfast.oracle;

import dev.holdfast.testkit.Effort;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Small clusters with a policy, the same for the same seed. */
final class RandomWorlds {
    /** The most ways to fill in what is unknown. */
    private static final int COMPLETIONS = 60;

    private final SplittableRandom dice;
    private final RandomPolicy policies;

    private RandomWorlds(long seed) {
        dice = new SplittableRandom(seed);
        policies = new RandomPolicy(dice);
    }

    /**
     * The seeds that a test tries; {@code holdfast.worlds} says how many, and this is its share.
     */
    static LongStream seeds(int share) {
        return LongStream.range(
                0, (long) share * Integer.getInteger("holdfast.worlds", Effort.of(30, 100)));
    }

    /** All nodes are fine, no member has a node yet, and nothing is unknown. */
    static World fresh(long seed) {
        RandomWorlds worlds = new RandomWorlds(seed);
        while (true) {
            World world = worlds.policies.draw();
            if (world.all("PersistentVolumeClaim").stream()
                    .noneMatch(claim ->
                            claim.at("spec", "storageClassName").text("").equals("opaque"))) {
                return worlds.withNodes(world);
            }
        }
    }

    /** Three zones with three nodes each, and a policy without members yet. */
    static World growing(long seed) {
        World world = new RandomWorlds(seed).policies.growing();
        for (int i = 0; i < 9; i++) {
            world = world.add(List.of(node("n" + i, "z" + i % 3, "r" + i / 3)));
        }
        return world;
    }

    private static Tree node(String name, String zone, String rack) {
        return KubernetesObjects.node(name)
                .with(zone, "metadata", "labels", KubernetesObjects.ZONE)
                .with(rack, "metadata", "labels", KubernetesObjects.RACK);
    }

    /** Some members run, and there may be any trouble. */
    static World troubled(long seed) {
        RandomWorlds worlds = new RandomWorlds(seed);
        while (true) {
            World world = worlds.withTroubles(worlds.withNodes(worlds.policies.draw()));
            world = seed % 10 == 9 ? withoutItsFirstZone(world) : world;
            if (Completions.count(QuestionsSource.read(world)) <= COMPLETIONS) {
                return world;
            }
        }
    }

    /** All nodes of a zone are deleted, unless there is no other. */
    static World withoutItsFirstZone(World world) {
        List<Cluster.Node> nodes = List.copyOf(QuestionsSource.read(world).nodes().values());
        String zone = nodes.getFirst().in("zone");
        World left = world;
        for (Cluster.Node node : nodes) {
            left = node.in("zone").equals(zone) ? left.removeNode(node.name()) : left;
        }
        return left.all("Node").isEmpty() ? world : left;
    }

    private World withNodes(World world) {
        int zones = dice.nextInt(5) == 0 ? dice.nextInt(1, 3) : dice.nextInt(3, 5);
        int count = dice.nextInt(dice.nextInt(3) == 0 ? 1 : 4, 10);
        World with = world;
        for (int i = 0; i < count; i++) {
            String zone = "z" + (dice.nextInt(4) == 0 ? dice.nextInt(zones) : i % zones);
            with = with.add(List.of(node("n" + i, zone, "r" + dice.nextInt(2))));
        }
        return with;
    }

    private boolean chance(int percent) {
        return dice.nextInt(100) < percent;
    }

    private World withTroubles(World world) {
        World changed = world;
        List<String> nodes = world.all("Node").stream().map(World::name).toList();
        for (String pod : world.pending()) {
            changed =
                    chance(75) ? changed.bind(pod, nodes.get(dice.nextInt(nodes.size()))) : changed;
            changed = member(changed, pod);
        }
        int percent = chance(50) ? 20 : 0;
        for (String node : nodes) {
            changed = chance(percent) ? trouble(changed, node) : changed;
        }
        for (Tree replica : chance(40) ? changed.all("Replica") : List.<Tree>of()) {
            String field = policies.pick("failedAt", "healthyAt", "none", "none");
            @Nullable String value = field.equals("failedAt") ? "2026-01-02T00:00:00Z" : null;
            changed =
                    changed.change(
                            "Replica",
                            World.name(replica),
                            tree -> tree.with(value, "spec", field));
        }
        return changed;
    }

    private World member(World world, String pod) {
        return switch (dice.nextInt(30)) {
            case 0 -> world.delete(pod);
            case 1 -> world.change("Pod", pod, tree -> World.status(tree, false));
            case 2 ->
                    world.change(
                            "Pod",
                            pod,
                            tree ->
                                    tree.with(
                                            "2026-01-01T00:00:00Z",
                                            "metadata",
                                            "deletionTimestamp"));
            case 3, 4 -> world.recreate(pod);
            case 5 ->
                    world.change(
                            "Pod",
                            pod,
                            tree ->
                                    tree.with(
                                            Tree.yaml("{topology.kubernetes.io/zone: z0}").value(),
                                            "spec",
                                            "nodeSelector"));
            case 6 ->
                    world.change(
                            "Pod",
                            pod,
                            tree ->
                                    tree.with(
                                            Tree.yaml("[{key: dedicated, operator: Exists}]")
                                                    .value(),
                                            "spec",
                                            "tolerations"));
            default -> world;
        };
    }

    private World trouble(World world, String node) {
        return switch (dice.nextInt(7)) {
            case 0, 1 -> world.notReady(node);
            case 2 -> world.cordon(node);
            case 3 -> tainted(world, node, "dedicated");
            case 4 -> tainted(world, node, "node.cilium.io/agent-not-ready");
            case 5 -> tainted(world, node, "node.kubernetes.io/out-of-service");
            default ->
                    world.change(
                            "Node",
                            node,
                            tree -> tree.with(null, "metadata", "labels", KubernetesObjects.ZONE));
        };
    }

    private static World tainted(World world, String node, String key) {
        String taints = "[{key: %s, effect: NoExecute}]".formatted(key);
        return world.change(
                "Node", node, tree -> tree.with(Tree.yaml(taints).value(), "spec", "taints"));
    }
}
