package dev.holdfast.placement.score;

import dev.holdfast.policy.DataLocality;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * Turns the {@link NodeScore}s of the offered nodes into kube-scheduler's points from 0 to 10. Only
 * their order counts, so even the smallest preference shows.
 */
public final class Points {
    private static final int BEST = 10;

    /**
     * The lead of the best nodes. With the extender's weight of 5, <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/schedule_one.go">kube-scheduler
     * makes</a> 150 of its own points of that: more than a full node loses, and less than a
     * preferred affinity gives.
     */
    static final int USUAL_LEAD = 3;

    /**
     * The lead during a rolling update. It also outweighs the up to 200 points of a pod's own soft
     * spread constraint or anti-affinity, which count the old pods.
     */
    static final int ROLLOUT_LEAD = 6;

    /** The lead that any soft spread constraint outweighs. */
    static final int SMALLEST_LEAD = 1;

    private Points() {}

    /**
     * Gives points to some nodes.
     *
     * @param nodes ids, of which the first {@code into.length} count
     */
    public static void of(int[] nodes, IntFunction<NodeScore> scores, byte[] into) {
        // Nodes that are alike share one score object, and so one cell for their points.
        IdentityHashMap<NodeScore, byte[]> points = new IdentityHashMap<>();
        byte[][] cells = new byte[into.length][];
        for (int i = 0; i < into.length; i++) {
            cells[i] = points.computeIfAbsent(scores.apply(nodes[i]), _ -> new byte[1]);
        }
        NodeScore.Tier counted =
                points.containsKey(NodeScore.VOLUME_IN_USE)
                        ? NodeScore.Tier.VOLUME_IN_USE
                        : NodeScore.Tier.RANKED;
        List<NodeScore> sorted =
                points.keySet().stream()
                        .filter(score -> score.tier() == counted)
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
        for (int i = 0; i < into.length; i++) {
            into[i] = cells[i][0];
        }
    }

    /**
     * Returns the lead of a node that is nearer to the pod's copies, by {@code
     * dataLocality.weight}.
     */
    static OptionalInt leadOfCopies(ScoredPod pod) {
        return OptionalInt.of(
                Math.ceilDiv(USUAL_LEAD * pod.weight(), DataLocality.DEFAULT.weight()));
    }
}
