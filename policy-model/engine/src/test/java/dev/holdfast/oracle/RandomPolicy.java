package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Draws policies, and pending pods for them. */
record RandomPolicy(SplittableRandom dice) {

    /** A policy in a cluster without nodes: admission would accept it, and its members wait. */
    World draw() {
        while (true) {
            World world = any();
            if (canHold(world)) {
                return world;
            }
        }
    }

    /** A policy whose members may be any number, without members. */
    World growing() {
        while (true) {
            World world = any();
            List<Tree> roles = world.policy().at("spec", "roles").items();
            if (roles.size() == 1 && new Role(roles.getFirst()).any() && canHold(world)) {
                return new World(List.of(), world.policy());
            }
        }
    }

    private World any() {
        boolean racks = dice.nextInt(5) == 0;
        String domains =
                """
                - {name: zone, key: topology.kubernetes.io/zone, onMissing: %s}
                %s- {name: node, key: kubernetes.io/hostname}
                """
                        .formatted(
                                pick("Deny", "Deny", "Alone"),
                                racks ? "- {name: rack, key: example.com/rack}\n" : "");
        String storage = pick("", "local", "local", "zonal", "zonal", "replicated", "opaque");
        String locality =
                pick("", "dataLocality: {mode: Preferred}", "dataLocality: {mode: Required}");
        List<Tree> objects = new ArrayList<>();
        List<Object> roles = new ArrayList<>();
        int count = dice.nextInt(6) == 0 ? 2 : 1;
        for (int number = 0; number < count; number++) {
            // Two roles of the same pods, as controllers and brokers of Kafka.
            boolean shared = number == 1 && dice.nextBoolean();
            Shape shape = shape();
            roles.add(
                    Tree.yaml(role(number, shared ? 0 : number, shape, racks) + locality).value());
            for (int i = 0; !shared && i < shape.groups() * shape.members(); i++) {
                objects.addAll(member(number, i / shape.members(), i % shape.members(), storage));
            }
        }
        Tree policy =
                Tree.yaml(
                                """
                                apiVersion: holdfast.dev/v1alpha1
                                kind: DataPlacementPolicy
                                metadata: {name: random, namespace: db}
                                spec: {enforcement: Enforce, selector: {matchLabels: {app: store}}}
                                """)
                        .with(Tree.yaml(domains).value(), "spec", "domains")
                        .with(roles, "spec", "roles");
        return new World(objects, policy);
    }

    /** How many members hold the same data, and who says so. */
    private record Shape(String replication, int groups, int members) {}

    private Shape shape() {
        int factor = pick(1, 2, 3, 3, 3, 3, 4, 5, 5);
        String any = "{factor: %d, by: Any%s}";
        return switch (dice.nextInt(13)) {
            case 0, 1, 2 -> {
                String rack =
                        pick(
                                ", rack: {domain: zone}",
                                ", rack: {domain: zone, label: rack}",
                                ", rack: {domain: zone, max: 1}",
                                ", rack: {domain: zone, max: 2}");
                yield new Shape(any.formatted(factor, rack), 1, factor + dice.nextInt(3));
            }
            case 3 -> new Shape(any.formatted(factor, ""), 1, factor + dice.nextInt(3));
            case 4, 5 -> new Shape("{factor: %d}".formatted(factor), 1, factor);
            case 6 -> new Shape("{factor: 3, by: Labels, labels: [shard]}", 2, 3);
            case 7 -> new Shape("{factor: 2, by: Pattern, pattern: '-([0-9]+)-[0-9]+$'}", 2, 2);
            case 8 -> {
                int units = pick(1, 2);
                yield new Shape(
                        "{factor: %d, erasure: {data: %d, parity: %d}, unitsPerMember: %d}"
                                .formatted(4 * units, 4 * units - 2, 2, units),
                        1,
                        4);
            }
            case 9 -> new Shape("{factor: 3, witness: {matchLabels: {kind: third}}}", 1, 3);
            case 10 -> new Shape("{factor: 3, nonVoting: {matchLabels: {kind: third}}}", 1, 4);
            case 11 -> new Shape("{factor: 5, votes: {label: votes}}", 1, 5);
            default -> new Shape("{factor: 5, external: 2}", 1, 3);
        };
    }

