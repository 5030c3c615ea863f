package dev.holdfast.reporters.ask;

import static dev.holdfast.report.ReportSpec.LONGEST_NAME;
import static dev.holdfast.report.ReportSpec.LONGEST_TEXT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Replaces groups by rules until a report fits into one object. Each group is one of the choices of
 * its rule, and the engine judges the worst choice: so a summary may add a no, and never a yes.
 *
 * <p>Until the report fits, rules replace groups in this order: healthy groups with the same
 * replica count, quorum and spread over racks, the most numerous first; then groups in which the
 * same members are behind; then groups in which equally many members are behind, whose rule {@code
 * lacks} these replicas.
 */
final class ReportSummary {
    /** Leaves 100 KB for the members. */
    private static final int MOST_BYTES = 300_000;

    private static final int MOST_NAMED = 5;

    /** Who is behind in groups without a current copy, whatever their members are. */
    private static final List<String> EVERYBODY = List.of("*");

    /**
     * Groups that one rule can stand for.
     *
     * @param behind members of all these groups, which are behind in all of them
     * @param perRack the most copies that one of them has in a rack; 0 where a rack is not known
     */
    private record Family(
            GroupShape.Needs needs, int choose, int lacks, List<String> behind, int perRack) {
        boolean isHealthy() {
            return lacks == 0 && behind.isEmpty();
        }
    }

    private final Observation seen;
    private final int mostGroups;

    ReportSummary(Observation seen, int mostGroups) {
        this.seen = seen;
        this.mostGroups = mostGroups;
    }

    /**
     * The groups, of which as few as need be are summarised.
     *
     * @param groups of different shapes
     */
    List<GroupObservation> of(List<GroupObservation> groups) throws Unanswered {
        if (fits(groups.size(), bytes(groups))) {
            return groups;
        }
        for (boolean byWhoIsBehind : List.of(true, false)) {
            List<GroupObservation> summary = summarised(groups, byWhoIsBehind);
            if (fits(summary.size(), bytes(summary))) {
                return summary;
            }
        }
        throw new Unanswered(
                Unanswered.Kind.TOO_LARGE,
                "the replica groups are too many for one report, and too different for a summary");
    }

    private boolean fits(int groups, long bytes) {
        return groups <= mostGroups && bytes <= MOST_BYTES;
    }

    private List<GroupObservation> summarised(
            List<GroupObservation> groups, boolean byWhoIsBehind) {
        List<GroupObservation> result = new ArrayList<>();
        Map<Family, List<GroupObservation>> families = new HashMap<>();
        for (GroupObservation group : groups) {
            if (canBeChosen(group)) {
                families.computeIfAbsent(family(group, byWhoIsBehind), _ -> new ArrayList<>())
                        .add(group);
            } else {
                result.add(group);
            }
        }
        // The rare groups stay as they are: a topic with one copy keeps its name and its pod.
        List<Family> order = new ArrayList<>(families.keySet());
        order.sort(
                Comparator.comparing((Family family) -> !family.isHealthy())
                        .thenComparingInt(
                                family -> -families.getOrDefault(family, List.of()).size())
                        .thenComparing(Family::toString));
        int count = groups.size();
        long bytes = bytes(groups);
        for (Family family : order) {
            List<GroupObservation> its = families.getOrDefault(family, List.of());
            List<GroupObservation> shorter =
                    its.size() == 1 || fits(count, bytes) ? its : List.of(rule(family, its));
            count += shorter.size() - its.size();
            bytes += bytes(shorter) - bytes(its);
            result.addAll(shorter);
        }
        return result;
    }

    /** A rule counts members, so each must be one vote and one copy. */
    private boolean canBeChosen(GroupObservation group) {
        String before = "";
        for (String pod : group.members) {
            MemberObservation member = seen.members.get(pod);
            boolean plain =
                    member == null || (member.votes == 1 && member.electable && !member.witness);
            if (!plain || pod.equals(before)) {
                return false;
            }
            before = pod;
        }
        return group.choose == 0 && !group.members.isEmpty();
    }

    private Family family(GroupObservation group, boolean byWhoIsBehind) {
        List<String> behind = behind(group);
        int size = group.members.size();
        int lacks = group.lacks + group.withoutPod.size();
        GroupShape.Needs needs = GroupShape.Needs.of(group);
        if (byWhoIsBehind || behind.size() == size) {
            List<String> known = byWhoIsBehind ? behind : EVERYBODY;
            return new Family(needs, size, lacks, known, perRack(group));
        }
        return new Family(
                needs, size - behind.size(), lacks + behind.size(), List.of(), perRack(group));
    }

    private List<String> behind(GroupObservation group) {
        List<String> behind = new ArrayList<>(0);
        for (String pod : group.members) {
            MemberObservation member = seen.members.get(pod);
            if (member == null || !member.current || group.behind.contains(pod)) {
                behind.add(pod);
            }
        }
        return behind;
    }

    private int perRack(GroupObservation group) {
        int most = 0;
        for (String pod : group.members) {
            String rack = seen.racks.get(pod);
            if (rack == null) {
                return 0;
            }
            int beside = 0;
            for (String other : group.members) {
                beside += rack.equals(seen.racks.get(other)) ? 1 : 0;
            }
            most = Math.max(most, beside);
        }
        return most;
    }

    /** Those that are behind are members, too: their eviction is judged like any other. */
    private GroupObservation rule(Family family, List<GroupObservation> groups) {
        GroupObservation first =
                groups.stream().min(Comparator.comparing(it -> it.name)).orElseThrow();
        GroupObservation rule = first.withSameNeeds().choose(family.choose()).lacks(family.lacks());
        Set<String> members = new HashSet<>();
        SortedSet<String> behind = new TreeSet<>();
        rule.count = 0;
        for (GroupObservation group : groups) {
            members.addAll(group.members);
            behind.addAll(family.isHealthy() ? List.of() : behind(group));
            rule.count += group.count;
        }
        rule.members.addAll(new TreeSet<>(members));
        rule.behind = family.behind().isEmpty() ? List.of() : List.copyOf(behind);
        if (family.perRack() > 0 && family.perRack() < family.choose()) {
            rule.perRack = family.perRack();
            members.forEach(pod -> rule.rack(pod, seen.racks.getOrDefault(pod, "")));
        }
        String clause =
                "the report has a summary of these groups, which takes their worst placement";
        return rule.because(
                behind.isEmpty() || !rule.behind.isEmpty()
                        ? clause
                        : clause + "; behind in some are " + some(behind));
    }

    private static String some(SortedSet<String> names) {
        String first = String.join(", ", names.stream().limit(MOST_NAMED).toList());
        int more = names.size() - MOST_NAMED;
        return more > 0 ? "%s and %d more".formatted(first, more) : first;
    }

    private static long bytes(List<GroupObservation> groups) {
        return groups.stream().mapToLong(ReportSummary::bytes).sum();
    }

    /** Of its JSON, about. */
    private static long bytes(GroupObservation group) {
        long bytes = 100L + Math.min(group.name.length(), LONGEST_NAME);
        bytes += group.because == null ? 0 : Math.min(group.because.length(), LONGEST_TEXT);
        for (List<String> names : List.of(group.members, group.behind, group.withoutPod)) {
            for (String name : names) {
                bytes += Math.min(name.length(), LONGEST_NAME) + 3;
            }
        }
        for (Map.Entry<String, String> rack : group.racks.entrySet()) {
            bytes += rack.getKey().length() + rack.getValue().length() + 6;
        }
        return bytes;
    }
}
