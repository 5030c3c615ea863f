package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.oracle.ReportedWorld.Group;
import dev.holdfast.oracle.ReportedWorld.Pod;
import dev.holdfast.oracle.ReportedWorld.State;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The engine against the enumeration of all failures, choices and unknowns of reported groups.
 *
 * <p>{@code -Dholdfast.worlds=1000000} tries more worlds.
 */
final class ReportedGroupsComparisonTest {
    private static final int WORLDS = Integer.getInteger("holdfast.worlds", 1500);
    private static final List<String> OPERATIONS = List.of("Read", "Write", "Data");

    @Test
    void goalsHoldAndFailAsEnumerationSays() {
        Map<Result, Integer> seen = new EnumMap<>(Result.class);
        for (int seed = 0; seed < WORLDS; seed++) {
            Random random = new Random(seed);
            ReportedWorld world = ReportedWorld.of(random);
            int zones = random.nextInt(2);
            int nodes = zones == 0 ? 1 + random.nextInt(2) : random.nextInt(4) / 3;
            String keep = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
            Result expected =
                    inAllCompletions(
                            world, late -> survives(world, keep, failures(zones, nodes), late));

            String lose = (zones > 0 ? "zone: 1," : "") + (nodes > 0 ? "node: " + nodes : "");
            String goal = ", survive: [{lose: {%s}, keep: [%s]}]".formatted(lose, keep);
            assertThat(Answers.goal(cluster(world, goal)).result())
                    .as("seed %d:%s in %s", seed, goal, world)
                    .isEqualTo(expected);
            seen.merge(expected, 1, Integer::sum);
        }
        assertThat(seen).containsOnlyKeys(Result.values());
        assertThat(seen.get(Result.HOLD)).isGreaterThan(WORLDS / 10);
    }

    @Test
    void aMemberGoesWithoutAnOutageExactlyIfAllItsGroupsKeepWorking() {
        int allowed = 0;
        for (int seed = 0; seed < WORLDS; seed++) {
            ReportedWorld world = ReportedWorld.of(new Random(seed));
            Pod pod = world.pods().getFirst();
            Result expected = inAllCompletions(world, late -> worksWithout(world, pod, late));

            EvictionAnswer answer = Answers.evict(cluster(world, ""), pod.name());
            assertThat(answer.allowed() && answer.outages().isEmpty())
                    .as("seed %d: %s in %s", seed, answer, world)
                    .isEqualTo(expected == Result.HOLD);
            if (expected == Result.UNKNOWN) {
                assertThat(answer.result()).as("seed %d", seed).isEqualTo(EvictionResult.UNKNOWN);
            }
            allowed += expected == Result.HOLD ? 1 : 0;
        }
        assertThat(allowed).isBetween(WORLDS / 10, WORLDS * 9 / 10);
    }

    private static boolean survives(
            ReportedWorld world, String keep, List<Predicate<Pod>> failures, Set<Pod> late) {
        return world.groups().stream()
                .allMatch(group ->
                        failures.stream()
                                .allMatch(lost -> ReportedWorld.keeps(group, keep, lost, late)));
    }

    private static boolean worksWithout(ReportedWorld world, Pod pod, Set<Pod> late) {
        return world.groups().stream()
                .filter(group -> group.members().contains(pod))
                .allMatch(group ->
                        ReportedWorld.keeps(group, "Read", pod::equals, late)
                                && ReportedWorld.keeps(group, "Write", pod::equals, late));
    }

    /** Each member that has restarted may be current or behind. */
    private static Result inAllCompletions(ReportedWorld world, Predicate<Set<Pod>> holds) {
        List<Pod> restarted =
                world.pods().stream().filter(pod -> pod.state() == State.RESTARTED).toList();
        Set<Boolean> answers =
                ReportedWorld.subsets(restarted).stream()
                        .map(late -> holds.test(Set.copyOf(late)))
                        .collect(Collectors.toSet());
        if (answers.size() > 1) {
            return Result.UNKNOWN;
        }
        return answers.contains(true) ? Result.HOLD : Result.FAIL;
    }

    private static List<Predicate<Pod>> failures(int zones, int nodes) {
        List<Predicate<Pod>> all = new ArrayList<>();
        for (String zone : zones == 0 ? List.of("none") : List.of("a", "b", "c")) {
            for (List<String> some : ReportedWorld.subsets(ReportedWorld.NODES)) {
                if (some.size() == nodes) {
                    all.add(pod -> pod.node().startsWith(zone) || some.contains(pod.node()));
                }
            }
        }
        return all;
    }

    private static SmallCluster cluster(ReportedWorld world, String goal) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes(ReportedWorld.NODES.toArray(String[]::new))
                        .enforce("replication: {factor: 3}" + goal);
        List<Object> members = new ArrayList<>();
        for (Pod pod : world.pods()) {
            if (pod.state() == State.WITHOUT_POD) {
                continue;
            }
            members.add(
                    Map.of(
                            "pod", pod.name(),
                            "uid", pod.state() == State.RESTARTED ? "earlier" : pod.name(),
                            "current", pod.current(),
                            "votes", pod.votes(),
                            "electable", pod.electable(),
                            "witness", pod.witness()));
            if (pod.state() != State.GONE) {
                cluster.db(pod.name() + "@" + pod.node())
                        .local(pod.name(), pod.node())
                        .change(pod.name(), fields -> fields.ready = pod.state() != State.DOWN);
            }
        }
        Map<String, Object> spec =
                Map.of(
                        "observedAt", Answers.NOW.toString(),
                        "members", members,
                        "groups", world.groups().stream().map(it -> group(it)).toList());
        return cluster.report(new DataReport("ns", "r", ReportDocument.SPEC.read(spec)));
    }

    private static Map<String, Object> group(Group group) {
        Map<String, Object> tree = new HashMap<>();
        tree.put("name", "group");
        tree.put("members", names(group.members(), pod -> pod.state() != State.WITHOUT_POD));
        tree.put("withoutPod", names(group.members(), pod -> pod.state() == State.WITHOUT_POD));
        tree.put("behind", names(group.behind(), _ -> true));
        tree.put("copies", group.copies());
        tree.put("read", group.read());
        tree.put("write", group.write());
        tree.put("quorum", group.quorum());
        tree.put("choose", group.choose());
        tree.put("perRack", group.perRack());
        tree.values().removeIf(Integer.valueOf(0)::equals);
        tree.put("data", group.data());
        tree.put("inMemory", group.inMemory());
        if (group.racks()) {
            tree.put(
                    "racks",
                    group.members().stream().collect(Collectors.toMap(Pod::name, Pod::rack)));
        }
        return tree;
    }

    private static List<String> names(List<Pod> pods, Predicate<Pod> wanted) {
        return pods.stream().filter(wanted).map(Pod::name).toList();
    }
}
