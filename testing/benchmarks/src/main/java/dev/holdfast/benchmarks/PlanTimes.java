package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The time of dry runs that say yes and no, for a large chart and for ten times its workloads. */
final class PlanTimes {
    private static final int USUAL = 30;

    private PlanTimes() {}

    /** {@code ROUNDS WORK}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = Integer.parseInt(arguments[0]);
        System.out.println("nodes\tmanifest\tverdicts\tms for 30\tms for 300\tratio");
        for (int nodes : List.of(100, 1000)) {
            try (DryRuns service =
                    new DryRuns(Path.of(arguments[1]), MadeUpDump.of(nodes, nodes / 2, 3))) {
                measure(service, nodes, rounds, "Deployment", 3, "10m");
                measure(service, nodes, rounds, "Deployment", 3, "64");
                measure(service, nodes, rounds, "StatefulSet", 1, "10m");
                measure(service, nodes, rounds, "DaemonSet", 1, "64");
            }
        }
    }

    /** The two sizes take turns, and the first round only warms up. */
    private static void measure(
            DryRuns service, int nodes, int rounds, String kind, int replicas, String cpu)
            throws IOException, InterruptedException {
        List<Samples> times = List.of(new Samples(), new Samples());
        String[] verdicts = new String[2];
        for (int round = 0; round <= rounds; round++) {
            for (int size = 0; size < 2; size++) {
                byte[] manifest =
                        DryRuns.manifest(kind, size == 0 ? USUAL : 10 * USUAL, replicas, cpu);
                long begun = System.nanoTime();
                verdicts[size] = service.ask(manifest);
                if (round > 0) {
                    times.get(size).add(System.nanoTime() - begun);
                }
            }
        }
        double usual = times.getFirst().micros(0.5) / 1000;
        double large = times.getLast().micros(0.5) / 1000;
        System.out.printf(
                "%d\t%ss of %s cpu\t%s\t%.0f\t%.0f\t%.1f%n",
                nodes, kind, cpu, String.join(", ", verdicts), usual, large, large / usual);
    }
}
