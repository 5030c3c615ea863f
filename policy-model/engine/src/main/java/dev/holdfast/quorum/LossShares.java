package dev.holdfast.quorum;

/**
 * How many of the admissible choices of members lose how much, as shares. Counted rack by rack: the
 * number of ways to choose c of a rack's members of whom j are down is C(down, j) * C(up, c - j).
 */
final class LossShares {
    private LossShares() {}

    /**
     * The shares of choices that lose more than they may, just as much, and less.
     *
     * @param down how many members are down, by rack
     * @param spare how many may be
     */
    static double[] of(ReplicaChoice any, int[] down, int spare) {
        int size = any.size();
        double[][] ways = new double[size + 1][size + 1];
        ways[0][0] = 1;
        for (int rack = 0; rack < down.length; rack++) {
            int members = any.inRack()[rack];
            if (members > 0) {
                ways = joined(ways, down[rack], members - down[rack], any);
            }
        }
        double[] shares = new double[3];
        double all = 0;
        for (int lost = 0; lost <= size; lost++) {
            shares[lost > spare ? 0 : lost == spare ? 1 : 2] += ways[size][lost];
            all += ways[size][lost];
        }
        for (int i = 0; i < shares.length; i++) {
            shares[i] = all == 0 ? 0 : shares[i] / all;
        }
        return shares;
    }

    /** The ways to choose with one rack more, by members chosen and members down among them. */
    private static double[][] joined(double[][] ways, int down, int up, ReplicaChoice any) {
        int size = ways.length - 1;
        int most = Math.min(size, any.most());
        double[][] more = new double[size + 1][size + 1];
        for (int lost = 0; lost <= Math.min(down, most); lost++) {
            for (int kept = Math.max(0, any.least() - lost);
                    kept <= Math.min(up, most - lost);
                    kept++) {
                double here = choose(down, lost) * choose(up, kept);
                for (int count = 0; count + lost + kept <= size; count++) {
                    for (int before = 0; before <= count; before++) {
                        more[count + lost + kept][before + lost] += ways[count][before] * here;
                    }
                }
            }
        }
        return more;
    }

    private static double choose(int of, int count) {
        double ways = 1;
        for (int i = 1; i <= count; i++) {
            ways *= (double) (of - count + i) / i;
        }
        return ways;
    }
}
