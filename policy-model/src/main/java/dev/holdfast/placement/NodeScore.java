package dev.holdfast.placement;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * How good a node is for a pod. Each part decides only where those before it are equal.
 *
 * @param rank of the place's value among all places, above 0 and up to 1
 * @param margin what the goals have to spare
 * @param weight that of dataLocality. Above the default, a copy on the node can outweigh the crowd
 */
record NodeScore(double rank, int margin, Crowd crowd, Nearness near, int weight)
        implements Comparable<NodeScore> {

    /** Of a node where the pod must not or cannot run. */
    static final NodeScore EXCLUDED = new NodeScore(0, 0, Crowd.NONE, Nearness.NONE, 0);

    /** Of a node of which nothing is to be said. */
    static final NodeScore PLAIN =
            new NodeScore(1, 0, Crowd.NONE, Nearness.NONE, DataLocality.DEFAULT.weight());

    /** Of the node where a volume of the pod is in use. Beside it, no node gets a point. */
    private static final NodeScore IN_USE = new NodeScore(2, 0, Crowd.NONE, Nearness.NONE, 0);

    private static final int BEST = 10;

    /**
     * The points by which the best nodes lead. With the extender's weight of 5 these are 150 of
     * kube-scheduler's: more than a full node loses, and less than a pod's preferred affinity
     * gives.
     */
    private static final int LEAD = 3;

    private static final Comparator<Crowd> EMPTIER =
            Comparator.comparingInt(Crowd::onNode).thenComparingInt(Crowd::around).reversed();

    private static final Comparator<NodeScore> ORDER =
            Comparator.comparingDouble(NodeScore::rank)
                    .thenComparingInt(NodeScore::margin)
                    .thenComparingDouble(NodeScore::weighed)
                    .thenComparing(NodeScore::crowd, EMPTIER)
                    .thenComparingDouble(score -> score.near.onNode)
                    .thenComparingDouble(score -> score.near.inRack)
                    .thenComparingDouble(score -> score.near.inZone)
                    .thenComparing(score -> score.near.leavesRoom);

    /** How many pods to stay apart from are on the node, and in the domains around it. */
    record Crowd(int onNode, int around) {
        static final Crowd NONE = new Crowd(0, 0);
    }

    /**
     * The shares of a pod's volumes that have a current copy so near, or nearer.
     *
     * @param leavesRoom whether most of the pods that follow can then be beside their own copies
     * @param onlyUnknown whether all copies on the node have an unknown state
     */
    record Nearness(
            double onNode, double inRack, double inZone, boolean leavesRoom, boolean onlyUnknown) {
        static final Nearness NONE = new Nearness(0, 0, 0, false, false);
    }

    NodeScore {
        crowd = weight == 100 ? Crowd.NONE : crowd;
    }

    @Override
    public int compareTo(NodeScore other) {
        return ORDER.compare(this, other);
    }

    /**
     * This score of a node, for a pod whose volume is in use. A cordoned node is likely to be
     * drained. The pods that share the volume then leave it together, and must rank the other nodes
     * alike.
     */
    NodeScore given(VolumeInUse used, ClusterView view, int node) {
        if (node == view.nodeId(used.node().name())) {
            return IN_USE;
        }
        return used.node().schedulable() ? EXCLUDED : this;
    }

    private double weighed() {
        return weight <= DataLocality.DEFAULT.weight()
                ? 0
                : near.onNode * weight + (100.0 - weight) / (1 + crowd.onNode + crowd.around);
    }

    /**
     * Gives the nodes that are offered together their points for kube-scheduler, 0 to 10. The
     * points follow the order among these nodes, so the smallest preference decides where no
     * greater one does.
     */
    static void points(NodeScore[] scores, byte[] into) {
        // Nodes that are alike share one object.
        IdentityHashMap<NodeScore, Byte> points = new IdentityHashMap<>();
        for (NodeScore score : scores) {
            points.put(score, (byte) 0);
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
            points.put(score, (byte) given);
        }
        for (int i = 0; i < scores.length; i++) {
            into[i] = points.getOrDefault(scores[i], (byte) 0);
        }
    }

    private int leadOver(NodeScore other) {
        boolean onlyNearer =
                rank == other.rank && margin == other.margin && crowd.equals(other.crowd);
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
        if (EMPTIER.compare(crowd, other.crowd) > 0) {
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
