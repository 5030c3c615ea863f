package dev.holdfast.placement;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * How good a node is for a pod. Scores are compared by the policy's goals first, then by the number
 * of peers nearby, then by the distance to the pod's copies.
 *
 * @param rank how well the goals fare here compared with other nodes: above 0, and 1 for the best
 * @param margin how many copies the goals can spare, from -1 to 1
 * @param weight the role's {@code dataLocality.weight}. Above the default, a local copy can
 *     outweigh peers nearby
 */
record NodeScore(double rank, int margin, PeerCount peers, Nearness near, int weight)
        implements Comparable<NodeScore> {

    /** The score of a node where the pod must not or cannot run. */
    static final NodeScore EXCLUDED = new NodeScore(0, 0, PeerCount.NONE, Nearness.NONE, 0);

    /** The score of a feasible node before any preference is added. */
    static final NodeScore PLAIN =
            new NodeScore(1, 0, PeerCount.NONE, Nearness.NONE, DataLocality.DEFAULT.weight());

    /**
     * The score of the node where a volume of the pod is in use. All other nodes then get no
     * points.
     */
    private static final NodeScore IN_USE = new NodeScore(2, 0, PeerCount.NONE, Nearness.NONE, 0);

    private static final int BEST = 10;

    /**
     * The lead of the best nodes. With the extender's weight of 5, <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/schedule_one.go">kube-scheduler
     * makes</a> 150 of its own points of that: more than a full node loses, and less than a
     * preferred affinity gives.
     */
    private static final int LEAD = 3;

    private static final Comparator<PeerCount> FEWER_PEERS =
            Comparator.comparingInt(PeerCount::onNode)
                    .thenComparingInt(PeerCount::around)
                    .reversed();

    private static final Comparator<NodeScore> ORDER =
            Comparator.comparingDouble(NodeScore::rank)
                    .thenComparingInt(NodeScore::margin)
                    .thenComparingDouble(NodeScore::weighed)
                    .thenComparing(NodeScore::peers, FEWER_PEERS)
                    .thenComparingDouble(score -> score.near.onNode)
                    .thenComparingDouble(score -> score.near.inRack)
                    .thenComparingDouble(score -> score.near.inZone)
                    .thenComparing(score -> score.near.leavesRoom);

    /**
     * How many pods that the pod should stay apart from are on the node, and in its zone or rack.
     */
    record PeerCount(int onNode, int around) {
        static final PeerCount NONE = new PeerCount(0, 0);
    }

    /**
     * The share of a pod's volumes with a current copy on the node, in its rack, and in its zone.
     *
     * @param leavesRoom whether most of the pods that follow can then be beside their own copies
     * @param onlyUnknown whether all copies on the node have an unknown state
     */
    record Nearness(
            double onNode, double inRack, double inZone, boolean leavesRoom, boolean onlyUnknown) {
        static final Nearness NONE = new Nearness(0, 0, 0, false, false);
    }

    NodeScore {
        // At the highest weight, only the copies count.
        peers = weight == 100 ? PeerCount.NONE : peers;
    }

    @Override
    public int compareTo(NodeScore other) {
        return ORDER.compare(this, other);
    }

    /**
     * Returns this score for a pod whose volume another pod uses: only that pod's node gets points.
     * If that node is cordoned, both pods will probably leave it, so the other nodes keep their
     * scores.
     */
    NodeScore given(VolumeInUse used, ClusterView view, int node) {
        if (node == view.nodeId(used.node().name())) {
            return IN_USE;
        }
        return used.node().schedulable() ? EXCLUDED : this;
    }

    /** Trades local copies against nearby peers, if the role has raised its weight of locality. */
    private double weighed() {
        return weight <= DataLocality.DEFAULT.weight()
                ? 0
                : near.onNode * weight + (100.0 - weight) / (1 + peers.onNode + peers.around);
    }

    /**
     * Turns the scores of the offered nodes into kube-scheduler's points from 0 to 10. Only their
     * order counts, so even the smallest preference shows. {@code refusedAt} tests the positions
     * that get 0.
     */
    static void points(NodeScore[] scores, IntPredicate refusedAt, byte[] into) {
        // Nodes that are alike share one score object, and so one cell for their points.
        IdentityHashMap<NodeScore, byte[]> points = new IdentityHashMap<>();
        byte[][] cells = new byte[scores.length][];
        for (int i = 0; i < scores.length; i++) {
            NodeScore score = refusedAt.test(i) ? EXCLUDED : scores[i];
            cells[i] = points.computeIfAbsent(score, _ -> new byte[1]);
        }
        List<NodeScore> sorted =
                points.keySet().stream()
                        .filter(score ->
                                points.containsKey(IN_USE) ? score.equals(IN_USE) : score.rank > 0)
                        .sorted(Comparator.reverseOrder())
                        .toList();
        int given = BEST;
        for (int i = 0; i < sorted.size(); i++) {
            NodeScore score = sorted.get(i);
            if (i > 0 && score.compareTo(sorted.get(i - 1)) < 0) {
                given = Math.max(1, Math.min(given - 1, BEST - sorted.getFirst().leadOver(score)));
            }
            Objects.requireNonNull(points.get(score))[0] = (byte) given;
        }
        for (int i = 0; i < scores.length; i++) {
            into[i] = cells[i][0];
        }
    }

    private int leadOver(NodeScore other) {
        boolean onlyNearer =
                rank == other.rank && margin == other.margin && peers.equals(other.peers);
        return onlyNearer ? Math.ceilDiv(LEAD * weight, DataLocality.DEFAULT.weight()) : LEAD;
    }

    /** Why this node is better than another; empty if it is not. */
    Set<Preference> over(NodeScore other) {
        Set<Preference> better = EnumSet.noneOf(Preference.class);
        if (compareTo(other) <= 0) {
            return better;
        }
        if (equals(IN_USE)) {
            return EnumSet.of(Preference.VOLUME_IN_USE);
        }
        if (near.onNode > other.near.onNode) {
            better.add(near.onlyUnknown ? Preference.BESIDE_UNKNOWN_COPY : Preference.BESIDE_DATA);
        } else if (near.inRack > other.near.inRack) {
            better.add(Preference.DATA_IN_RACK);
        } else if (near.inZone > other.near.inZone) {
            better.add(Preference.DATA_IN_ZONE);
        }
        if (near.leavesRoom && !other.near.leavesRoom) {
            better.add(Preference.LEAVES_ROOM);
        }
        if (FEWER_PEERS.compare(peers, other.peers) > 0) {
            better.add(Preference.APART);
        }
        if (other.rank == 0) {
            better.add(Preference.STORAGE);
        } else if (rank > other.rank || margin > other.margin) {
            better.add(Preference.MARGIN);
        }
        return better;
    }
}
