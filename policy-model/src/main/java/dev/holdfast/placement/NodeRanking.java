package dev.holdfast.placement;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Adds to a node's score how near a pod's copies are, for members and for other pods alike. */
final class NodeRanking {

    private final NodeSites sites;
    private final CurrentCopies copies;
    private final Set<Integer> leavingRoom;
    private final Map<Integer, Integer> onNode = new HashMap<>();
    private final int[] inZone;

    /** The nodes with a copy, or with one of the crowd. */
    private final BitSet occupied = new BitSet();

    /**
     * @param crowd the node of each further pod to stay apart from
     * @param leavingRoom the copies to prefer to the others
     */
    NodeRanking(
            NodeSites sites, CurrentCopies copies, List<Integer> crowd, Set<Integer> leavingRoom) {
        this.sites = sites;
        this.copies = copies;
        this.leavingRoom = leavingRoom;
        this.inZone = new int[sites.zoneCount()];
        for (int node : crowd) {
            occupied.set(node);
            onNode.merge(node, 1, Integer::sum);
            if (sites.zone(node) != NodeSites.NONE) {
                inZone[sites.zone(node)]++;
            }
        }
        copies.volumes().forEach(nodes -> nodes.forEach(occupied::set));
        copies.unknown().forEach(occupied::set);
    }

    /** Whether it adds the same for both nodes. */
    boolean areAlike(int node, int other) {
        return sites.areAlike(node, other) && !occupied.get(node) && !occupied.get(other);
    }

    NodeScore addTo(NodeScore score, int node) {
        if (score.rank() == 0) {
            return score;
        }
        int zone = sites.zone(node);
        IntPredicate here = copy -> copy == node;
        IntPredicate inRack = here.or(copy -> sites.shareRack(node, copy));
        return new NodeScore(
                score.rank(),
                score.margin(),
                new NodeScore.Crowd(
                        score.crowd().onNode() + onNode.getOrDefault(node, 0),
                        score.crowd().around() + (zone == NodeSites.NONE ? 0 : inZone[zone])),
                new NodeScore.Nearness(
                        copies.shareOn(node),
                        copies.share(inRack),
                        copies.share(inRack.or(copy -> sites.shareZone(node, copy))),
                        leavingRoom.contains(node),
                        copies.unknown().contains(node) && copies.share(copy -> copy == node) == 0),
                score.weight());
    }
}
