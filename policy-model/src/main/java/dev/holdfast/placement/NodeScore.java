package dev.holdfast.placement;

import java.util.EnumSet;
import java.util.Set;

/**
 * The parts of a node's score, each from 0 to 1.
 *
 * @param rank of the place's value among all places
 * @param margin what the goals have to spare
 * @param locality the share of volumes with a current copy, times the weight of dataLocality
 * @param apart how empty the domains of a preferred spread are, times the rest of that weight
 */
record NodeScore(double rank, double margin, double locality, double apart) {
    static final NodeScore EXCLUDED = new NodeScore(0, 0, 0, 0);

    /** The score for kube-scheduler, 0 to 10. */
    byte points() {
        return (byte) Math.round(rank * 6 + margin + (locality + apart) * 3);
    }

    /** Why this node has more points than another of its rank; empty if it has no more. */
    Set<Preference> over(NodeScore other) {
        Set<Preference> better = EnumSet.noneOf(Preference.class);
        if (points() <= other.points()) {
            return better;
        }
        if (locality > other.locality) {
            better.add(Preference.BESIDE_DATA);
        }
        if (apart > other.apart) {
            better.add(Preference.APART);
        }
        if (margin > other.margin) {
            better.add(Preference.MARGIN);
        }
        return better;
    }
}
