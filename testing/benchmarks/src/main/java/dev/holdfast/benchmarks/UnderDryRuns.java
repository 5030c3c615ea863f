package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;

/**
 * Calls of {@code filter} while eight callers send one of the costliest dry runs again and again.
 * kube-scheduler gives up after two seconds.
 */
final class UnderDryRuns {
    private static final int CALLERS = 8;
    private static final Duration TURN = Duration.ofSeconds(10);
    private static final Duration EVERY = Duration.ofMillis(5);

    private UnderDryRuns() {}

    /** {@code WORK}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<String, byte[]> manifests = new LinkedHashMap<>();
        manifests.put("12,000 DaemonSets", DryRuns.manifest("DaemonSet", 12_000, 1, "64"));
        manifests.put("100 DaemonSets that fit", DryRuns.manifest("DaemonSet", 100, 1, "1m"));
        manifests.put("1,000 Deployments that fit", DryRuns.manifest("Deployment", 1000, 1, "1m"));
        manifests.put(
                "1,000 Deployments that do not", DryRuns.manifest("Deployment", 1000, 1, "64"));
        manifests.put("60 Deployments that do not", DryRuns.manifest("Deployment", 60, 3, "64"));
        manifests.put("1,000 StatefulSets", DryRuns.manifest("StatefulSet", 1000, 1, "1m"));
        manifests.put("1,000 members", DryRuns.manifest("StatefulSet", 1, 1000, "1m"));
        System.out.println(
                "nodes\tdry runs\tanswers\tcalls of filter\trefused\tp99 ms\tgreatest ms\tpeak resident MiB");
        for (int nodes : List.of(500, 5000)) {
            MadeUpDump cluster = MadeUpDump.of(nodes, nodes / 5, 3);
            try (DryRuns service = new DryRuns(Path.of(arguments[0]), cluster)) {
                for (Map.Entry<String, byte[]> each : manifests.entrySet()) {
                    System.out.println(
                            nodes
                                    + "\t"
                                    + each.getKey()
                                    + "\t"
                                    + turn(service, each.getValue(), cluster.request(500)));
                }
            }
        }
    }

    private static String turn(DryRuns service, byte[] manifest, byte[] request)
            throws IOException, InterruptedException {
        Set<String> answers = new ConcurrentSkipListSet<>();
        List<Thread> callers =
                IntStream.range(0, CALLERS)
                        .mapToObj(_ ->
                                Thread.ofVirtual().start(() -> send(service, manifest, answers)))
                        .toList();
        Samples times = new Samples();
        long end = System.nanoTime() + TURN.toNanos();
        try (var scheduler = new RetryingCaller(() -> Caller.plain(service.service().port()))) {
            while (System.nanoTime() < end) {
                long begun = System.nanoTime();
                scheduler.post("/extender/filter", request);
                times.add(System.nanoTime() - begun);
                Thread.sleep(EVERY);
            }
            return "%s\t%d\t%d\t%.0f\t%.0f\t%d"
                    .formatted(
                            String.join(", ", answers),
                            times.count(),
                            scheduler.refused(),
                            times.micros(0.99) / 1000,
                            times.micros(1) / 1000,
                            service.service().kibibytes("VmHWM") / 1024);
        } finally {
            callers.forEach(Thread::interrupt);
        }
    }

    private static void send(DryRuns service, byte[] manifest, Set<String> answers) {
        try {
            while (true) {
                try {
                    answers.add(service.ask(manifest));
                } catch (IOException _) {
                    answers.add("cut off");
                }
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException _) {
            // The turn is over.
        }
    }
}
