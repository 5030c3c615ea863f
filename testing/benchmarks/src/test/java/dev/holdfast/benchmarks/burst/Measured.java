package dev.holdfast.benchmarks.burst;

/**
 * One burst.
 *
 * @param seconds from the first StatefulSet to the last binding
 * @param earlyMillis for each member in the second fifth of the bindings
 * @param lateMillis for each member in the fourth fifth; the first and the last hold the start and
 *     kube-scheduler's last backoff
 * @param neighbourSeconds for a database of three in another namespace
 * @param peakMebibytes the most that an instance had resident since its start
 */
record Measured(
        Arm arm,
        int members,
        double seconds,
        double earlyMillis,
        double lateMillis,
        double neighbourSeconds,
        long peakMebibytes) {
    static final String HEADING =
            "%-12s %7s %8s %8s %8s %11s %8s"
                    .formatted(
                            "arm",
                            "members",
                            "seconds",
                            "early ms",
                            "late ms",
                            "neighbour s",
                            "peak MiB");

    /** From the seconds after which each pod was bound, in order. */
    static Measured of(Arm arm, double[] members, double[] neighbour, long peakMebibytes) {
        return new Measured(
                arm,
                members.length,
                members[members.length - 1],
                millisEach(members, 1),
                millisEach(members, 3),
                neighbour[neighbour.length - 1],
                peakMebibytes);
    }

    private static double millisEach(double[] seconds, int fifth) {
        int from = seconds.length * fifth / 5;
        int to = seconds.length * (fifth + 1) / 5;
        return 1000 * (seconds[to] - seconds[from]) / (to - from);
    }

    String row() {
        return "%-12s %7d %8.1f %8.1f %8.1f %11.1f %8d"
                .formatted(
                        arm,
                        members,
                        seconds,
                        earlyMillis,
                        lateMillis,
                        neighbourSeconds,
                        peakMebibytes);
    }
}
