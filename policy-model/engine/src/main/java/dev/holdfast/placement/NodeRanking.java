package dev.holdfast.placement;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Adds two things to a node's score: how near the copies of a pod's volumes are, and how many pods
 * that it should stay apart from are on the node or in its zone.
 */
final class NodeRanking {

    private final NodeSites sites;
    private final CurrentCopies copies;
    private final Set<Integer> preferredCopies;
    private final Map<Integer, Integer> onNode = new HashMap<>();
    private final int[] peersInZone;

    /** The nodes with a copy, or with a pod to stay apart from. */
    private final BitSet occupied = new BitSet();

    /**
     * @param peerNodes the node of each further pod to stay apart from
     * @param preferredCopies the copies to prefer to the others
     */
    NodeRanking(
            NodeSites sites,
            CurrentCopies copies,
            List<Integer> peerNodes,
            Set<Integer> preferredCopies) {
        this.sites = sites;
        this.copies = copies;
        this.preferredCopies = preferredCopies;
        this.peersInZone = new int[sites.zoneCount()];
        for (int node : peerNodes) {
            occupied.set(node);
            onNode.merge(node, 1, Integer::sum);
            if (sites.zone(node) != NodeSites.NONE) {
                peersInZone[sites.zone(node)]++;
            }
        }
        copies.volumes().forEach(nodes -> nodes.forEach(occupied::set));
        copies.unknown().forEach(occupied::set);
    }

    /** Whether both nodes get the same addition, so that one score can serve for both. */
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
                new NodeScore.PeerCount(
                        score.peers().onNode() + onNode.getOrDefault(node, 0),
                        score.peers().around() + (zone == NodeSites.NONE ? 0 : peersInZone[zone])),
                new NodeScore.Nearness(
                        copies.shareOn(node),
                        copies.share(inRack),
                        copies.share(inRack.or(copy -> sites.shareZone(node, copy))),
                        preferredCopies.contains(node),
                        copies.unknown().contains(node) && copies.share(copy -> copy == node) == 0),
                score.weight());
    }
}
