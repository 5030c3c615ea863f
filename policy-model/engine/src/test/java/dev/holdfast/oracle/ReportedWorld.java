package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A random database with a report, and what works in it by plain counting. It uses no engine. */
record ReportedWorld(List<Pod> pods, List<Group> groups) {
    static final List<String> NODES = List.of("a1", "a2", "b1", "b2", "c1", "c2");

    enum State {
        UP,
        DOWN,
        GONE,
        RESTARTED,
        WITHOUT_POD
    }

    record Pod(
            String name,
            String node,
            State state,
            boolean current,
            int votes,
            boolean electable,
            boolean witness,
            String rack) {}

    /** A number of 0 is absent, but for {@code data}. */
    record Group(
            List<Pod> members,
            List<Pod> behind,
            Map<String, Integer> copies,
            int read,
            int write,
            int quorum,
            int data,
            int choose,
            boolean racks,
            int perRack,
            boolean inMemory) {}

    static ReportedWorld of(Random random) {
        boolean rules = random.nextInt(3) == 0;
        List<Pod> pods = new ArrayList<>();
        for (int i = 2 + random.nextInt(5); i > 0; i--) {
            String node = NODES.get(random.nextInt(NODES.size()));
            State[] states = State.values();
            State state =
                    pods.isEmpty() || random.nextInt(4) > 0
                            ? State.UP
                            : states[random.nextInt(states.length)];
            boolean plain = rules || state == State.WITHOUT_POD || random.nextInt(3) > 0;
            pods.add(
                    new Pod(
                            "db-" + pods.size(),
                            node,
                            state,
                            random.nextInt(10) > 0,
                            plain ? 1 : random.nextInt(3),
                            plain || random.nextBoolean(),
                            !plain && random.nextInt(4) == 0,
                            random.nextInt(5) > 0 ? node.substring(0, 1) : "x"));
        }
        List<Group> groups = new ArrayList<>();
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            groups.add(group(random, pods, rules, groups.isEmpty()));
        }
        return new ReportedWorld(pods, groups);
    }

    private static Group group(Random random, List<Pod> pods, boolean rule, boolean all) {
        List<Pod> members = new ArrayList<>(pods);
        Collections.shuffle(members, random);
        members = members.subList(0, all ? pods.size() : 1 + random.nextInt(pods.size()));
        List<Pod> own = members.stream().filter(pod -> pod.state != State.WITHOUT_POD).toList();
        Map<String, Integer> copies = new HashMap<>();
        own.stream()
                .filter(_ -> !rule && random.nextInt(8) == 0)
                .forEach(pod -> copies.put(pod.name, 2));
        int choose = rule ? 1 + random.nextInt(Math.min(4, members.size())) : 0;
        int half = (rule ? choose : members.size()) / 2 + 1;
        boolean racks = rule && random.nextBoolean();
        return new Group(
                members,
                own.stream().filter(_ -> random.nextInt(12) == 0).toList(),
                copies,
                1 + random.nextInt(half),
                1 + random.nextInt(half),
                random.nextBoolean() ? 0 : half,
                List.of(0, 2, 1, 1, 1, 1).get(random.nextInt(6)),
                choose,
                racks,
                racks ? random.nextInt(3) : 0,
                random.nextInt(5) == 0);
    }

    /**
     * Whether one group keeps an operation without some nodes, while these pods are behind, too.
     */
    static boolean keeps(Group group, String operation, Predicate<Pod> lost, Set<Pod> late) {
        return sets(group).stream().allMatch(set -> keeps(group, set, operation, lost, late));
    }

    private static boolean keeps(
            Group group, List<Pod> set, String operation, Predicate<Pod> lost, Set<Pod> late) {
        Predicate<Pod> current =
                pod ->
                        pod.state == State.RESTARTED
                                ? !late.contains(pod)
                                : pod.current && !group.behind.contains(pod);
        Predicate<Pod> lives =
                pod -> pod.state != State.GONE && pod.state != State.WITHOUT_POD && !lost.test(pod);
        // In a rule, a member that is behind is down.
        Predicate<Pod> up =
                lives.and(pod -> pod.state != State.DOWN)
                        .and(pod -> group.choose == 0 || current.test(pod));
        ToIntFunction<Pod> copies = pod -> pod.witness ? 0 : group.copies.getOrDefault(pod.name, 1);
        if (operation.equals("Data")) {
            Predicate<Pod> kept = pod -> !group.inMemory || pod.state != State.DOWN;
            return sum(set, lives.and(current).and(kept), copies) >= group.data;
        }
        Predicate<Pod> serves = up.and(current).and(pod -> pod.votes > 0 && !pod.witness);
        int needed = Math.max(group.data, operation.equals("Read") ? group.read : group.write);
        return sum(set, up, Pod::votes) >= group.quorum
                && sum(set, serves, copies) >= needed
                && set.stream()
                        .anyMatch(serves.and(pod -> pod.electable || pod.state == State.RESTARTED));
    }

    private static int sum(List<Pod> set, Predicate<Pod> counts, ToIntFunction<Pod> weight) {
        return set.stream().filter(counts).mapToInt(weight).sum();
    }

    /** The sets of members that may hold one piece of data. */
    private static List<List<Pod>> sets(Group group) {
        if (group.choose == 0) {
            return List.of(group.members);
        }
        List<List<Pod>> all =
                subsets(group.members).stream().filter(set -> set.size() == group.choose).toList();
        if (!group.racks) {
            return all;
        }
        if (group.perRack == 0) {
            int most = all.stream().mapToInt(set -> byRack(set).size()).max().orElseThrow();
            return all.stream().filter(set -> byRack(set).size() == most).toList();
        }
        ToIntFunction<List<Pod>> fullest = set -> Collections.max(byRack(set).values());
        int limit = Math.max(group.perRack, all.stream().mapToInt(fullest).min().orElseThrow());
        return all.stream().filter(set -> fullest.applyAsInt(set) <= limit).toList();
    }

    private static Map<String, Integer> byRack(List<Pod> set) {
        return set.stream().collect(Collectors.toMap(Pod::rack, _ -> 1, Integer::sum));
    }

    static <T> List<List<T>> subsets(List<T> all) {
        return IntStream.range(0, 1 << all.size())
                .mapToObj(bits ->
                        IntStream.range(0, all.size())
                                .filter(i -> (bits >> i & 1) == 1)
                                .mapToObj(all::get)
                                .toList())
                .toList();
    }
}