    private String role(int number, int pods, Shape shape, boolean racks) {
        String quorum =
                pick(
                        "",
                        "",
                        "",
                        "",
                        "read: One, write: One",
                        "write: All",
                        "read: 2, write: 2",
                        "acks: 2");
        String goals = goal(racks) + (dice.nextBoolean() ? ", " + goal(racks) : "");
        String spread =
                pick(
                        "",
                        "",
                        "{domain: node, max: 1, mode: Required}",
                        "{domain: node, max: 2, mode: Required}",
                        "{domain: zone, max: 2, mode: Required}",
                        "{domain: node, max: 1, mode: Preferred}");
        return """
        name: role-%d
        selector: {matchLabels: {role-%d: 'yes'}}
        replication: %s
        quorum: {%s}
        survive: [%s]
        spread: [%s]
        disruption: {keep: %s}
        """
                .formatted(
                        number,
                        pods,
                        shape.replication(),
                        shape.replication().contains("factor: 1,") ? "" : quorum,
                        goals,
                        spread,
                        pick("Quorum", "Quorum", "Quorum", "Survive"));
    }

    private String goal(boolean racks) {
        String lose =
                racks && dice.nextInt(3) == 0
                        ? "rack: 1"
                        : pick("zone: 1", "zone: 1", "node: 1", "node: 2", "zone: 1, node: 1");
        String keep =
                pick(
                        "",
                        "",
                        "",
                        ", keep: [Data]",
                        ", keep: [Read, Data]",
                        ", keep: [Write, Acked]");
        return "{lose: {%s}%s%s}"
                .formatted(lose, keep, pick("", "", ", after: Now", ", after: Failover"));
    }

    /** A pending pod with its claim, if its data is on volumes. */
    static List<Tree> member(int role, int shard, int index, String storage) {
        String name = "store%d-%d-%d".formatted(role, shard, index);
        Map<String, String> labels =
                Map.of(
                        "app",
                        "store",
                        "role-" + role,
                        "yes",
                        "shard",
                        "s" + shard,
                        "rack",
                        "r" + index % 3,
                        "votes",
                        index == 0 ? "2" : index == 2 ? "0" : "1",
                        "kind",
                        index == 2 ? "third" : "other");
        Tree pod = KubernetesObjects.pod(name, labels);
        if (storage.isEmpty()) {
            return List.of(pod);
        }
        String claim = "data-" + name;
        String volumes = "[{name: data, persistentVolumeClaim: {claimName: %s}}]".formatted(claim);
        return List.of(
                pod.with(Tree.yaml(volumes).value(), "spec", "volumes"),
                KubernetesObjects.claim(claim, storage, labels));
    }

    /** "Refused at admission: what no placement can hold", not even a zone for each member. */
    private static boolean canHold(World world) {
        World roomy = world;
        for (Tree claim : world.all("PersistentVolumeClaim")) {
            if (claim.at("spec", "storageClassName").text("").equals("opaque")) {
                roomy =
                        roomy.change(
                                "PersistentVolumeClaim",
                                World.name(claim),
                                tree -> tree.with("zonal", "spec", "storageClassName"));
            }
        }
        for (String pod : world.pending()) {
            String node = "n-" + pod;
            Tree own =
                    KubernetesObjects.node(node)
                            .with(node, "metadata", "labels", KubernetesObjects.ZONE);
            roomy =
                    roomy.add(List.of(own.with("r", "metadata", "labels", KubernetesObjects.RACK)))
                            .bind(pod, node);
        }
        return new ReferenceModel(roomy).allHold();
    }

    @SafeVarargs
    final <T> T pick(T... options) {
        return options[dice.nextInt(options.length)];
    }
}
