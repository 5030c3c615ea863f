package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The replica groups of a role: the members that hold the same data. */
final class Groups {
    private Groups() {}

    /** The members by what they have in common; for {@code Any} all of them. */
    static Collection<List<Member>> declared(Role role, List<Member> members) {
        Map<Object, List<Member>> groups = new LinkedHashMap<>();
        for (Member member : members) {
            role.groupOf(member)
                    .ifPresent(key ->
                            groups.computeIfAbsent(key, none -> new ArrayList<>()).add(member));
        }
        return groups.values();
    }

    /** Every group that may hold a piece of data; one without members if nobody is there. */
    static List<List<Member>> of(Cluster cluster, Role role, List<Member> members) {
        List<List<Member>> groups =
                role.any() ? choices(cluster, role, members) : List.copyOf(declared(role, members));
        return groups.isEmpty() ? List.of(List.of()) : groups;
    }

    /** The members that a database with {@code Any} may choose for a piece of data. */
    private static List<List<Member>> choices(Cluster cluster, Role role, List<Member> members) {
        int size = Math.min(role.factor, members.size());
        List<List<Member>> choices = Choices.subsets(members, size);
        if (role.rackDomain.isEmpty()) {
            return choices;
        }
        Map<String, String> racks = new HashMap<>();
        members.forEach(member -> racks.put(member.name(), rack(cluster, role, member)));
        if (role.rackMax == 0) {
            int spanned = Math.min(size, new HashSet<>(racks.values()).size());
            return choices.stream()
                    .filter(choice -> perRack(choice, racks).size() == spanned)
                    .toList();
        }
        // The next larger maximum that leaves a choice.
        for (int max = role.rackMax; ; max++) {
            int most = max;
            List<List<Member>> admissible =
                    choices.stream()
                            .filter(choice ->
                                    perRack(choice, racks).values().stream()
                                            .allMatch(count -> count <= most))
                            .toList();
            if (!admissible.isEmpty()) {
                return admissible;
            }
        }
    }

    static boolean guessesARack(Cluster cluster, Role role, List<Member> members) {
        return role.any()
                && !role.rackDomain.isEmpty()
                && members.size() > role.factor
                && members.stream()
                        .anyMatch(
                                member -> rack(cluster, role, member).equals("?" + member.name()));
    }

    private static Map<String, Integer> perRack(List<Member> choice, Map<String, String> racks) {
        Map<String, Integer> counts = new HashMap<>();
        choice.forEach(
                member -> counts.merge(racks.getOrDefault(member.name(), ""), 1, Integer::sum));
        return counts;
    }

    /**
     * The database's own rack of a member: its label, else where it runs, else the only value that
     * its volumes allow.
     */
    private static String rack(Cluster cluster, Role role, Member member) {
        if (member.labels().containsKey(role.rackLabel)) {
            return member.labels().getOrDefault(role.rackLabel, "");
        }
        if (member.placed()) {
            return cluster.valueOf(member, role.rackDomain);
        }
        // A zone that only its volume names has no node at the moment.
        Cluster.Domain outermost = cluster.domains().getFirst();
        for (Volume volume : member.volumes()) {
            if (volume instanceof Volume.Zonal(String key, List<String> values)
                    && role.rackDomain.equals(outermost.name())
                    && key.equals(outermost.key())
                    && values.size() == 1) {
                return values.getFirst();
            }
        }
        Set<String> possible = new HashSet<>();
        for (Cluster.Node node : cluster.nodes().values()) {
            if (Places.attaches(member, node)) {
                possible.add(node.in(role.rackDomain));
            }
        }
        return possible.size() == 1 ? possible.iterator().next() : "?" + member.name();
    }
}
