package dev.holdfast.benchmarks.upgrade;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the history of an upgrade shows. It uses no code of Holdfast.
 *
 * @param faults moments without a quorum, nodes that did not restart once, and members that did not
 *     come back in their zone
 * @param mostNodesDown at one moment
 * @param mostMembersDown at one moment
 */
record Audit(List<String> faults, long mostNodesDown, long mostMembersDown) {
    static Audit of(List<Member> members, List<Event> history) {
        List<String> faults = new ArrayList<>();
        State state = new State();
        Map<String, Set<String>> boots = new TreeMap<>();
        long mostNodes = 0;
        long mostMembers = 0;
        for (Event event :
                history.stream().sorted(Comparator.comparingLong(Event::revision)).toList()) {
            state.apply(event);
            if (event instanceof Event.OfNode node) {
                boots.computeIfAbsent(node.name(), _ -> new HashSet<>()).add(node.bootId());
            }
            if (event.revision() > 0) {
                List<Member> down = members.stream().filter(each -> !state.isUp(each)).toList();
                faults.addAll(lostQuorums(down, event.revision()));
                mostMembers = Math.max(mostMembers, down.size());
                mostNodes =
                        Math.max(
                                mostNodes,
                                state.nodes().stream().filter(node -> !node.ready()).count());
            }
        }
        boots.forEach((node, ids) -> {
            if (ids.size() != 2) {
                faults.add("%s restarted %d times".formatted(node, ids.size() - 1));
            }
        });
        for (Member member : members) {
            Optional<String> zone = state.nodeOf(member).map(Event.OfNode::zone);
            if (!state.isUp(member) || !zone.equals(Optional.of(member.zone()))) {
                faults.add("%s is not back in zone %s".formatted(member.name(), member.zone()));
            }
        }
        return new Audit(List.copyOf(faults), mostNodes, mostMembers);
    }

    /**
     * A piece of data has a copy in each of three zones, on any member there, and needs two. So two
     * members of different zones that are down may be the quorum of some piece.
     */
    private static List<String> lostQuorums(List<Member> down, long revision) {
        return down.stream().collect(groupingBy(Member::group)).values().stream()
                .filter(group -> group.stream().map(Member::zone).distinct().count() > 1)
                .map(group ->
                        "no quorum at revision %d, without %s"
                                .formatted(revision, group.stream().map(Member::name).toList()))
                .toList();
    }
}
