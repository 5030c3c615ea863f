package dev.holdfast.oracle;

import dev.holdfast.oracle.Cluster.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The goals of a role once the rest of a pod's groups runs: pending members where they may, missing
 * ones anywhere, one by one, each on a fresh node of the zone (then rack) where the group has
 * fewest.
 */
final class Rest {
    private final Cluster cluster;
    private final Role role;
    private final Member pod;
    private final List<String> outer;

    Rest(Cluster cluster, Role role, Member pod) {
        this.cluster = cluster;
        this.role = role;
        this.pod = pod;
        outer =
                cluster.domains().stream()
                        .map(Cluster.Domain::name)
                        .filter(name -> !name.equals("node"))
                        .toList();
    }

    /** By goal, the worst over the pod's groups: 0 holds, -1 unknown, else twice the margin. */
    List<Integer> goals() {
        List<Integer> goals = new ArrayList<>(role.goals.stream().map(goal -> 0).toList());
        List<Member> placed =
                cluster.members().stream().filter(Member::placed).filter(role::has).toList();
        for (List<Member> group : Groups.declared(role, placed)) {
            if (group.contains(pod)) {
                List<Integer> ofGroup = goals(group);
                for (int i = 0; i < goals.size(); i++) {
                    goals.set(i, Math.min(goals.get(i), ofGroup.get(i)));
                }
            }
        }
        return goals;
    }

    private List<Integer> goals(List<Member> group) {
        int present = role.unitsOf(group).votes();
        Role sized = role.any() ? role : role.ofSize(present);
        Cluster whole = cluster;
        List<Member> members = new ArrayList<>(group);
        for (Waiting waiting : waiting(sized.factor - role.external - present)) {
            List<String> where = emptiest(waiting.choices(), members, whole);
            Map<String, String> values = new HashMap<>(Map.of("node", "fresh-" + members.size()));
            for (int i = 0; i < outer.size(); i++) {
                values.put(outer.get(i), where.get(i));
            }
            Node fresh =
                    new Node(
                            values.getOrDefault("node", ""),
                            Map.of(),
                            true,
                            true,
                            List.of(),
                            values);
            whole = whole.with(fresh);
            members.add(started(waiting.member(), fresh));
        }
        Cluster state = new Cluster(whole.domains(), whole.nodes(), members);
        return role.goals.stream().map(goal -> value(state, sized, goal)).toList();
    }

    private static int value(Cluster state, Role role, Role.Goal goal) {
        List<Integer> margins =
                Completions.of(state).stream()
                        .map(known ->
                                new Survival(known, role, known.members(), Set.of()).margin(goal))
                        .toList();
        if (margins.stream().allMatch(margin -> margin < 0)) {
            return 2 * margins.stream().min(Comparator.naturalOrder()).orElseThrow();
        }
        return margins.stream().allMatch(margin -> margin >= 0) ? 0 : -1;
    }

    private record Waiting(Member member, List<List<String>> choices) {}

    /** Who still has to start so that the group is whole, the one with the fewest choices first. */
    private List<Waiting> waiting(int units) {
        int room = Math.max(0, units);
        List<Waiting> waiting = new ArrayList<>();
        for (Member member : cluster.members()) {
            int votes = role.unitsOf(member).votes();
            if (role.has(member)
                    && !member.placed()
                    && member.kind() == Member.Kind.POD
                    && votes <= room
                    && role.groupOf(member).equals(role.groupOf(pod))) {
                room -= votes;
                waiting.add(new Waiting(member, where(node -> Places.mayUse(member, node))));
            }
        }
        Member missing =
                new Member(
                        "",
                        pod.labels(),
                        "",
                        true,
                        false,
                        Member.Kind.MISSING,
                        pod.spec(),
                        List.of());
        for (int i = 0; i < room / role.unitsPerMember; i++) {
            waiting.add(new Waiting(missing, where(node -> !node.lost())));
        }
        waiting.removeIf(one -> one.choices().isEmpty());
        waiting.sort(Comparator.comparingInt(one -> one.choices().size()));
        return waiting;
    }

    /** The zones, and racks in them, that have such a node. */
    private List<List<String>> where(Predicate<Node> fits) {
        Set<List<String>> where = new TreeSet<>(Comparator.comparing(List::toString));
        for (Node node : cluster.nodes().values()) {
            if (!Places.isImaginary(node)
                    && fits.test(node)
                    && node.values().keySet().containsAll(outer)) {
                where.add(outer.stream().map(node::in).toList());
            }
        }
        return List.copyOf(where);
    }

    /** Where the group has the fewest units in the zone, then in the rack. */
    private List<String> emptiest(List<List<String>> choices, List<Member> group, Cluster whole) {
        Comparator<List<String>> fewest = Comparator.comparingInt(choice -> 0);
        for (int i = 0; i < outer.size(); i++) {
            int depth = i;
            fewest =
                    fewest.thenComparingInt(choice ->
                            group.stream()
                                    .filter(one ->
                                            whole.valueOf(one, outer.get(depth))
                                                    .equals(choice.get(depth)))
                                    .mapToInt(one -> role.unitsOf(one).votes())
                                    .sum());
        }
        return choices.stream().min(fewest).orElseThrow();
    }

    /** Up on its node, with its data there; its rack is where it runs. */
    private Member started(Member member, Node node) {
        Map<String, String> labels = new HashMap<>(member.labels());
        labels.remove(role.rackLabel);
        return new Member(
                node.name(),
                labels,
                node.name(),
                true,
                false,
                member.kind(),
                member.spec(),
                List.of());
    }
}
